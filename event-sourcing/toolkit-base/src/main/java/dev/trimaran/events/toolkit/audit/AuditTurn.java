package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.EventLogException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread audit while the others wait for its result. A lock could deadlock, because the
 * waiting threads may hold all connections of a pool. A waiting thread therefore takes the turn
 * from an owner that makes no progress. Correctness does not depend on the turn.
 */
final class AuditTurn {
  private final Lock lock = new ReentrantLock(true);
  private final Condition released = lock.newCondition();
  private @Nullable Thread owner;
  private long renewedNanos;

  /**
   * Takes or renews the turn. Waits until its owner releases it, or has not renewed it for the
   * timeout.
   */
  void take(Duration timeout) {
    lock.lock();
    try {
      while (owner != null && !isOwn()) {
        long remaining = timeout.toNanos() - (System.nanoTime() - renewedNanos);
        if (remaining <= 0) {
          break;
        }
        released.awaitNanos(remaining);
      }
      owner = Thread.currentThread();
      renewedNanos = System.nanoTime();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EventLogException(
          EventLogException.Kind.UNAVAILABLE,
          "interrupted while waiting for the audit of tags; repeat the decision",
          e);
    } finally {
      lock.unlock();
    }
  }

  /** Releases the turn if this thread has it. */
  void release() {
    lock.lock();
    try {
      if (isOwn()) {
        owner = null;
        released.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  private boolean isOwn() {
    return Thread.currentThread().equals(owner);
  }
}
