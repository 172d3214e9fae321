package dev.trimaran.events.node.model;

import java.util.function.LongPredicate;

/**
 * Counts the heap that a read allocates. Only the lowest layer of a read knows the size of a log
 * entry, and only its caller can wait for memory without holding any. The caller therefore binds a
 * meter to its thread, and repeats the read after an {@link Exhausted}.
 *
 * <p>The static methods do nothing on a thread without a meter.
 */
public final class ReadMeter {

  private static final int CHUNK_BYTES = 32 << 10;
  private static final ScopedValue<ReadMeter> BOUND = ScopedValue.newInstance();

  private final LongPredicate grow;

  /** Invariant: {@code usedBytes <= grantedBytes}. */
  private long usedBytes;

  private long grantedBytes;

  /** Abandons a read that needs more memory than is free. */
  public static final class Exhausted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long bytes;

    Exhausted(long bytes) {
      super("a read needs " + bytes + " bytes of memory", null, false, false);
      this.bytes = bytes;
    }

    /** Returns what the whole read needs to get past the allocation that failed. */
    public long bytes() {
      return bytes;
    }
  }

  private ReadMeter(long grantedBytes, LongPredicate grow) {
    this.grantedBytes = grantedBytes;
    this.grow = grow;
  }

  /**
   * Returns a scope with a new meter, in which the caller runs the read.
   *
   * @param grantedBytes what the read may use without calling {@code grow}
   * @param grow tries to reserve more bytes, which the caller releases after the read
   */
  public static ScopedValue.Carrier scope(long grantedBytes, LongPredicate grow) {
    return ScopedValue.where(BOUND, new ReadMeter(grantedBytes, grow));
  }

  /**
   * Counts bytes before they are allocated. Never blocks.
   *
   * @throws Exhausted if they do not fit
   */
  public static void reserve(long bytes) {
    if (!BOUND.isBound()) {
      return;
    }
    ReadMeter meter = BOUND.get();
    long needed = meter.usedBytes + bytes;
    if (needed > meter.grantedBytes) {
      long more = Math.max(CHUNK_BYTES, needed - meter.grantedBytes);
      if (!meter.grow.test(more)) {
        throw new Exhausted(meter.grantedBytes + more);
      }
      meter.grantedBytes += more;
    }
    meter.usedBytes = needed;
  }

  /** Lets the same read use bytes again that it no longer references. */
  public static void release(long bytes) {
    if (BOUND.isBound()) {
      ReadMeter meter = BOUND.get();
      meter.usedBytes = Math.max(0, meter.usedBytes - bytes);
    }
  }

  /** Returns the bytes that are reserved and not released. */
  public static long usedBytes() {
    return BOUND.isBound() ? BOUND.get().usedBytes : 0;
  }
}
