package dev.trimaran.base;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;

/**
 * The buckets of a latency histogram. Up to 16 microseconds, each microsecond has a bucket. Above
 * that, each doubling has eight, so a bucket's upper bound is at most 12.5% above its durations.
 * Every power of two is an upper bound. All nodes use the same buckets, so histograms can be
 * summed.
 *
 * @hidden for Trimaran's own modules
 */
public final class LatencyBuckets {

  /** Longer durations than this, about 72 minutes, are counted in the last bucket. */
  private static final long MAX_MICROS = 1L << 32;

  private static final int PER_DOUBLING = 8;

  /** The number of buckets. */
  public static final int COUNT = index(MAX_MICROS) + 1;

  private LatencyBuckets() {}

  /** Returns the first bucket whose upper bound is at least the given duration. */
  public static int index(long micros) {
    long below = Math.clamp(micros, 1, MAX_MICROS) - 1;
    int shift = Long.SIZE - Long.numberOfLeadingZeros(below / (2 * PER_DOUBLING));
    return shift * PER_DOUBLING + (int) (below >> shift);
  }

  /** Returns the longest duration of a bucket. */
  public static long upperBoundMicros(int index) {
    int shift = Math.max(0, index / PER_DOUBLING - 1);
    return (long) (index - shift * PER_DOUBLING + 1) << shift;
  }

  /** Returns the counts of the buckets that are not empty, by upper bound in microseconds. */
  public static Map<Long, Long> byUpperBound(IntToLongFunction countByIndex) {
    Map<Long, Long> counts = new HashMap<>();
    for (int i = 0; i < COUNT; i++) {
      long count = countByIndex.applyAsLong(i);
      if (count > 0) {
        counts.put(upperBoundMicros(i), count);
      }
    }
    return counts;
  }
}
