package dev.trimaran.client.api;

import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/**
 * A cluster-wide lock that serves its waiters in order. A client has at most 32 waiters in that
 * order; its further threads join in turn. It is not reentrant: a second acquisition waits for the
 * first, even on the same thread.
 *
 * <p>The {@code wait} of a method limits the wait for other holders. The client's timeout applies
 * to each request in addition. An interrupt causes a {@link TrimaranException} with the code {@code
 * INTERRUPTED}, and leaves the thread's interrupt status set. After any failure, the lock is not
 * held.
 *
 * <p>The locks {@code a} and {@code a/b} are independent, but {@code etcdctl lock a} and jetcd also
 * wait for {@code a/b}.
 *
 * <p>Keys that are nested more deeply under the name of the lock {@code billing}, such as {@code
 * billing/maps/total}, are safe. More than 32 prefixes like {@code billing/maps/} can slow the lock
 * down.
 */
public interface FencedLock {
  /**
   * Waits for the lock.
   *
   * @throws TrimaranException with the code {@code LOCK_TIMEOUT} if the lock is not free in time
   */
  LockHandle acquire(Duration wait);

  /** Waits for the lock, and returns empty if it is not free in time. */
  Optional<LockHandle> tryAcquire(Duration wait);

  /** Acquires the lock if it is free. */
  default Optional<LockHandle> tryAcquire() {
    return tryAcquire(Duration.ZERO);
  }

  /**
   * Returns a reentrant view that is bound to the locking thread, and has no conditions. A client's
   * views of one name share their hold count. After a loss, {@code unlock} and reentry throw a
   * {@link TrimaranException} with the code {@code LOCK_LOST}; such an {@code unlock} still counts.
   */
  Lock asLock();
}
