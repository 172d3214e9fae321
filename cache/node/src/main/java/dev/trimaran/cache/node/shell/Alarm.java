package dev.trimaran.cache.node.shell;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A timer that wakes the event loop at the earliest requested time. The timer is rescheduled only
 * if a request is earlier than the pending wakeup, so most requests cost a single comparison.
 */
final class Alarm {

  static final long NEVER = Long.MAX_VALUE;

  private final EventLoop loop;
  private final Executor background;
  private final Runnable action;
  private final Runnable fire = this::fire;
  private @Nullable ScheduledFuture<?> pending;
  private volatile long pendingMs = NEVER;

  /**
   * Creates an alarm that is not set.
   *
   * @param background runs a wakeup that is already due. An action that does long work in steps
   *     requests such a wakeup after each step.
   */
  Alarm(EventLoop loop, Executor background, Runnable action) {
    this.loop = loop;
    this.background = background;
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
    cancel();
    pendingMs = atMs;
    if (atMs <= nowMs) {
      background.execute(fire);
    } else {
      pending = loop.schedule(fire, atMs - nowMs, TimeUnit.MILLISECONDS);
    }
  }

  /** Returns whether {@link #wakeAt} would reschedule the timer. Thread-safe. */
  boolean isLaterThan(long atMs) {
    return atMs < pendingMs;
  }

  /** Makes the next request reschedule the timer. Called after the clock has jumped. */
  void invalidate() {
    pendingMs = NEVER;
  }

  private void cancel() {
    if (pending != null) {
      pending.cancel(false);
      pending = null;
    }
  }

  private void fire() {
    cancel();
    pendingMs = NEVER;
    action.run();
  }
}
