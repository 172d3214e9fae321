package dev.trimaran.cache.core.server;

import java.util.Arrays;

/**
 * A histogram of expiry lag: the milliseconds between a key's expiry time and its removal. Below 16
 * ms, each bucket is 1 ms wide. Above 16 ms, a bucket's width is at most an eighth of its lower
 * bound. The maximum lag is tracked exactly.
 */
final class ExpiryLagHistogram {

  private static final int SUB_BITS = 3;
  private static final int SUBS = 1 << SUB_BITS;

  private final long[] buckets = new long[(Long.SIZE - SUB_BITS) * SUBS];
  private long count;
  private long longest;

  void add(long lateMs) {
    long lag = Math.max(0, lateMs);
    buckets[bucketOf(lag)]++;
    count++;
    longest = Math.max(longest, lag);
  }

  private static int bucketOf(long lag) {
    int exponent = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(lag) - SUB_BITS - 1);
    return exponent * SUBS + (int) (lag >>> exponent);
  }

  /** Returns the largest value in a bucket. */
  private static long last(int number) {
    int exponent = Math.max(0, number / SUBS - 1);
    return ((number - (long) exponent * SUBS + 1) << exponent) - 1;
  }

  /** Returns the given percentile in milliseconds, or 0 if the histogram is empty. */
  long percentile(double percent) {
    long wanted = Math.max(1, (long) Math.ceil(count * percent / 100));
    long seen = 0;
    for (int i = 0; i < buckets.length; i++) {
      seen += buckets[i];
      if (seen >= wanted) {
        return Math.min(last(i), longest);
      }
    }
    return 0;
  }

  long longest() {
    return longest;
  }

  void clear() {
    Arrays.fill(buckets, 0);
    count = 0;
    longest = 0;
  }
}
