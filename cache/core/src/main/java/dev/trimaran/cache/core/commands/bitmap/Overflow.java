package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.model.Word;

/** The behavior of {@code BITFIELD} when a result does not fit its type. */
enum Overflow {
  /** Wraps around by keeping the low bits. */
  WRAP,
  /** Saturates at the minimum or maximum of the type. */
  SAT,
  /** Leaves the field unchanged and replies with nil. */
  FAIL;

  final Word word = Word.of(name());

  /**
   * Returns 1 if {@code value + increment} exceeds the maximum of the type, -1 if it is below the
   * minimum, and 0 otherwise.
   */
  static int direction(IntegerType type, long value, long increment) {
    if (!type.signed() && value < 0) {
      return 1; // Interpreted as unsigned, a negative value is too large.
    }
    long low = type.minValue();
    long high = type.maxValue();
    if (value > high) {
      return 1;
    }
    if (value < low) {
      return -1;
    }
    boolean isFullWidth = type.width() == Long.SIZE;
    if (increment > 0 && !(isFullWidth && value < 0) && increment > high - value) {
      return 1;
    }
    if (increment < 0 && !(isFullWidth && value >= 0) && increment < low - value) {
      return -1;
    }
    return 0;
  }
}
