package dev.trimaran.raft.kv.api.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.kv.lease.LeaseTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseClockTest {

  @Test
  void renewalsAndRevocationsLeaveNoTimersBehind() {
    var clock = new LeaseClock();
    clock.promote(
        0, () -> List.of(new LeaseTable.Lease(1, 1000, 0)), 0, LeaseClock.FIRST_CHECKPOINT_NANOS);
    for (int now = 0; now < 10_000; now++) {
      clock.renew(1, now);
      clock.granted(new LeaseTable.Lease(2, 1000, 0), now);
      clock.removed(2);
    }
    assertThat(clock.queuedEntries()).isLessThan(2100);
    assertThat(clock.checkpoints(2 * LeaseClock.CHECKPOINT_INTERVAL_NANOS, 10)).hasSize(1);
    assertThat(clock.expired(Duration.ofSeconds(1001).toNanos(), 10)).containsExactly(1L);
  }
}
