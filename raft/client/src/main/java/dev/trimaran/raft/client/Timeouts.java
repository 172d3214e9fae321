package dev.trimaran.raft.client;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Timeouts that rarely expire. Scheduling each with the JDK would wake its timer thread twice for
 * each request, so only the earliest is scheduled. This class is thread-safe.
 */
final class Timeouts {
  private record Timeout(long dueNanos, long number, Runnable action)
      implements Comparable<Timeout> {
    @Override
    public int compareTo(Timeout other) {
      return dueNanos == other.dueNanos
          ? Long.compare(number, other.number)
          : Long.signum(dueNanos - other.dueNanos);
    }
  }

  /** Bounds the time for which the JDK's timer refers to a closed client. */
  private static final long MAX_SLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NavigableSet<Timeout> pending = new TreeSet<>();
  private long count;

  /**
   * While a timeout is pending, a check is scheduled for {@code checkNanos}, and none is due
   * before.
   */
  private boolean isScheduled;

  private long checkNanos;

  /** Runs an action, which must not block, unless the future completes in time. */
  void unlessDone(CompletableFuture<?> future, long nanos, Runnable action) {
    Timeout timeout;
    synchronized (this) {
      timeout =
          new Timeout(System.nanoTime() + Math.min(nanos, Long.MAX_VALUE / 2), count++, action);
      pending.add(timeout);
      schedule(timeout.dueNanos);
    }
    var _ = future.whenComplete((result, failure) -> remove(timeout));
  }

  private synchronized void remove(Timeout timeout) {
    pending.remove(timeout);
  }

  private void schedule(long dueNanos) {
    if (!isScheduled || dueNanos - checkNanos < 0) {
      long now = System.nanoTime();
      long at = now + Math.min(dueNanos - now, MAX_SLEEP_NANOS);
      isScheduled = true;
      checkNanos = at;
      UnaryCall.after(at - now).execute(() -> check(at));
    }
  }

  private void check(long at) {
    List<Runnable> expired = new ArrayList<>();
    synchronized (this) {
      isScheduled &= at != checkNanos;
      while (!pending.isEmpty() && pending.first().dueNanos - System.nanoTime() <= 0) {
        expired.add(pending.removeFirst().action);
      }
      if (!pending.isEmpty()) {
        schedule(pending.first().dueNanos);
      }
    }
    expired.forEach(Runnable::run);
  }
}
