package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lag, the deadlines and the retries of a process manager, as an operator sees them. */
class LagTest {
  private static final String NAME = "renewal";

  record Subscribed(String id, int days) {}

  record Unfollowed() {}

  /** The clock of the log and the workers. The operator's clock is 100 days ahead. */
  private volatile Instant now =
      Instant.ofEpochSecond(Instant.now().getEpochSecond()).minus(Duration.ofDays(100));

  private volatile boolean isBroken = true;
  private volatile Lag reported = Lag.NONE;
  private final CompletableFuture<Boolean> renewed = new CompletableFuture<>();
  private final AtomicLong readEvents = new AtomicLong();
  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog(() -> now)) {
        @Override
        public Page read(Read read) {
          Page page = super.read(read);
          readEvents.addAndGet(page.events().size());
          return page;
        }
      };
  private final EventStore store =
      EventStore.over(log, JsonEvents.of(Subscribed.class, Unfollowed.class));
  private final WorkerAdmin admin = WorkerAdmin.processes(log);
  private final WorkerLog streams = new WorkerLog(log, WorkerLog.Kind.PROCESS, NAME);

  private List<Action> decide(Input<Subscribed> input, int state) {
    if (input instanceof Input.Happened<Subscribed>(Subscribed event)) {
      if (event.days() == 0 && isBroken) {
        throw new IllegalStateException("no price");
      }
      return event.days() == 0
          ? List.of()
          : List.of(new Action.Remind("renew", Duration.ofDays(event.days())));
    }
    renewed.join();
    return List.of(new Action.End());
  }

  private ProcessWorker<Integer, Subscribed> worker(int concurrency) {
    Decider<Input<Subscribed>, Integer, Action> decider =
        Decider.of(0, this::decide, (state, action) -> state);
    // An empty ID cannot be routed.
    var definition =
        ProcessDefinition.of(NAME, decider)
            .follows(Subscribed.class, event -> event.id().charAt(0) + event.id().substring(1))
            .concurrency(concurrency)
            .lease(Duration.ofMillis(600));
    return store
        .worker(definition, () -> now)
        .reportingTo(
            new ProcessListener() {
              @Override
              public void lagMeasured(String process, Lag lag) {
                reported = lag;
              }
            });
  }

  private void subscribe(String id, int days) {
    store.append("s-" + id, ExpectedRevision.ANY, List.of(new Subscribed(id, days)));
  }

  private void passDays(int days) {
    now = now.plus(Duration.ofDays(days));
  }

  private void drain() throws InterruptedException {
    try (var worker = worker(1)) {
      while (worker.runOnce(Duration.ZERO)) {}
    }
  }

  private void assertStoredLag(long events, long overdue, long days) {
    Lag lag = admin.lag(NAME).orElseThrow();
    assertThat(List.of(lag.events(), lag.overdueDeadlines(), lag.age().toDays()))
        .containsExactly(events, overdue, days);
    assertThat(admin.status(NAME).lag()).hasValue(events + overdue);
  }

  @Test
  void unfollowedEventsAndFutureDeadlinesDoNotCountAsLag() throws Exception {
    subscribe("a", 200);
    drain();
    store.append("other", ExpectedRevision.ANY, List.of(new Unfollowed()));
    assertThat(reported).isEqualTo(Lag.NONE);
    assertThat(admin.lag(NAME)).contains(Lag.NONE);
  }

  @Test
  void countsAndListsDeadlinesWhileNoInstanceRuns() throws Exception {
    subscribe("a", 200);
    subscribe("b", 40);
    subscribe("c", 30);
    drain();
    passDays(50);
    subscribe("d", 1);
    assertStoredLag(1, 2, 70);
    readEvents.set(0);
    admin.status(NAME);
    assertThat(readEvents).as("the checkpoint and the waiting event").hasValue(2);
    assertThat(admin.deadlines(NAME, Instant.MAX, 9))
        .extracting(PendingDeadline::process)
        .containsExactly("c", "b", "a");
    assertThat(admin.deadlines(NAME, Instant.now(), 9)).hasSize(2);
    assertThat(admin.deadlines(NAME, Instant.MAX, 1)).isEqualTo(admin.deadlines(NAME, "c"));
    assertThatThrownBy(() -> admin.deadlines(NAME, Instant.MAX, -1))
        .hasMessageContaining("negative");
    renewed.complete(true);
    drain();
    assertStoredLag(0, 1, 49);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  @Tag("slow")
  void everyInstanceShowsTheInputsBehindHungDeadlines(int concurrency) throws Exception {
    IntStream.range(0, 50).forEach(i -> subscribe("a" + i, 30));
    drain();
    passDays(31);
    try (var active = worker(concurrency).start();
        var standby = worker(1)) {
      Await.until("the calls hang", () -> admin.status(NAME).hung().size() == concurrency);
      subscribe("b", 200);
      var expected = new Lag(1, 50, Duration.ofDays(1), false);
      Await.asserted(() -> assertThat(reported).isEqualTo(expected));
      assertThat(active.lag()).contains(expected);
      assertThat(standby.lag()).contains(expected);
      renewed.complete(true);
      Await.until("nothing waits", () -> reported.equals(Lag.NONE));
    } finally {
      renewed.complete(true);
    }
  }

  @Test
  void countsHeldDeadlinesWithoutLoadingThem() throws Exception {
    IntStream.range(0, 50).forEach(i -> subscribe("a" + i, 30));
    passDays(10);
    subscribe("", 1);
    passDays(25);
    subscribe("a0", 1);
    drain();
    assertThat(reported).isEqualTo(new Lag(1, 50, Duration.ofDays(25), true));
    readEvents.set(0);
    assertStoredLag(1, 50, 90);
    assertThat(readEvents).hasValueLessThan(10);
    assertThat(admin.deadlines(NAME, "a0").getFirst().waitsFor()).contains("stream:s-");
  }

  @Test
  @Tag("slow")
  void reportsALowerBoundInsteadOfLoadingManyDeadlinesThatHaveJustFallenDue() throws Exception {
    IntStream.range(0, 300).forEach(i -> subscribe("a".repeat(20_000) + i, 30));
    try (var active = worker(1);
        var standby = worker(1)) {
      while (active.runOnce(Duration.ZERO)) {}
      passDays(30);
      assertThat(standby.lag()).contains(new Lag(0, 1, Duration.ZERO, true));
      passDays(1);
      assertThat(standby.lag()).contains(new Lag(0, 300, Duration.ofDays(1), false));
    }
  }

  @Test
  void aStuckProcessCountsTowardTheLagAgeAndKeepsItsDeadline() throws Exception {
    subscribe("a", 30);
    drain();
    passDays(10);
    subscribe("a", 0);
    drain();
    assertStoredLag(0, 0, 90);
    assertThat(admin.deadlines(NAME, "a"))
        .extracting(PendingDeadline::waitsFor)
        .containsExactly(Optional.of("a"));
  }

  @Test
  void theActiveWorkerRetriesAllProcesses() throws Exception {
    subscribe("a", 0);
    subscribe("b", 0);
    try (var worker = worker(1);
        var standby = worker(1)) {
      worker.runOnce(Duration.ZERO);
      assertThatThrownBy(standby::retryAll).hasMessageContaining("WorkerAdmin.retryAll");
      assertThat(worker.retryAll()).extracting(Stuck::key).containsExactly("a", "b");
      isBroken = false;
      assertThat(worker.retryAll()).isEmpty();
      assertThat(worker.lag()).contains(Lag.NONE);
    }
  }

  @Test
  @Tag("slow")
  void repeatedRetriesDoNotEvictASkip() throws Exception {
    IntStream.range(0, 20).forEach(i -> subscribe("a" + i, 0));
    subscribe("", 1);
    drain();
    admin.skip(NAME, "a7");
    admin.skip(NAME, "stream:s-");
    streams.request(
        Collections.nCopies(9_990, new WorkerLog.Request("b", 0, false, "")), old -> false);
    assertThat(admin.retryAll(NAME)).hasSize(21);
    drain();
    assertThat(admin.status(NAME).stuck())
        .hasSize(19)
        .extracting(Stuck::key)
        .doesNotContain("a7", "stream:s-");
    isBroken = false;
    admin.retryAll(NAME);
    drain();
    assertThat(admin.retryAll(NAME)).isEmpty();
  }
}
