package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A stopping worker records the queued events of a process. That process is not stuck, so its
 * earlier commands count as finished.
 */
class StopWithQueuedEventsTest {
  record Billed(int number) {}

  record Noted(int number) {}

  private static final JsonEvents EVENTS = JsonEvents.of(Billed.class, Noted.class);
  private static final InstantSource TIME = InstantSource.fixed(Instant.EPOCH);

  private final MemoryEventLog log = new MemoryEventLog(TIME);
  private final List<Integer> executed = new ArrayList<>();
  private Runnable onCommand = () -> {};

  private Worker newWorker() {
    Decider<Input<Billed>, Integer, Action> process =
        Decider.of(
            0,
            (input, state) ->
                List.of(
                    new Action.Send(
                        "notes", new Noted(((Input.Happened<Billed>) input).event().number()))),
            (state, action) -> state);
    Decider<Noted, Integer, Noted> notes =
        Decider.of(
            0,
            (note, state) -> {
              executed.add(note.number());
              onCommand.run();
              return List.of(note);
            },
            (state, note) -> state);
    var definition =
        ProcessDefinition.of("shop", process)
            .follows(Billed.class, billed -> "a")
            .commands(Noted.class, notes)
            .concurrency(2);
    return LogWorkers.of(
        definition,
        EventStore.over(log, EVENTS),
        Snapshots.NONE.replayingRemainingEvents(Integer.class),
        new ProcessListener() {},
        new WorkerClock(() -> 0, TIME));
  }

  private static void runUntil(Worker worker, Predicate<WorkerCore> condition) {
    for (int jobs = 0; jobs < 1_000 && !worker.query(condition::test); jobs++) {
      Objects.requireNonNull(worker.take(true)).run(0);
    }
  }

  private void stopAfterTheLoad() {
    Worker worker = newWorker();
    worker.tick();
    runUntil(worker, core -> core.handledBefore() >= 0);
    worker.accept(new WorkerInput.Close(true));
    runUntil(worker, WorkerCore::isClosed);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void repeatsNoCommandWhoseEventsAreTruncated(int holdersWithoutCalls) {
    EventStore.over(log, EVENTS)
        .append(
            "order", ExpectedRevision.ANY, List.of(new Billed(1), new Billed(2), new Billed(3)));
    for (int start = 1; start <= 3; start++) {
      Worker worker = newWorker();
      onCommand = () -> worker.accept(new WorkerInput.Close(true));
      worker.tick();
      runUntil(worker, WorkerCore::isClosed);
      log.truncate("notes", start);
      for (int i = 0; start < 3 && i < holdersWithoutCalls; i++) {
        stopAfterTheLoad();
      }
    }
    assertThat(executed).containsExactly(1, 2, 3);
  }
}
