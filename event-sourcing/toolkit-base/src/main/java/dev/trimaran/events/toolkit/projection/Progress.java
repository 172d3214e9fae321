package dev.trimaran.events.toolkit.projection;

import java.time.Duration;

/**
 * The progress of a rebuild.
 *
 * @param position the first position that the rebuild has not processed
 * @param head the position that the active read model has reached
 * @param perSecond the average throughput so far, in positions per second
 * @param left the estimated time to reach the head at that throughput
 */
public record Progress(long position, long head, double perSecond, Duration left) {

  static Progress of(long position, long head, Duration spent) {
    double rate = position / Math.max(1e-3, spent.toNanos() / 1e9);
    long left = rate > 0 ? (long) (Math.max(0, head - position) / rate * 1e3) : 0;
    return new Progress(position, head, rate, Duration.ofMillis(left));
  }
}
