package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failover loses events that a worker has already handled. */
class LostInputsTest {
  record Billed(String order) {}

  private static final JsonEvents EVENTS = JsonEvents.of(Billed.class);
  private static final InstantSource TIME = InstantSource.fixed(Instant.EPOCH);

  /** Fails over to a replica, on which other clients have already reused the lost positions. */
  private static final class FailingOverLog extends ForwardingEventLog {
    private final MemoryEventLog replica = new MemoryEventLog(TIME);
    private MemoryEventLog current = new MemoryEventLog(TIME);
    private boolean isReplicating = true;
    private int requestsBeforeFailover = -1;

    FailingOverLog() {
      super(new MemoryEventLog(TIME));
    }

    @Override
    public AppendResult append(Append append) {
      if (isReplicating) {
        replica.append(append);
      }
      return route().append(append);
    }

    @Override
    public Page read(Read read) {
      return route().read(read);
    }

    private EventLog route() {
      if (requestsBeforeFailover-- == 0) {
        bill(replica, "other", 20);
        current = replica;
      }
      return current;
    }
  }

  /** With more than one lost event, the log also loses a checkpoint. */
  @ParameterizedTest
  @CsvSource({"HANDLER, 1", "HANDLER, 2", "PROCESS, 1", "PROCESS, 2"})
  void theWorkerStopsWhicheverRequestIsTheFirstAfterTheFailover(WorkerLog.Kind kind, int lost)
      throws InterruptedException {
    List<Integer> unreported = new ArrayList<>();
    for (int requests = 0; requests < 20; requests++) {
      if (!failureAfter(kind, lost, requests).contains("the log has lost events")) {
        unreported.add(requests);
      }
    }
    assertThat(unreported).as("requests between the last call and the failover").isEmpty();
  }

  private static String failureAfter(WorkerLog.Kind kind, int lost, int requests)
      throws InterruptedException {
    var log = new FailingOverLog();
    var calls = new int[1];
    Runnable onCall =
        () -> {
          if (calls[0]++ == lost) {
            log.requestsBeforeFailover = requests;
          }
        };
    var runner = new WorkerRunner(worker(kind, log, onCall));
    for (int order = 0; order <= lost; order++) {
      bill(log, "order" + order, 1);
      runner.await(core -> false, Duration.ZERO);
      log.isReplicating = false;
    }
    for (int round = 0; round <= requests; round++) {
      runner.await(core -> false, Duration.ZERO);
    }
    assertThat(log.current).isSameAs(log.replica);
    return runner.worker().failure().map(Throwable::getMessage).orElse("");
  }

  private static Worker worker(WorkerLog.Kind kind, EventLog log, Runnable onCall) {
    var clock = new WorkerClock(() -> 0, TIME);
    if (kind == WorkerLog.Kind.HANDLER) {
      var handler = EventStore.over(log, EVENTS).handler("shop");
      return LogWorkers.of(handler.on(Billed.class, (event, call) -> onCall.run()), clock);
    }
    Decider<Input<Billed>, Integer, Action> decider =
        Decider.of(
            0,
            (input, state) -> {
              onCall.run();
              return List.of(new Action.End());
            },
            (state, action) -> state);
    var definition = ProcessDefinition.of("shop", decider).follows(Billed.class, Billed::order);
    return LogWorkers.of(definition, log, EVENTS, clock);
  }

  private static void bill(EventLog log, String order, int times) {
    EventStore.over(log, EVENTS)
        .append(order, ExpectedRevision.ANY, Collections.nCopies(times, new Billed(order)));
  }
}
