package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.packed.Bytes;

/** Tracks the memory used by all databases. Invariant: {@code 0 <= bytes <= peak}. */
final class MemoryTracker {

  private long bytes;
  private long peak;
  private long unit;

  /**
   * Sets the granularity, in bytes, to which the JVM rounds up the size of large arrays. 0 means
   * that sizes are not rounded.
   */
  void unit(long bytes) {
    unit = bytes;
  }

  /** Returns the heap size of a byte array with this length, including its header. */
  long arrayBytes(int length) {
    return Bytes.ARRAY_HEADER + Bytes.padded(length, unit);
  }

  long bytes() {
    return bytes;
  }

  /** Returns the highest memory usage so far, in bytes. */
  long peak() {
    return peak;
  }

  void add(long delta) {
    bytes += delta;
    peak = Math.max(peak, bytes);
    Checks.that(bytes >= 0, "more bytes were freed than were allocated", bytes, delta);
  }
}
