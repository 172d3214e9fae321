package dev.trimaran.events.toolkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.LogWorkers;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The limit of rule 15 on the distance ahead of a running call, which no seed writes enough events
 * to reach.
 */
@Tag("slow")
class BoundedDistanceTest {
  record Numbered(int number) {}

  private static final int MAX_AHEAD = 16_384;

  private final List<Integer> finished = new ArrayList<>();
  private final List<Coroutine> suspended = new ArrayList<>();

  @Test
  void otherStreamsStopAheadOfASlowCallAndContinueAfterIt() {
    var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Numbered.class));
    int limit = MAX_AHEAD + Read.MAX_EVENTS;
    for (int i = 0; i < limit + 3; i++) {
      // The events behind the slow call count toward the distance too.
      store.append(
          i % 100 == 1 || i >= limit ? "fast" : "slow",
          ExpectedRevision.ANY,
          List.of(new Numbered(i)));
    }
    Worker worker =
        LogWorkers.of(
            store
                .handler("mail")
                .concurrency(4)
                .on(
                    Numbered.class,
                    (event, call) -> {
                      if (event.number() == 0) {
                        suspended.getLast().suspend();
                      }
                      finished.add(event.number());
                    }),
            new WorkerClock(() -> 0, () -> Instant.EPOCH));

    run(
        worker,
        job -> {
          var code = new Coroutine(() -> job.run(0));
          suspended.add(code);
          code.resume();
          suspended.removeIf(Coroutine::isDone);
        });
    assertThat(finished).filteredOn(number -> number >= limit).isEmpty();
    assertThat(finished.getLast()).isGreaterThan(MAX_AHEAD - 100);

    suspended.getFirst().resume();
    run(worker, job -> job.run(0));
    assertThat(finished).hasSize(limit + 3);
  }

  /** Allows more reads than the log has pages. */
  private static void run(Worker worker, Consumer<Worker.Job> runner) {
    for (int reads = 0; reads < 200; reads++) {
      worker.tick();
      for (Worker.Job job = worker.take(true); job != null; job = worker.take(false)) {
        runner.accept(job);
      }
    }
  }
}
