package dev.trimaran.client.queue;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the threads that change one entry take turns, because only one of their concurrent attempts
 * could succeed. Safety does not depend on it, so a slow function is overtaken instead of causing a
 * deadlock.
 */
public final class Turns {
  private static final long MAX_TURN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private record Turn(Thread thread, CountDownLatch ended) {}

  private static final class Line {
    /** Held by the thread whose turn is next. */
    final ReentrantLock head = new ReentrantLock(true);

    volatile @Nullable Turn current;
    volatile long progressNanos = System.nanoTime();
  }

  private final PerKey<Line> lines = new PerKey<>(Line::new);

  public boolean isTaken(Object key) {
    return lines.isInUse(key);
  }

  /**
   * Runs a change in its turn. Waits as long as some earlier change succeeds within each timeout.
   */
  public <R> R take(Object key, Duration timeout, Supplier<R> change) {
    Line line = lines.enter(key);
    var turn = new Turn(Thread.currentThread(), new CountDownLatch(1));
    try {
      Turn outer = line.current;
      if (outer == null || !outer.thread.equals(turn.thread) || outer.ended.getCount() == 0) {
        await(line, turn, timeout);
      }
      R result = change.get();
      line.progressNanos = System.nanoTime();
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TrimaranException.interrupted("interrupted while waiting to change an entry", "");
    } finally {
      turn.ended.countDown();
      lines.leave(key);
    }
  }

  private static void await(Line line, Turn turn, Duration timeout) throws InterruptedException {
    long arrivalNanos = System.nanoTime();
    line.head.lockInterruptibly();
    try {
      Turn previous = line.current;
      if (previous != null) {
        long now = System.nanoTime();
        long remaining = timeout.toNanos() - Math.min(now - arrivalNanos, now - line.progressNanos);
        if (remaining <= 0) {
          throw new Rejected(
              Rejected.Reason.UNAVAILABLE,
              "CONTENTION",
              "this client's earlier changes of the same entry have made no progress for "
                  + timeout.toMillis()
                  + " ms",
              "nothing was changed; check health(), then try again");
        }
        var _ = previous.ended.await(Math.min(remaining, MAX_TURN_NANOS), TimeUnit.NANOSECONDS);
      }
      line.current = turn;
    } finally {
      line.head.unlock();
    }
  }
}
