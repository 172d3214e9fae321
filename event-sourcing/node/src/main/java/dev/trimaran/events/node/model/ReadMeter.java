package dev.trimaran.events.node.model;

import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts the heap that a read allocates. Only the lowest layer of a read knows the size of a log
 * entry, and only its caller can wait for memory without holding any. The caller therefore binds a
 * meter to its thread, and repeats the read after an {@link Exhausted}.
 *
 * <p>The static methods do nothing on a thread without a meter.
 */
public final class ReadMeter implements AutoCloseable {

  private static final int CHUNK_BYTES = 32 << 10;
  private static final ThreadLocal<@Nullable ReadMeter> BOUND = new ThreadLocal<>();

  private final @Nullable ReadMeter outer = BOUND.get();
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
   * Binds a meter to this thread until it is closed.
   *
   * @param grantedBytes what the read may use without calling {@code grow}
   * @param grow tries to reserve more bytes, which the caller releases after the read
   */
  public static ReadMeter bind(long grantedBytes, LongPredicate grow) {
    var meter = new ReadMeter(grantedBytes, grow);
    BOUND.set(meter);
    return meter;
  }

  /**
   * Counts bytes before they are allocated. Never blocks.
   *
   * @throws Exhausted if they do not fit
   */
  public static void reserve(long bytes) {
    ReadMeter meter = BOUND.get();
    if (meter == null) {
      return;
    }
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
    ReadMeter meter = BOUND.get();
    if (meter != null) {
      meter.usedBytes = Math.max(0, meter.usedBytes - bytes);
    }
  }

  /** Returns the bytes that are reserved and not released. */
  public static long usedBytes() {
    ReadMeter meter = BOUND.get();
    return meter == null ? 0 : meter.usedBytes;
  }

  @Override
  public void close() {
    BOUND.set(outer);
  }
}
