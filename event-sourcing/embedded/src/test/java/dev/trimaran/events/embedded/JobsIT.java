package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.process.JobAdmin;
import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.process.JobStatus;
import dev.trimaran.events.toolkit.process.JobStatus.Outcome;
import dev.trimaran.events.toolkit.process.JobWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scheduled jobs on every kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class JobsIT {

  record Billed() {}

  private static final Instant START = Instant.parse("2027-03-26T12:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  private final LogFixture fixture;
  private final AtomicReference<Duration> error = new AtomicReference<>(Duration.ZERO);
  private final ManualClock clock = new ManualClock(START);
  private final EventLog log;
  private final JobAdmin admin;
  private final List<JobCall> calls = new CopyOnWriteArrayList<>();
  private final AtomicBoolean fails = new AtomicBoolean();

  JobsIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    log = fixture.newLog(clock);
    admin = WorkerAdmin.jobs(log);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private EventStore store() {
    return EventStore.over(log, JsonEvents.of(Billed.class))
        .withClock(() -> clock.instant().plus(error.get()));
  }

  private JobBuilder job() {
    return store()
        .job(
            "billing",
            call -> {
              calls.add(call);
              if (fails.get()) {
                throw new IOException("the bank is closed");
              }
            })
        .retrying(Backoff.NONE);
  }

  private JobWorker start(JobBuilder job) {
    return fixture.closing(job.start());
  }

  private void pass(long minutes) throws InterruptedException {
    store().passTime(clock, Duration.ofMinutes(minutes));
  }

  /** Returns the minutes from the start to each call's period. */
  private List<Long> minutes() {
    return calls.stream().map(call -> Duration.between(START, call.period()).toMinutes()).toList();
  }

  private Optional<Outcome> outcome() {
    return admin.job("billing").lastRun().map(JobStatus.Run::outcome);
  }

  @Test
  void runsEachPeriodOnOneOfTwoInstances() throws Exception {
    start(job().every(HOUR));
    JobWorker standby = start(job().every(HOUR));
    assertThat(standby.status().nextRun()).hasValue(START.plus(HOUR));
    pass(210);

    assertThat(minutes()).containsExactly(60L, 120L, 180L);
    assertThat(calls).extracting(JobCall::idempotencyKey).doesNotHaveDuplicates();
    assertThat(outcome()).hasValue(Outcome.SUCCEEDED);
    assertThat(standby.status().lastSuccess()).hasValue(START.plus(HOUR.multipliedBy(3)));
    assertThat(standby.lag()).hasValue(Lag.NONE);
  }

  @Test
  void runsOnceADayAcrossBothChangesOfDaylightSavingTime() throws Exception {
    ZoneId zone = ZoneId.of("Europe/Berlin");
    start(job().cron("30 2 * * *", zone));
    pass(220 * 24 * 60);

    assertThat(calls)
        .extracting(call -> call.period().atZone(zone).toLocalDate())
        .containsExactlyElementsOf(
            LocalDate.of(2027, 3, 27).datesUntil(LocalDate.of(2027, 11, 2)).toList());
    assertThat(calls)
        .extracting(call -> call.period().atZone(zone).toLocalTime().toString())
        .containsOnly("02:30", "03:00")
        .containsOnlyOnce("03:00");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void repeatsAFailedRunBeforeTheMissedPeriods(boolean all) throws Exception {
    Supplier<JobBuilder> job = () -> all ? job().every(HOUR).allMissedPeriods() : job().every(HOUR);
    fails.set(true);
    try (JobWorker first = job.get().start()) {
      assertThatThrownBy(() -> pass(90))
          .hasMessageContainingAll("job billing", "the bank is closed", "13:00:00Z");
      assertThat(first.status().lastRun().orElseThrow().failure().orElseThrow())
          .contains("the bank is closed");
      assertThat(admin.status("billing").stuck()).hasSize(1);
    }
    clock.advance(HOUR.multipliedBy(3));
    fails.set(false);
    start(job.get());
    pass(0);

    assertThat(minutes())
        .isEqualTo(all ? List.of(60L, 60L, 120L, 180L, 240L) : List.of(60L, 60L, 240L));
    assertThat(calls.get(1).idempotencyKey()).isEqualTo(calls.get(0).idempotencyKey());
  }

  @Test
  void letsAnOperatorRunRetryAndSkip() throws Exception {
    start(job().every(HOUR));
    pass(10);
    fails.set(true);
    admin.runNow("billing");
    Await.until("the failure", () -> outcome().equals(Optional.of(Outcome.STUCK)));
    admin.retry("billing", "billing");
    Await.until("the retry", () -> calls.size() == 2);
    fails.set(false);
    assertThat(admin.skip("billing", "billing").reason()).contains("the bank is closed");
    admin.skipRun("billing", START.plus(HOUR));
    assertThatThrownBy(() -> admin.skipRun("billing", START.plusSeconds(5_000)))
        .hasMessageContaining("14:00:00Z");
    pass(50);
    assertThat(outcome()).hasValue(Outcome.SKIPPED);
    pass(60);

    assertThat(minutes()).containsExactly(10L, 10L, 120L);
    assertThatThrownBy(() -> admin.runNow("biling")).hasMessageContaining("[billing]");
  }

  @Test
  void doesNotReportTheRunAfterASkipAsStuck() throws Exception {
    var proceed = new CompletableFuture<Boolean>();
    JobWorker job =
        start(
            store()
                .job(
                    "billing",
                    call -> {
                      calls.add(call);
                      Checks.argument(calls.size() > 1, "the first run fails");
                      proceed.join();
                    })
                .every(HOUR)
                .retrying(Backoff.NONE));
    clock.advance(HOUR);
    Await.until("the failure", () -> outcome().equals(Optional.of(Outcome.STUCK)));
    clock.advance(HOUR);
    admin.skipAll("billing");
    Await.until("the next run", () -> calls.size() == 2);

    assertThat(outcome()).hasValue(Outcome.UNFINISHED);
    Await.until("the checkpoint", () -> job.failure().isEmpty());
    proceed.complete(true);
  }

  @Test
  void changesItsScheduleWithoutLosingOrInventingARun() throws Exception {
    job().every(HOUR).start().close();
    clock.advance(Duration.ofMinutes(110));
    JobWorker changed = start(job().cron("40 * * * *", ZoneId.of("UTC")));
    pass(60);

    assertThat(minutes()).containsExactly(60L, 160L);
    assertThat(changed.status().schedule()).isEqualTo("40 * * * * UTC");
  }

  @Test
  void forgetsItsMissedPeriodsWhenItIsDeleted() throws Exception {
    job().every(HOUR).start().close();
    clock.advance(Duration.ofMinutes(90));
    admin.delete("billing");
    assertThat(admin.list()).isEmpty();
    start(job().every(HOUR));
    pass(30);

    assertThat(minutes()).containsExactly(120L);
  }

  @Test
  void continuesAfterItsClockWasAYearAhead() throws Exception {
    start(job().every(HOUR));
    error.set(Duration.ofDays(365));
    Await.until("the early run", () -> outcome().equals(Optional.of(Outcome.SUCCEEDED)));
    error.set(Duration.ZERO);
    Await.asserted(() -> assertThat(admin.job("billing").nextRun()).hasValue(START.plus(HOUR)));
    pass(60);

    assertThat(minutes()).containsExactly(365 * 24 * 60L, 60L);
  }

  @Test
  void isNotHungBecauseARunOutlastsItsLease() throws Exception {
    JobWorker job =
        start(
            store()
                .job(
                    "billing",
                    call -> {
                      Await.pause(Duration.ofSeconds(1));
                      calls.add(call);
                    })
                .every(HOUR)
                .lease(Duration.ofMillis(300)));
    clock.advance(HOUR);
    Await.until(
        "the run",
        () -> {
          assertThat(job.failure()).isEmpty();
          return !calls.isEmpty();
        });
  }

  @Test
  void keepsABoundedNumberOfLiveEvents() throws Exception {
    List<Integer> counts = new ArrayList<>();
    for (int restarts : List.of(2, 20)) {
      for (int i = 0; i < restarts; i++) {
        try (var _ = job().every(HOUR).start()) {
          admin.runNow("billing");
          pass(120);
        }
      }
      counts.add(
          log.read(Read.matching(EventQuery.ALL)).events().stream()
              .map(RecordedEvent::stream)
              .distinct()
              .mapToInt(stream -> log.read(Read.stream(stream)).events().size())
              .sum());
    }
    assertThat(calls).hasSize(66);
    assertThat(counts.getLast()).isEqualTo(counts.getFirst()).isLessThan(10);
  }

  @Test
  void rejectsAnIncompleteOrDuplicateDefinition() {
    assertThatThrownBy(() -> job().start()).hasMessageContaining("has no schedule");
    assertThatThrownBy(() -> job().every(HOUR).every(HOUR)).hasMessageContaining("two schedules");
    EventStore store = store();
    assertThatThrownBy(() -> store.job("a b", _ -> {})).hasMessageContaining("job name");
    start(store.job("a", _ -> {}).every(HOUR));
    assertThatThrownBy(() -> store.job("a", _ -> {}).every(HOUR).start())
        .hasMessageContaining("already running");
  }
}
