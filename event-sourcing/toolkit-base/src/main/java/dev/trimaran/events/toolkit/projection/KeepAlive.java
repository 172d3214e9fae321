package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Keeps PostgreSQL from ending a transaction in which the application's code is merely slow. The
 * idle timeout still ends the transaction of an instance that is paused or has lost its lease.
 */
final class KeepAlive implements AutoCloseable {
  private final Connection db;
  private final long intervalMs;
  private final BooleanSupplier isOwner;

  /** Held during a ping, so that none reaches the connection after it has returned to its pool. */
  private final Lock lock = new ReentrantLock();

  private CompletableFuture<Boolean> timer = new CompletableFuture<>();
  private boolean isClosed;

  KeepAlive(Connection db, Duration lease, BooleanSupplier isOwner) {
    this.db = db;
    this.intervalMs = Math.max(1, lease.toMillis() / 4);
    this.isOwner = isOwner;
  }

  void schedule() {
    timer = new CompletableFuture<>();
    timer.thenAccept(isDue -> {
      if (isDue) {
        Thread.ofPlatform().daemon().name("projection-keep-alive").start(this::ping);
      }
    });
    timer.completeOnTimeout(true, intervalMs, TimeUnit.MILLISECONDS);
  }

  private void ping() {
    lock.lock();
    try {
      if (!isClosed && (!isOwner.getAsBoolean() || db.isValid(0))) {
        schedule();
      }
    } catch (SQLException e) {
      // The transaction's next statement reports the failure.
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      isClosed = true;
      timer.complete(false);
    } finally {
      lock.unlock();
    }
  }
}
