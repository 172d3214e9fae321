package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The rules by which the messages of one port get the memory of one pool. A small message that fits
 * does not wait behind others. This class is thread-safe.
 */
final class MessagePool {

  final MemoryPool pool;
  private final MemoryAccount memory;
  private final Purpose.Kind kind;
  private final Line small;
  private final Line large;

  /** The sum of the reservations that were large when they were made. */
  private final AtomicLong largeBytes = new AtomicLong();

  MessagePool(MemoryAccount memory, Purpose purpose) {
    this.memory = memory;
    this.pool = memory.pool(purpose);
    this.kind = purpose.kind();
    this.small = new Line(pool);
    this.large = new Line(pool);
  }

  private static boolean isLarge(long bytes) {
    return bytes > MemoryPool.SMALL_BYTES;
  }

  Reservation newReservation(long bytes) {
    return isLarge(bytes) ? pool.newReservation(this::addLarge) : pool.newReservation();
  }

  private void addLarge(long change) {
    largeBytes.addAndGet(change);
    pool.markLarge(change);
  }

  Line line(long bytes) {
    return isLarge(bytes) ? large : small;
  }

  boolean hasWaiters() {
    return !small.isEmpty() || !large.isEmpty();
  }

  boolean mustQueue(long bytes) {
    return isLarge(bytes) && hasWaiters();
  }

  /**
   * Large messages together leave as much free as they hold, because their services need memory to
   * execute them. A single message may take more, and so may one whose wait is over.
   */
  boolean tryGrant(Reservation into, long bytes, boolean isEssential, boolean isLastAttempt) {
    if (!isLarge(bytes)) {
      return isEssential ? into.tryReserveEssential(bytes) : into.tryReserve(bytes);
    }
    long others = largeBytes.get();
    long spare = others == 0 || isLastAttempt ? 0 : others + bytes;
    return pool.availableBytes() >= bytes + spare && into.tryReserve(bytes);
  }

  /** Returns whether waiting can help: whether the bytes would fit if nothing else were held. */
  boolean mayFit(long bytes) {
    long freeable = memory.usedBytes(kind) + memory.usedBytes(Purpose.Kind.RECLAIMABLE);
    return bytes <= Math.min(memory.limitBytes(kind), pool.availableBytes() + freeable);
  }
}
