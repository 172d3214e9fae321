package dev.trimaran.events.toolkit.process.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerLeaseTest {

  private static final List<String> TYPES = List.of("Placed");

  private boolean losesResponse;
  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog()) {
        @Override
        public AppendResult append(Append append) {
          AppendResult result = super.append(append);
          if (losesResponse && append.writes().getFirst().stream().equals("process:a")) {
            throw new IllegalStateException("lost");
          }
          return result;
        }
      };

  @Test
  void releasesTheLeaseAfterAWriteWhoseResponseWasLost() {
    WorkerLease first = lease();
    assertThat(first.claim()).isTrue();
    losesResponse = true;
    assertThatThrownBy(
            () -> first.write(ProcessProgress.at(7, TYPES).with(first.id, first.details()), null))
        .hasMessage("lost");
    losesResponse = false;

    first.release();

    WorkerLease second = lease();
    assertThat(second.observe(0).owner()).isEmpty();
    assertThat(second.progress().position()).isEqualTo(7);
  }

  private WorkerLease lease() {
    var lease =
        new WorkerLease(
            new WorkerLog(log, WorkerLog.Kind.PROCESS, "a"), TYPES, StartingPoint.START, 0);
    lease.prepare();
    return lease;
  }
}
