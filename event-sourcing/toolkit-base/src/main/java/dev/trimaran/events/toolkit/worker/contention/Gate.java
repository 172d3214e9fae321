package dev.trimaran.events.toolkit.worker.contention;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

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
  private final Deque<Condition> urgent = new ArrayDeque<>();
  private int permits;

  private final class Issued implements Permit {
    final long expiryNanos = System.nanoTime() + validityNanos;

    long remainingNanos() {
      return expiryNanos - System.nanoTime();
    }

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
    return enter(waiters);
  }

  /** Like {@link #enter()}, but passes the threads that wait in that method. */
  Permit enterUrgently() {
    return enter(urgent);
  }

  private @Nullable Condition next() {
    return urgent.isEmpty() ? waiters.peek() : urgent.peek();
  }

  private Permit enter(Deque<Condition> queue) {
    Condition own = lock.newCondition();
    lock.lock();
    try {
      queue.add(own);
      while (!own.equals(next()) || issued.size() >= permits) {
        if (!own.equals(next())) {
          own.await();
        } else if (issued.getFirst().remainingNanos() > 0) {
          var _ = own.awaitNanos(issued.getFirst().remainingNanos());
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
      change(() -> queue.remove(own));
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
      Condition next = next();
      if (next != null) {
        next.signal();
      }
    } finally {
      lock.unlock();
    }
  }
}
