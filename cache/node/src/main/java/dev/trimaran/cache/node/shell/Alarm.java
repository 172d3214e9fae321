package dev.trimaran.cache.node.shell;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timer that wakes the event loop at the earliest requested time. The timer is rescheduled only
 * if a request is earlier than the pending wakeup, so most requests cost a single comparison.
 */
final class Alarm {

  static final long NEVER = Long.MAX_VALUE;

  private final EventLoop loop;
  private final Runnable action;
  private @Nullable ScheduledFuture<?> pending;
  private volatile long pendingMs = NEVER;

  Alarm(EventLoop loop, Runnable action) {
    this.loop = loop;
    this.action = action;
  }

  /**
   * Requests a wakeup no later than {@code atMs}.
   *
   * @param atMs the time in milliseconds on the clock of {@code nowMs}, or {@link #NEVER}
   */
  void wakeAt(long atMs, long nowMs) {
    if (atMs >= pendingMs) {
      return;
    }
    ScheduledFuture<?> previous = pending;
    if (previous != null) {
      previous.cancel(false);
    }
    pendingMs = atMs;
    pending = loop.schedule(this::fire, Math.max(0, atMs - nowMs), TimeUnit.MILLISECONDS);
  }

  /** Returns whether {@link #wakeAt} would reschedule the timer. Thread-safe. */
  boolean isLaterThan(long atMs) {
    return atMs < pendingMs;
  }

  private void fire() {
    pending = null;
    pendingMs = NEVER;
    action.run();
  }
}
