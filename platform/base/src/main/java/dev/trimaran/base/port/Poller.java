package dev.trimaran.base.port;

/**
 * The work that an event loop runs. In production, a thread calls {@link #poll}. In a simulation,
 * the scheduler calls it.
 */
@FunctionalInterface
public interface Poller {

  /**
   * The value that {@link #poll} returns to indicate that no further poll is needed until the loop
   * is woken.
   */
  long IDLE = Long.MAX_VALUE;

  /**
   * Performs all work that is currently due, without blocking.
   *
   * @param nowNanos the current {@link Clock#nanoTime()}
   * @return the {@link Clock#nanoTime()} at which to poll again, or {@link #IDLE} if no poll needs
   *     to be scheduled. Waking the loop causes an earlier poll. A time at or before {@code
   *     nowNanos} requests another poll immediately.
   */
  long poll(long nowNanos);

  /**
   * Returns whether every poll is short enough to run inline on a shared thread. A poller that
   * returns true must hand long tasks to other threads.
   */
  default boolean isShort() {
    return false;
  }
}
