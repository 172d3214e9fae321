package dev.trimaran.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DurationHistogramTest {

  @Test
  void aBucketIncludesItsUpperBound() {
    var histogram = DurationHistogram.doubling(1, 3);
    for (long nanos : new long[] {0, 1_000, 1_001, 4_000, 4_001}) {
      histogram.add(nanos);
    }
    assertThat(histogram.buckets().boundsMicros()).containsExactly(1, 2, 4);
    assertThat(histogram.buckets().counts()).containsExactly(2, 1, 1, 1);
    assertThat(histogram.buckets().sumNanos()).isEqualTo(10_002);
  }
}
