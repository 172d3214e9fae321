package dev.trimaran.events.toolkit.projection;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a projection's stored position for the threads that wait for it. One read runs at a time,
 * on a thread of its own. Any number of callers therefore need one connection, and each can stop
 * waiting while the database or the pool does not answer.
 */
final class SharedPosition {
  private final Supplier<Reached> source;
  private CompletableFuture<Reached> latest = CompletableFuture.completedFuture(Reached.UNKNOWN);

  /** The read that has not begun, and so sees everything that was committed before a call. */
  private @Nullable CompletableFuture<Reached> queued;

  SharedPosition(Supplier<Reached> source) {
    this.source = source;
  }

  /** Returns the position, which is unknown after the timeout. */
  Reached read(long timeoutNanos) throws InterruptedException {
    try {
      return next().get(timeoutNanos, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return Reached.UNKNOWN;
    } catch (ExecutionException e) {
      throw new ProjectionException("cannot read the checkpoint: " + e.getCause(), e.getCause());
    }
  }

  private synchronized CompletableFuture<Reached> next() {
    if (queued == null) {
      latest = latest.handleAsync((_, failure) -> begin(), Thread::startVirtualThread);
      queued = latest;
    }
    return queued;
  }

  private Reached begin() {
    synchronized (this) {
      queued = null;
    }
    return source.get();
  }
}
