package dev.trimaran.base.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that one holder has taken from a {@link MemoryPool}. This class is thread-safe, and a
 * closed reservation stays empty, so a cancellation may race with the work that it cancels.
 */
public final class Reservation implements AutoCloseable {

  private static final long CLOSED = -1;

  private final MemoryPool pool;

  /** The number of bytes held, or {@link #CLOSED}. */
  private final AtomicLong held = new AtomicLong();

  Reservation(MemoryPool pool) {
    this.pool = pool;
  }

  /** Reserves more bytes. Returns false if they do not fit, or if this reservation is closed. */
  public boolean tryReserve(long bytes) {
    return pool.tryReserve(bytes) && keep(bytes);
  }

  /** Like {@link #tryReserve}, but see {@link MemoryPool#tryReserveEssential}. */
  public boolean tryReserveEssential(long bytes) {
    return pool.tryReserveEssential(bytes) && keep(bytes);
  }

  /** Counts more bytes, even beyond the limit. */
  public void add(long bytes) {
    pool.add(bytes);
    keep(bytes);
  }

  /** Sets the size, even beyond the limit. This is for a holder that measures itself. */
  public void set(long bytes) {
    for (long before = held.get(); before != CLOSED && before != bytes; before = held.get()) {
      if (held.compareAndSet(before, bytes)) {
        pool.add(bytes - before);
        return;
      }
    }
  }

  /** Releases bytes, but no more than are held. */
  public void release(long bytes) {
    for (long before = held.get(); before > 0; before = held.get()) {
      long released = Math.min(before, bytes);
      if (held.compareAndSet(before, before - released)) {
        pool.release(released);
        return;
      }
    }
  }

  public long bytes() {
    return Math.max(0, held.get());
  }

  /** Releases all bytes. Calling this method again has no effect. */
  @Override
  public void close() {
    long before = held.getAndSet(CLOSED);
    if (before > 0) {
      pool.release(before);
    }
  }

  private boolean keep(long bytes) {
    for (long before = held.get(); before != CLOSED; before = held.get()) {
      if (held.compareAndSet(before, before + bytes)) {
        return true;
      }
    }
    pool.release(bytes);
    return false;
  }
}
