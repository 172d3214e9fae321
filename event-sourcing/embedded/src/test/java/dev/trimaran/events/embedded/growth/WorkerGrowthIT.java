package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restart does not read ended processes, and all retries share one pass over the log. */
class WorkerGrowthIT {
  record Noted(String id) {}

  private static final int STUCK = 8;
  private static final int HISTORY = 100;
  private static final Noted UNRELATED = new Noted("");

  private final AtomicBoolean isBroken = new AtomicBoolean();

  private final ProcessDefinition<Integer, Noted> definition =
      ProcessDefinition.of(
              "notes",
              Decider.<Input<Noted>, Integer, Action>of(
                  0, (input, state) -> decide(input), (state, action) -> state))
          .follows(Noted.class, event -> event.equals(UNRELATED) ? null : event.id());

  private List<Action> decide(Input<Noted> input) {
    Noted event = ((Input.Happened<Noted>) input).event();
    check(event);
    return List.of(
        event.id().equals("yearly")
            ? new Action.Remind("renew", Duration.ofDays(365))
            : new Action.End());
  }

  private void check(Noted event) {
    if (isBroken.get() && event.id().startsWith("stuck")) {
      throw new IllegalStateException("a bug");
    }
  }

  @ParameterizedTest
  @EnumSource
  void restartCostIsIndependentOfHistoryDespiteOldPendingWork(LogKind kind) throws Exception {
    HistoryGrowth.of(
            "a restart of a process manager",
            kind,
            16,
            (log, history, fixture) -> {
              var store = brokenStore(log);
              // On a real clock, a timed checkpoint decides how many steps follow the last
              // snapshot.
              var clock = new ManualClock(Instant.now());
              writeProcesses(store, history);
              drain(store.worker(definition, clock)).close();
              return log.measure(() -> drain(store.worker(definition, clock)).close());
            })
        .assertFlat();
  }

  @ParameterizedTest
  @EnumSource
  void failoverCostIsIndependentOfHistory(LogKind kind) throws Exception {
    HistoryGrowth.of(
            "a failover of a process manager",
            kind,
            16,
            (log, history, fixture) -> {
              var store = brokenStore(log);
              var clock = new ManualClock(Instant.now());
              writeProcesses(store, history);
              // A worker without threads neither renews nor releases its lease between calls.
              drain(fixture.closing(store.worker(definition, clock)));
              store.append("notes", ExpectedRevision.ANY, List.of(new Noted("new")));
              return log.measure(() -> {
                var standby = drain(fixture.closing(store.worker(definition, clock)));
                assertThat(standby.isActive()).isFalse();
                clock.advance(Duration.ofHours(1));
                assertThat(drain(standby).isActive()).isTrue();
                assertThat(standby.stuck()).hasSize(1);
              });
            })
        .assertFlat();
  }

  @ParameterizedTest
  @EnumSource
  void retryingProcessesOneByOneReadsTheLogOnce(LogKind kind) throws Exception {
    assertOnePass(
        HistoryGrowth.of(
            "retrying 8 processes",
            kind,
            HISTORY,
            (log, history, fixture) -> {
              var store = brokenStore(log);
              writeStuckKeys(store, history);
              drain(store.worker(definition)).close();
              isBroken.set(false);
              try (var worker = drain(store.worker(definition))) {
                assertThat(worker.stuck()).hasSize(STUCK);
                return log.measure(() ->
                    worker
                        .stuck()
                        .reversed()
                        .forEach(each -> assertThat(worker.retry(each.key())).isTrue()));
              }
            }));
  }

  @ParameterizedTest
  @EnumSource
  void skippingStuckEventsReadsTheLogOnce(LogKind kind) throws Exception {
    assertOnePass(
        HistoryGrowth.of(
            "skipping in 8 streams",
            kind,
            HISTORY,
            (log, history, fixture) -> {
              var store = brokenStore(log);
              var admin = WorkerAdmin.handlers(log.uncounted());
              var handler = store.handler("mail").on(Noted.class, (event, call) -> check(event));
              writeStuckKeys(store, history);
              var first = fixture.closing(handler.start());
              Await.until(
                  "all events are passed",
                  () -> admin.status("mail").position() >= history + STUCK);
              first.close();
              assertThat(admin.status("mail").stuck())
                  .hasSize(STUCK)
                  .allSatisfy(each -> admin.skip("mail", each.key()));
              return log.measure(() -> {
                try (var second = handler.start()) {
                  assertThat(second.await(history + STUCK - 1L, Duration.ofMinutes(1))).isTrue();
                }
              });
            }));
  }

  private static void assertOnePass(HistoryGrowth growth) {
    assertThat(growth.large().events() - growth.small().events())
        .as("%s: additional events read at 10 N", growth.name())
        .isLessThan(9 * HISTORY * 3 / 2);
  }

  private EventStore brokenStore(EventLog log) {
    isBroken.set(true);
    return EventStore.over(log, JsonEvents.of(Noted.class));
  }

  private static void writeProcesses(EventStore store, int ended) {
    var events = new ArrayList<>(List.of(new Noted("yearly"), new Noted("stuck")));
    IntStream.range(0, ended).forEach(i -> events.add(new Noted("ended" + i)));
    store.append("notes", ExpectedRevision.ANY, events);
  }

  private static void writeStuckKeys(EventStore store, int history) {
    for (int i = 0; i < STUCK; i++) {
      store.append("note-" + i, ExpectedRevision.ANY, List.of(new Noted("stuck" + i)));
    }
    store.append("notes", ExpectedRevision.ANY, Collections.nCopies(history, UNRELATED));
  }

  private static ProcessWorker<?, ?> drain(ProcessWorker<?, ?> worker) throws InterruptedException {
    boolean hasAdvanced;
    do {
      hasAdvanced = worker.runOnce(Duration.ZERO);
    } while (hasAdvanced);
    return worker;
  }
}
