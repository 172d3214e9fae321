package dev.trimaran.events.node.api;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that calls hold on behalf of slow clients: events that have not been sent yet,
 * and appends that have not been fully received. Without a limit, this data could exhaust the heap
 * and crash the process.
 *
 * <p>A call reserves memory before it buffers data. When usage exceeds the limit, only small
 * reservations succeed. When usage exceeds twice the limit, all reservations fail. Readers of small
 * events can therefore continue while another reader is stalled on large events.
 */
final class MemoryBudget {

  /** The maximum size of a small reservation, in bytes. */
  static final int SMALL_BYTES = 64 << 10;

  private final long max;
  private final AtomicLong held = new AtomicLong();

  MemoryBudget(long max) {
    this.max = max;
  }

  /** Reserves bytes. Returns false and reserves nothing if the budget is exhausted. */
  private boolean tryReserve(long bytes) {
    long threshold = (bytes <= SMALL_BYTES ? 2 * max : max) - bytes;
    return held.getAndUpdate(current -> current <= threshold ? current + bytes : current)
        <= threshold;
  }

  /** Creates an empty reservation, which tracks the memory that one call uses. */
  Reservation newReservation() {
    return new Reservation();
  }

  /** The memory that one call has reserved. */
  final class Reservation {

    private final AtomicLong reserved = new AtomicLong();

    /** Reserves bytes. Returns false and reserves nothing if the budget is exhausted. */
    boolean tryReserve(long bytes) {
      if (!MemoryBudget.this.tryReserve(bytes)) {
        return false;
      }
      reserved.addAndGet(bytes);
      return true;
    }

    /** Releases the given number of bytes, up to the reserved amount. */
    void release(long bytes) {
      long before = reserved.getAndUpdate(current -> Math.max(0, current - bytes));
      held.addAndGet(-Math.min(before, bytes));
    }

    void releaseAll() {
      held.addAndGet(-reserved.getAndSet(0));
    }
  }

  /**
   * Returns how many bytes of events a read should fetch next. The result is less than {@code
   * defaultBytes} only when memory is scarce.
   */
  int pageSize(int defaultBytes) {
    return held.get() > max / 2 ? Math.min(defaultBytes, SMALL_BYTES) : defaultBytes;
  }
}
