package dev.trimaran.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LatencyBucketsTest {

  @Test
  void bucketsAreAdjacentAndAtMostAnEighthWide() {
    long shortest = 1;
    for (int i = 0; i < LatencyBuckets.COUNT; i++) {
      long longest = LatencyBuckets.upperBoundMicros(i);
      assertThat(longest).isBetween(shortest, shortest + shortest / 8);
      assertThat(LatencyBuckets.index(shortest)).isEqualTo(i);
      assertThat(LatencyBuckets.index(longest)).isEqualTo(i);
      shortest = longest + 1;
    }
  }

  @Test
  void everyPowerOfTwoIsAnUpperBound() {
    for (long micros = 1; micros <= 1L << 32; micros *= 2) {
      assertThat(LatencyBuckets.upperBoundMicros(LatencyBuckets.index(micros))).isEqualTo(micros);
    }
  }

  @Test
  void durationsOutOfRangeCountInTheOuterBuckets() {
    assertThat(LatencyBuckets.index(-1)).isZero();
    assertThat(LatencyBuckets.index(Long.MAX_VALUE)).isEqualTo(LatencyBuckets.COUNT - 1);
  }
}
