package dev.trimaran.events.toolkit.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.LogWorkers;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InterruptedLeaseTest {
  record Billed(String customer) {}

  private final MemoryEventLog memory = new MemoryEventLog();
  private boolean interruptsWrites;
  private final EventStore store =
      EventStore.over(
          new ForwardingEventLog(memory) {
            @Override
            public AppendResult append(Append append) {
              if (interruptsWrites) {
                InterruptedLeaseTest.<RuntimeException>interrupt();
              }
              return super.append(append);
            }
          },
          JsonEvents.of(Billed.class));
  private final Worker worker =
      LogWorkers.of(
          store.handler("mail").on(Billed.class, (event, call) -> interruptsWrites = true),
          new WorkerClock(() -> 0, InstantSource.system()));

  /** A log that is written in Kotlin throws the exception without declaring it. */
  @SuppressWarnings("unchecked")
  private static <X extends Exception> void interrupt() throws X {
    throw (X) new InterruptedException();
  }

  private void runJobs(WorkerInput input) {
    worker.accept(input);
    for (int i = 0; i < 20; i++) {
      Optional.ofNullable(worker.take(true)).ifPresent(job -> job.run(0));
      var _ = Thread.interrupted();
    }
  }

  @Test
  void anInterruptedClaimDoesNotAcquireTheLease() throws Exception {
    worker.adapter().observe();
    interruptsWrites = true;
    runJobs(new WorkerInput.Wake());
    assertThat(worker.<Boolean>query(WorkerCore::isWorking)).isFalse();
    assertThat(worker.failure()).containsInstanceOf(InterruptedException.class);
  }

  @Test
  void anInterruptedSaveDoesNotAdvanceTheCheckpoint() {
    store.append("a", ExpectedRevision.ANY, List.of(new Billed("c")));
    runJobs(new WorkerInput.Wake());
    runJobs(new WorkerInput.Flush());
    assertThat(worker.<Long>query(WorkerCore::handledBefore)).isPositive();
    assertThat(worker.<Long>query(WorkerCore::savedBefore)).isNotPositive();
  }
}
