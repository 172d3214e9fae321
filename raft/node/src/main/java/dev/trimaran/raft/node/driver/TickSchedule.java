package dev.trimaran.raft.node.driver;

/**
 * Decides when the driver ticks. An idle driver sleeps through the ticks that have no effects, and
 * counts them when it wakes, so its timers expire as if it had never slept. A pause of the process
 * beyond the planned sleep counts as a single tick.
 */
final class TickSchedule {
  /** Limits a sleep, because ticks also check the free memory. */
  private static final int MAX_IDLE_TICKS = 25;

  private final long tickNanos;
  private long nextTickNanos;

  /** How many ticks, from the next tick on, may be counted late. */
  private int idleTicks;

  private boolean maySleep;

  TickSchedule(long tickNanos, long nowNanos) {
    this.tickNanos = tickNanos;
    nextTickNanos = nowNanos + tickNanos;
  }

  /** Returns how many idle ticks have passed since the last call. */
  int takeSkipped(long nowNanos) {
    if (nowNanos - nextTickNanos < 0) {
      return 0;
    }
    int skipped = (int) Math.min(idleTicks, (nowNanos - nextTickNanos) / tickNanos + 1);
    idleTicks -= skipped;
    nextTickNanos += skipped * tickNanos;
    return skipped;
  }

  boolean isDue(long nowNanos) {
    return nowNanos - nextTickNanos >= 0;
  }

  void ticked(long nowNanos) {
    nextTickNanos = Math.max(nextTickNanos + tickNanos, nowNanos + tickNanos / 2);
    maySleep = true;
  }

  /**
   * A driver that has had work stays awake until its next tick. Otherwise every request would move
   * the timer of the loop's thread, which wakes that thread.
   */
  boolean maySleep() {
    return maySleep;
  }

  /** Returns the end of the longest possible sleep. */
  long horizonNanos() {
    return nextTickNanos + MAX_IDLE_TICKS * tickNanos;
  }

  /** Returns the time of the next poll, if this many ticks have no effects. */
  long sleep(int ticks) {
    idleTicks = Math.min(ticks, MAX_IDLE_TICKS);
    maySleep = ticks > 0;
    return nextTickNanos + idleTicks * tickNanos;
  }
}
