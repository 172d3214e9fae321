package dev.trimaran.events.toolkit.worker.contention;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A fair semaphore whose permits expire. The application's code runs under a permit, so without
 * expiry, a hung call or a cycle with one of the application's locks would stop other keys
 * permanently.
 */
final class Gate {
  private final long validityNanos;

  /** Guards the following fields. */
  private final Lock lock = new ReentrantLock();

  private final SequencedSet<Issued> issued = new LinkedHashSet<>();
  private final Deque<Condition> waiters = new ArrayDeque<>();
  private int permits;

  private final class Issued implements Permit {
    final long expiryNanos = System.nanoTime() + validityNanos;

    @Override
    public void close() {
      change(() -> issued.remove(this));
    }
  }

  Gate(int permits, Duration validity) {
    this.permits = permits;
    this.validityNanos = validity.toNanos();
  }

  /** Waits for a permit. An interrupt ends the wait with {@link Permit#NONE}, and stays set. */
  Permit enter() {
    Condition own = lock.newCondition();
    lock.lock();
    try {
      waiters.add(own);
      while (!own.equals(waiters.peek())) {
        own.await();
      }
      while (issued.size() >= permits) {
        long remainingNanos = issued.getFirst().expiryNanos - System.nanoTime();
        if (remainingNanos > 0) {
          var unused = own.awaitNanos(remainingNanos);
        } else {
          issued.removeFirst();
        }
      }
      var permit = new Issued();
      issued.add(permit);
      return permit;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Permit.NONE;
    } finally {
      change(() -> waiters.remove(own));
      lock.unlock();
    }
  }

  void resize(int count) {
    change(() -> permits = count);
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
      if (!waiters.isEmpty()) {
        waiters.element().signal();
      }
    } finally {
      lock.unlock();
    }
  }
}
