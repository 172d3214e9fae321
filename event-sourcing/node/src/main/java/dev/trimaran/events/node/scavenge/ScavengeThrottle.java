package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.port.Clock;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;

/**
 * Limits the rate at which a scavenge (cleanup of deleted events) reads the log, by putting its
 * thread to sleep.
 */
final class ScavengeThrottle {

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /**
   * The minimum sleep, in nanoseconds. Shorter delays are accumulated until they exceed this value.
   */
  private static final long MIN_SLEEP_NANOS = 5_000_000;

  /**
   * The maximum length of a single sleep, in nanoseconds. Sleeps are kept short so that the
   * scavenging thread does not delay shutdown.
   */
  private static final long MAX_SLEEP_NANOS = 50_000_000;

  private final Clock clock;
  private final long bytesPerSecond;
  private volatile boolean stopped;
  private long due;

  ScavengeThrottle(Clock clock, long bytesPerSecond) {
    this.clock = clock;
    this.bytesPerSecond = bytesPerSecond;
    this.due = clock.nanoTime();
  }

  /** Cancels the scavenge at its next read. This method is thread-safe. */
  void stop() {
    stopped = true;
  }

  /**
   * Accounts for bytes that were read, and sleeps if the rate limit is exceeded.
   *
   * @throws CancellationException if the node is stopping
   */
  void acquire(int bytes) {
    if (stopped) {
      throw new CancellationException("the node is stopping");
    }
    if (bytesPerSecond == 0) {
      return;
    }
    long now = clock.nanoTime();
    due = Math.max(due, now) + bytes * NANOS_PER_SECOND / bytesPerSecond;
    while (due - now > MIN_SLEEP_NANOS && !stopped) {
      LockSupport.parkNanos(this, Math.min(due - now, MAX_SLEEP_NANOS));
      now = clock.nanoTime();
    }
  }
}
