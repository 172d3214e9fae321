package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;

/** Counts the bytes that all databases hold: 0 <= bytes <= peak. */
final class Ledger {

  private long bytes;
  private long peak;
  private long unit;

  /** Sets the unit in which the heap allocates large arrays; 0 where it has none. */
  void unit(long bytes) {
    unit = bytes;
  }

  /** Bytes of heap that an array takes, its header included. */
  long array(int length) {
    long size = 16L + length;
    return unit == 0 || size < unit / 2 ? size : (size + unit - 1) / unit * unit;
  }

  long bytes() {
    return bytes;
  }

  /** The most bytes that were held at any time. */
  long peak() {
    return peak;
  }

  void add(long delta) {
    bytes += delta;
    peak = Math.max(peak, bytes);
    Checks.that(bytes >= 0, "no more bytes are freed than were allocated", bytes, delta);
  }
}
