package dev.trimaran.cache.core.commands.spec;

import java.util.Arrays;

/**
 * Statistics for one command since startup or the last {@code CONFIG RESETSTAT}: call counts, and a
 * latency histogram whose bucket bounds are powers of two.
 */
public final class CommandStats {

  private static final int BUCKETS = 64;

  private long calls;
  private long nanos;
  private long rejected;
  private long failed;
  private long[] buckets = new long[0];

  /** Records one execution and its duration. */
  public void recordCall(long durationNanos) {
    calls++;
    nanos += durationNanos;
    if (buckets.length == 0) {
      buckets = new long[BUCKETS];
    }
    buckets[BUCKETS - Long.numberOfLeadingZeros(Math.max(0, durationNanos / 1000 - 1))]++;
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
    for (int i = 0; i <= exponent && i < buckets.length; i++) {
      sum += buckets[i];
    }
    return sum;
  }

  /** Returns the given latency percentile in microseconds. */
  public double percentile(double percent) {
    long rank = Math.max(1, (long) Math.ceil(calls * percent / 100));
    for (int i = 0; i < buckets.length - 1; i++) {
      if (countAtMost(i) >= rank) {
        return 1L << i;
      }
    }
    return 0;
  }
}
