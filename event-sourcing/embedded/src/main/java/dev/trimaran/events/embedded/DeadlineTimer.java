package dev.trimaran.events.embedded;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The timer for the deadlines of an in-process server.
 *
 * <p>gRPC schedules such a deadline on the caller's thread while it holds a monitor. Before Java
 * 24, a virtual thread that waits there keeps its carrier thread. With gRPC's shared timer, it
 * could wait for the timer's lock behind an unmounted virtual thread, for which no carrier is left.
 * Here every caller takes that lock inside a monitor, so no waiter is ever unmounted.
 */
final class DeadlineTimer extends ScheduledThreadPoolExecutor {

  /** The thread exits when no deadline is pending, so the timer needs no shutdown. */
  DeadlineTimer() {
    super(1, Thread.ofPlatform().daemon().name("event-deadlines").factory());
    setRemoveOnCancelPolicy(true);
    setKeepAliveTime(1, TimeUnit.SECONDS);
    allowCoreThreadTimeOut(true);
  }

  @Override
  public synchronized ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return super.schedule(task, delay, unit);
  }

  @Override
  public synchronized boolean remove(Runnable task) {
    return super.remove(task);
  }
}
