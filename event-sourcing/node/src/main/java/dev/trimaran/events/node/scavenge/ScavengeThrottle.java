package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.port.Clock;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;

/** Limits how many bytes a second a scavenge reads, by letting its thread wait. */
final class ScavengeThrottle {

  private static final long SECOND = 1_000_000_000;

  /** Shorter waits add up until they reach this many nanoseconds. */
  private static final long LEAST_WAIT = 5_000_000;

  /**
   * The longest single wait, in nanoseconds, so that a node that stops need not wait for this
   * thread.
   */
  private static final long LONGEST_WAIT = 50_000_000;

  private final Clock clock;
  private final long bytesPerSecond;
  private volatile boolean stopped;
  private long due;

  ScavengeThrottle(Clock clock, long bytesPerSecond) {
    this.clock = clock;
    this.bytesPerSecond = bytesPerSecond;
    this.due = clock.nanoTime();
  }

  /** Ends the scavenge at its next read; for any thread. */
  void stop() {
    stopped = true;
  }

  /**
   * Counts bytes that were read, and waits if there were too many.
   *
   * @throws CancellationException when the node stops
   */
  void passed(int bytes) {
    if (stopped) {
      throw new CancellationException("the node is stopping");
    }
    if (bytesPerSecond == 0) {
      return;
    }
    long now = clock.nanoTime();
    due = Math.max(due, now) + bytes * SECOND / bytesPerSecond;
    while (due - now > LEAST_WAIT && !stopped) {
      LockSupport.parkNanos(this, Math.min(due - now, LONGEST_WAIT));
      now = clock.nanoTime();
    }
  }
}
