package dev.trimaran.client.lock;

import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/** A lock whose contenders have no value. */
final class QueuedLock implements FencedLock {
  private final LockQueue queue;
  private final Map<ThreadLock.Owner, ThreadLock.Hold> holds;

  QueuedLock(LockQueue queue, Map<ThreadLock.Owner, ThreadLock.Hold> holds) {
    this.queue = queue;
    this.holds = holds;
  }

  @Override
  public LockHandle acquire(Duration wait) {
    return tryAcquire(wait)
        .orElseThrow(() ->
            TrimaranException.wrongState(
                "LOCK_TIMEOUT",
                "the lock '" + queue.name + "' was not free within " + wait.toMillis() + " ms",
                "wait longer, or list the keys under "
                    + queue.name
                    + "/ to see the holder; a handle is not reentrant"));
  }

  @Override
  public Optional<LockHandle> tryAcquire(Duration wait) {
    if (wait.isNegative()) {
      throw TrimaranException.usage(
          "the wait " + wait + " is negative", "use Duration.ZERO to return immediately");
    }
    return queue.acquire(TimeUnit.NANOSECONDS.convert(wait));
  }

  @Override
  public Lock asLock() {
    return new ThreadLock(queue, holds);
  }

  @Override
  public String toString() {
    return "FencedLock[" + queue.name + "]";
  }
}
