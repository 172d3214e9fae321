package dev.trimaran.cache.core.commands.server;

import java.util.Arrays;

/**
 * A histogram of expiry lag: the milliseconds between a key's expiry time and its removal. Below 16
 * ms, each bucket is 1 ms wide. Above 16 ms, a bucket's width is at most an eighth of its lower
 * bound. The maximum lag is tracked exactly.
 */
final class ExpiryLagHistogram {

  private static final int SUB_BITS = 3;
  private static final int SUB_BUCKETS = 1 << SUB_BITS;

  private final long[] buckets = new long[(Long.SIZE - SUB_BITS) * SUB_BUCKETS];
  private long count;
  private long maxLag;

  void add(long lateMs) {
    long lag = Math.max(0, lateMs);
    buckets[bucketOf(lag)]++;
    count++;
    maxLag = Math.max(maxLag, lag);
  }

  private static int bucketOf(long lag) {
    int exponent = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(lag) - SUB_BITS - 1);
    return exponent * SUB_BUCKETS + (int) (lag >>> exponent);
  }

  /** Returns the largest value in a bucket. */
  private static long upperBound(int number) {
    int exponent = Math.max(0, number / SUB_BUCKETS - 1);
    return ((number - (long) exponent * SUB_BUCKETS + 1) << exponent) - 1;
  }

  /** Returns the given percentile in milliseconds, or 0 if the histogram is empty. */
  long percentile(double percent) {
    long wanted = Math.max(1, (long) Math.ceil(count * percent / 100));
    long seen = 0;
    for (int i = 0; i <= bucketOf(maxLag); i++) {
      seen += buckets[i];
      if (seen >= wanted) {
        return Math.min(upperBound(i), maxLag);
      }
    }
    return 0;
  }

  long maxLag() {
    return maxLag;
  }

  void clear() {
    Arrays.fill(buckets, 0);
    count = 0;
    maxLag = 0;
  }
}
