package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The rules by which the messages of one port get the memory of one pool. Only a large message
 * waits behind others if it fits. This class is thread-safe.
 */
final class MessagePool {

  final MemoryPool pool;
  private final MemoryAccount memory;
  private final Purpose.Kind kind;
  private final Line tiny;
  private final Line small;
  private final Line large;

  /** The sum of the reservations that were small, but not tiny, when they were made. */
  private final AtomicLong smallBytes = new AtomicLong();

  /** The sum of the reservations that were large when they were made. */
  private final AtomicLong largeBytes = new AtomicLong();

  MessagePool(MemoryAccount memory, Purpose purpose) {
    this.memory = memory;
    this.pool = memory.pool(purpose);
    this.kind = purpose.kind();
    this.tiny = new Line(pool);
    this.small = new Line(pool);
    this.large = new Line(pool);
  }

  private static boolean isLarge(long bytes) {
    return bytes > MemoryPool.SMALL_BYTES;
  }

  Reservation newReservation(long bytes) {
    return bytes <= MemoryPool.TINY_BYTES
        ? pool.newReservation()
        : pool.newReservation(isLarge(bytes) ? this::addLarge : smallBytes::addAndGet);
  }

  private void addLarge(long change) {
    largeBytes.addAndGet(change);
    pool.markLarge(change);
  }

  Line line(long bytes) {
    if (bytes <= MemoryPool.TINY_BYTES) {
      return tiny;
    }
    return isLarge(bytes) ? large : small;
  }

  boolean hasWaiters() {
    return !tiny.isEmpty() || !small.isEmpty() || !large.isEmpty();
  }

  boolean mustQueue(long bytes) {
    return isLarge(bytes) && hasWaiters();
  }

  /**
   * The messages of a line together leave as much free as they hold, because their services need
   * memory to execute them. A single message may take more, and so may one whose wait is over.
   */
  boolean tryGrant(Reservation into, long bytes, boolean isEssential, boolean isLastAttempt) {
    if (!isLarge(bytes) && isEssential) {
      return into.tryReserveEssential(bytes);
    }
    if (bytes <= MemoryPool.TINY_BYTES || isLastAttempt) {
      return into.tryReserve(bytes);
    }
    long others = (isLarge(bytes) ? largeBytes : smallBytes).get();
    if (kind == Purpose.Kind.WORK) {
      others += memory.pool(Purpose.EVENT_CALLS).largeBytes(); // Appends outlast their messages.
    }
    long fewBytes = isLarge(bytes) ? 0 : Part.GUARANTEED.of(memory.plan().workBytes());
    return (others <= fewBytes || pool.availableBytes() >= 2 * bytes + others)
        && pool.fits(bytes)
        && into.tryReserve(bytes);
  }

  /** Returns whether waiting can help: whether the bytes would fit if nothing else were held. */
  boolean mayFit(long bytes) {
    long freeable = memory.usedBytes(kind) + memory.usedBytes(Purpose.Kind.RECLAIMABLE);
    return bytes <= Math.min(memory.limitBytes(kind), pool.availableBytes() + freeable);
  }
}
