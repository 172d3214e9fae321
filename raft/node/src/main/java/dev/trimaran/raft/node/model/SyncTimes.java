package dev.trimaran.raft.node.model;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of the time taken to sync the log. Only one thread may record values, but any thread
 * may read them.
 */
public final class SyncTimes {

  /** The upper bounds of the buckets, in microseconds. The last bucket has no upper bound. */
  private static final long[] BOUNDS_MICROS = {
    50, 100, 200, 400, 800, 1_600, 3_200, 6_400, 12_800, 25_600, 102_400, 409_600, 1_638_400
  };

  private final AtomicLongArray counts = new AtomicLongArray(BOUNDS_MICROS.length + 1);
  private volatile long totalNanos;

  /** Returns the upper bounds of all buckets except the last, in microseconds. */
  public static long[] boundsMicros() {
    return BOUNDS_MICROS.clone();
  }

  /** Records one sync. Must not be called concurrently. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  public void record(long nanos) {
    totalNanos += nanos;
    int bucket = 0;
    while (bucket < BOUNDS_MICROS.length && nanos > BOUNDS_MICROS[bucket] * 1_000) {
      bucket++;
    }
    counts.lazySet(bucket, counts.get(bucket) + 1);
  }

  /** Returns the count in each bucket. */
  public long[] counts() {
    long[] copy = new long[counts.length()];
    for (int i = 0; i < copy.length; i++) {
      copy[i] = counts.get(i);
    }
    return copy;
  }

  /** Returns the number of syncs. */
  public long total() {
    long total = 0;
    for (long count : counts()) {
      total += count;
    }
    return total;
  }

  /** Returns the total duration of all syncs, in nanoseconds. */
  public long totalNanos() {
    return totalNanos;
  }
}
