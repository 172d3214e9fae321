package dev.trimaran.events.toolkit.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.worker.core.Activity;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class QueuedCallTest {
  private long nowMs;
  private final WorkerClock clock = new WorkerClock(() -> nowMs, InstantSource.system());
  private final CallMonitor monitor =
      new CallMonitor(
          clock, Set.of(), new PersonalData(new MemoryEventLog(), List.of("Paid"), false, clock));

  @Test
  void theTimeInAQueueCountsNeitherAsAHangNorTowardTheTimeout() {
    monitor.begin("a", 7);
    monitor.run(() -> {
      nowMs += 5;
      monitor.beginWait();
      nowMs += 1_000;
      assertThat(monitor.activity(1)).isNull();
      monitor.endWait();
      return assertThat(monitor.activity(1)).isEqualTo(new Activity(1, "a", 7, 1_000, 1_000));
    });
  }

  @Test
  void aCallThatIsAbandonedInAQueueDoesNotContinue() {
    monitor.beginWait();
    monitor.abandon().run();
    assertThatThrownBy(monitor::endWait).isInstanceOf(CancellationException.class);
  }
}
