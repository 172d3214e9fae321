package dev.trimaran.client.lock;

import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** The reentrant view of a lock. Each thread queues with its own key. */
final class ThreadLock implements Lock {
  record Owner(String name, Thread thread) {}

  /** An acquisition that its owner has locked {@code count >= 1} times. */
  record Hold(LockHandle handle, long count) {}

  private final LockQueue queue;
  private final Map<Owner, Hold> holds;

  ThreadLock(LockQueue queue, Map<Owner, Hold> holds) {
    this.queue = queue;
    this.holds = holds;
  }

  @Override
  public void lock() {
    enterUninterruptibly(LockQueue.FOREVER);
  }

  @Override
  public void lockInterruptibly() throws InterruptedException {
    enter(LockQueue.FOREVER);
  }

  @Override
  public boolean tryLock() {
    return enterUninterruptibly(0);
  }

  @Override
  public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
    return enter(Math.max(0, unit.toNanos(time)));
  }

  private boolean enterUninterruptibly(long waitNanos) {
    boolean wasInterrupted = false;
    try {
      while (true) {
        try {
          return enter(waitNanos);
        } catch (InterruptedException e) {
          wasInterrupted = true;
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean enter(long waitNanos) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    var owner = new Owner(queue.name, Thread.currentThread());
    Hold hold = holds.get(owner);
    if (hold != null) {
      if (!hold.handle.isHeld()) {
        throw lost();
      }
      holds.put(owner, new Hold(hold.handle, hold.count + 1));
      return true;
    }
    try {
      Optional<LockHandle> handle = queue.acquire(waitNanos);
      handle.ifPresent(acquired -> holds.put(owner, new Hold(acquired, 1)));
      return handle.isPresent();
    } catch (TrimaranException e) {
      if (e.is(Rejected.Reason.INTERRUPTED) && Thread.interrupted()) {
        throw new InterruptedException(
            "interrupted while waiting for the lock '" + queue.name + "'");
      }
      throw e;
    }
  }

  @Override
  public void unlock() {
    var owner = new Owner(queue.name, Thread.currentThread());
    Hold hold = holds.remove(owner);
    if (hold == null) {
      throw new IllegalMonitorStateException(
          "this thread does not hold the lock '" + queue.name + "'");
    }
    boolean wasHeld = hold.handle.isHeld();
    if (hold.count > 1) {
      holds.put(owner, new Hold(hold.handle, hold.count - 1));
    } else {
      hold.handle.close();
    }
    if (!wasHeld) {
      throw lost();
    }
  }

  private TrimaranException lost() {
    return new Rejected(
        Rejected.Reason.LOCK_LOST,
        "LOCK_LOST",
        "the lock '" + queue.name + "' was lost, so another holder may have run at the same time",
        "check the protected data; to prevent such writes, use acquire() and its fencing token");
  }

  @Override
  public Condition newCondition() {
    throw new UnsupportedOperationException("a distributed lock has no conditions");
  }
}
