package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContentionTest {
  private final Contention contention = new Contention();

  @Test
  void runsSeriallyForTenTimesTheWastedTime() {
    contention.conflict(0, 0, 500);
    contention.conflict(0, 0, 500);
    assertThat(contention.limit(4_999)).isEqualTo(1);
    assertThat(contention.limit(5_000)).isEqualTo(Partition.MAX_PARTITIONS);
  }

  @Test
  void triesParallelWorkLessOftenWhileItKeepsFailing() {
    int conflicts = 0;
    for (long nowMs = 0; nowMs < 3_600_000; nowMs += 100) {
      if (contention.limit(nowMs) > 1) {
        contention.conflict(nowMs, 0, 100);
        conflicts++;
      }
    }
    assertThat(conflicts).isEqualTo(20);
  }

  @Test
  void toleratesARareConflict() {
    contention.conflict(10_000, 9_000, 1_000);
    assertThat(contention.limit(10_000)).isEqualTo(Partition.MAX_PARTITIONS);
  }

  @Test
  void usesHalfOfTheConnectionsForAMinuteAfterAShortage() {
    contention.shortage(0, 10);
    assertThat(contention.limit(59_999)).isEqualTo(5);
    assertThat(contention.limit(60_000)).isEqualTo(Partition.MAX_PARTITIONS);
  }
}
