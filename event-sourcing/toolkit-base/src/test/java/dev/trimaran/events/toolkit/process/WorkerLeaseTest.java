package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WorkerLeaseTest {

  private boolean losesResponse;
  private final EventLog log =
      new ForwardingEventLog(new MemoryEventLog()) {
        @Override
        public AppendResult append(Append append) {
          AppendResult result = super.append(append);
          if (losesResponse) {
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
    assertThatThrownBy(() -> first.write(ProcessProgress.at(7))).hasMessage("lost");
    losesResponse = false;

    first.release();

    WorkerLease second = lease();
    assertThat(second.claim()).isTrue();
    assertThat(second.progress().position()).isEqualTo(7);
  }

  private WorkerLease lease() {
    return new WorkerLease(log, "process:a", Duration.ofSeconds(10), () -> Instant.EPOCH, () -> 0);
  }
}
