package dev.trimaran.events.node.api;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that calls hold on behalf of slow clients, namely unsent pages and incomplete
 * appends. Without a limit, these could exhaust the heap and crash the process. Above the limit,
 * only small reservations succeed, and above twice the limit, none do. Readers of small events can
 * therefore continue while another reader is stalled on large events.
 */
final class MemoryBudget {

  /** The maximum size of a small reservation, in bytes. */
  static final int LITTLE = 64 << 10;

  private final long most;
  private final AtomicLong held = new AtomicLong();

  MemoryBudget(long most) {
    this.most = most;
  }

  /** Reserves bytes. Returns false and reserves nothing if the budget is exhausted. */
  private boolean take(long bytes) {
    long room = (bytes <= LITTLE ? 2 * most : most) - bytes;
    return held.getAndUpdate(now -> now <= room ? now + bytes : now) <= room;
  }

  /** Creates the reservation of one call. */
  Reservation share() {
    return new Reservation();
  }

  /** The memory that one call has reserved. */
  final class Reservation {

    private final AtomicLong mine = new AtomicLong();

    /** Reserves bytes. Returns false and reserves nothing if the budget is exhausted. */
    boolean take(long bytes) {
      if (!MemoryBudget.this.take(bytes)) {
        return false;
      }
      mine.addAndGet(bytes);
      return true;
    }

    /** Releases the given number of bytes, up to the reserved amount. */
    void giveBack(long bytes) {
      long before = mine.getAndUpdate(now -> Math.max(0, now - bytes));
      held.addAndGet(-Math.min(before, bytes));
    }

    void giveBackAll() {
      held.addAndGet(-mine.getAndSet(0));
    }
  }

  /** Returns the size of the next page in bytes, which is reduced when memory is scarce. */
  int page(int usual) {
    return held.get() > most / 2 ? Math.min(usual, LITTLE) : usual;
  }
}
