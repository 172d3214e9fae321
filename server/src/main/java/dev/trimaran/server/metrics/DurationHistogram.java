package dev.trimaran.server.metrics;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/**
 * A histogram of durations that any thread may add to. Unlike the Prometheus library's histogram,
 * it does not load that library before the first scrape, which would delay startup.
 */
final class DurationHistogram {

  private final long[] boundsMicros;
  private final AtomicLongArray counts;
  private final LongAdder sumNanos = new LongAdder();

  /** Creates a histogram with the given ascending upper bounds, and one unbounded bucket. */
  DurationHistogram(long... boundsMicros) {
    this.boundsMicros = boundsMicros;
    this.counts = new AtomicLongArray(boundsMicros.length + 1);
  }

  /** Creates a histogram in which each upper bound is twice the previous one. */
  static DurationHistogram doubling(long firstMicros, int bounds) {
    long[] micros = new long[bounds];
    Arrays.setAll(micros, i -> firstMicros << i);
    return new DurationHistogram(micros);
  }

  void add(long nanos) {
    int bucket = 0;
    while (bucket < boundsMicros.length && nanos > boundsMicros[bucket] * 1000) {
      bucket++;
    }
    counts.incrementAndGet(bucket);
    sumNanos.add(nanos);
  }

  long sumMicros() {
    return sumNanos.sum() / 1000;
  }

  Samples.Buckets buckets() {
    long[] current = new long[counts.length()];
    Arrays.setAll(current, counts::get);
    return new Samples.Buckets(boundsMicros, current, sumNanos.sum());
  }
}
