package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.base.LatencyBuckets;
import java.util.Arrays;

/**
 * Statistics for one command since startup or the last {@code CONFIG RESETSTAT}: call counts, and a
 * latency histogram with {@link LatencyBuckets}.
 */
public final class CommandStats {

  private long calls;
  private long nanos;
  private long rejected;
  private long failed;
  private long[] buckets = new long[0];

  /** Records one execution and its duration. */
  public void recordCall(long durationNanos) {
    recordCalls(1, durationNanos);
  }

  /** Records several executions of the same duration. */
  public void recordCalls(long count, long durationNanos) {
    calls += count;
    nanos += count * durationNanos;
    if (buckets.length == 0) {
      buckets = new long[LatencyBuckets.COUNT];
    }
    buckets[LatencyBuckets.index(durationNanos / 1000)] += count;
  }

  /**
   * Records a request that was rejected before execution, for example for wrong arguments, missing
   * permissions or lack of memory.
   */
  public void recordRejection() {
    rejected++;
  }

  /** Records an execution that returned an error. */
  public void recordFailure() {
    failed++;
  }

  public void reset() {
    calls = 0;
    nanos = 0;
    rejected = 0;
    failed = 0;
    Arrays.fill(buckets, 0);
  }

  public long calls() {
    return calls;
  }

  public long micros() {
    return nanos / 1000;
  }

  public long rejected() {
    return rejected;
  }

  public long failed() {
    return failed;
  }

  /** Returns the number of calls that took at most 2<sup>exponent</sup> microseconds. */
  public long countAtMost(int exponent) {
    long sum = 0;
    int last = LatencyBuckets.index(1L << exponent);
    for (int i = 0; i <= last && i < buckets.length; i++) {
      sum += buckets[i];
    }
    return sum;
  }

  /** Adds the latency histogram to {@code sums}, which has an element for each bucket. */
  public void addLatencyTo(long[] sums) {
    for (int i = 0; i < buckets.length; i++) {
      sums[i] += buckets[i];
    }
  }

  /** Returns the given latency percentile in microseconds, rounded up to a power of two. */
  public double percentile(double percent) {
    long rank = Math.max(1, (long) Math.ceil(calls * percent / 100));
    long seen = 0;
    int bucket = 0;
    for (int i = 0; i < Long.SIZE - 1; i++) {
      int last = Math.min(LatencyBuckets.index(1L << i), buckets.length - 1);
      for (; bucket <= last; bucket++) {
        seen += buckets[bucket];
      }
      if (seen >= rank) {
        return 1L << i;
      }
    }
    return 0;
  }
}
