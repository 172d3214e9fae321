package dev.trimaran.events.node.memory;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;

/** One cache's part of the pool {@code EVENT_CACHES}. The cache's lock guards this object. */
public final class CacheShare implements AutoCloseable {

  /** The unit in which sizes are published, so that most insertions do not write to the account. */
  private static final int STEP_BYTES = 16 << 10;

  /**
   * A cache keeps this much under any pressure, so that a read finds what its previous page loaded.
   */
  private static final int MIN_BYTES = 64 << 10;

  private final MemoryPool pool;
  private final Reservation reservation;
  private final int sixteenths;
  private final long maxBytes;

  public CacheShare(MemoryAccount account, int sixteenths, long maxBytes) {
    this.pool = account.pool(Purpose.EVENT_CACHES);
    this.reservation = pool.newReservation();
    this.sixteenths = sixteenths;
    this.maxBytes = maxBytes;
  }

  /** Returns the size that the cache may have now. */
  public long limitBytes() {
    return Math.min(
        maxBytes, Math.max(MIN_BYTES, pool.allowanceBytes() / 16 * sixteenths - STEP_BYTES));
  }

  public void publish(long bytes) {
    reservation.set(Math.ceilDiv(bytes, STEP_BYTES) * STEP_BYTES);
  }

  @Override
  public void close() {
    reservation.close();
  }
}
