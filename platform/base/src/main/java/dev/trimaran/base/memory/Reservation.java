package dev.trimaran.base.memory;

import dev.trimaran.base.Checks;
import java.util.function.LongConsumer;

/**
 * The bytes that one call, connection or data structure has taken from a {@link MemoryPool}. This
 * class is thread-safe, and a closed reservation stays empty, so a cancellation may race with the
 * work that it cancels.
 */
public final class Reservation implements AutoCloseable {

  private final MemoryPool pool;
  private final LongConsumer onChange;

  /** Invariant: {@code 0 <= held}, and {@code held == 0} once this reservation is closed. */
  private volatile long held;

  private boolean isClosed;

  Reservation(MemoryPool pool, LongConsumer onChange) {
    this.pool = pool;
    this.onChange = onChange;
  }

  /** Reserves more bytes. Returns false if they do not fit, or if this reservation is closed. */
  public synchronized boolean tryReserve(long bytes) {
    return !isClosed && pool.tryReserve(bytes) && keep(bytes);
  }

  /** Like {@link #tryReserve}, but see {@link MemoryPool#tryReserveEssential}. */
  public synchronized boolean tryReserveEssential(long bytes) {
    return !isClosed && pool.tryReserveEssential(bytes) && keep(bytes);
  }

  /** Counts more bytes, even beyond the limit. */
  public synchronized void add(long bytes) {
    set(held + bytes);
  }

  /** Releases bytes, which must have been reserved. */
  public synchronized void release(long bytes) {
    set(held - bytes);
  }

  /** Sets the size, even beyond the limit. This is for a holder that measures itself. */
  public void set(long bytes) {
    if (bytes != held) {
      resize(bytes);
    }
  }

  private synchronized void resize(long bytes) {
    long change = bytes - held;
    if (change != 0 && !isClosed) {
      Checks.that(bytes >= 0, "no more is released than was reserved", -change, held);
      keep(change); // A release wakes the waiters, which must see the listener's count.
      pool.add(change);
    }
  }

  public long bytes() {
    return held;
  }

  public synchronized boolean isClosed() {
    return isClosed;
  }

  /** Releases all bytes. Calling this method again has no effect. */
  @Override
  public synchronized void close() {
    set(0);
    isClosed = true;
  }

  private boolean keep(long bytes) {
    held = held + bytes;
    onChange.accept(bytes);
    return true;
  }
}
