package dev.trimaran.events.toolkit.projection;

import java.time.Duration;

/**
 * The progress of a projection rebuild, which fills new tables while the existing tables stay in
 * use.
 *
 * @param position the first log position that the rebuild has not processed
 * @param head the log position that the existing tables have reached
 * @param perSecond the average throughput so far, in log positions per second
 * @param left the estimated time to reach {@code head} at that throughput
 */
public record Progress(long position, long head, double perSecond, Duration left) {

  /**
   * Measures the progress since a first position, which is 0 unless another process began the work.
   */
  static Progress of(long first, long position, long head, Duration spent) {
    double rate = Math.max(0, position - first) / Math.max(1e-3, spent.toNanos() / 1e9);
    long left = rate > 0 ? (long) (Math.max(0, head - position) / rate * 1e3) : 0;
    return new Progress(position, head, rate, Duration.ofMillis(left));
  }
}
