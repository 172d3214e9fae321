package dev.trimaran.cache.core.commands.hyperloglog;

/**
 * Encodes and decodes the sparse HyperLogLog format, which is a run-length encoding. A <i>run</i>
 * is a sequence of registers with the same value, and is encoded in one or two bytes. If the input
 * ends after the first byte of a two-byte run, the missing byte is read as 0.
 */
final class Runs {

  static final int MAX_SHORT_ZERO_RUN = 64;
  static final int MAX_VALUE_RUN = 4;
  static final int MAX_VALUE = 32;

  private Runs() {}

  static boolean isValue(byte first) {
    return first < 0;
  }

  static boolean isLong(byte first) {
    return (first & 0xC0) == 0x40;
  }

  /** Returns the encoded size in bytes of the run with this first byte. */
  static int bytes(byte first) {
    return isLong(first) ? 2 : 1;
  }

  /**
   * Returns the number of registers in the run at offset {@code at}. Only bytes before {@code end}
   * are read.
   */
  static int length(byte[] array, int at, int end) {
    int first = array[at];
    if (isValue(array[at])) {
      return (first & 3) + 1;
    }
    if (!isLong(array[at])) {
      return (first & 0x3F) + 1;
    }
    return ((first & 0x3F) << 8 | (at + 1 < end ? array[at + 1] & 0xFF : 0)) + 1;
  }

  /** Returns the value of the registers in a run. */
  static int value(byte first) {
    return isValue(first) ? (first >>> 2 & 0x1F) + 1 : 0;
  }

  /** Writes a run of equal values, and returns the offset after it. */
  static int putValue(byte[] array, int at, int value, int length) {
    array[at] = (byte) (0x80 | value - 1 << 2 | length - 1);
    return at + 1;
  }

  /** Writes a run of zeros, and returns the offset after it. */
  static int putZeros(byte[] array, int at, int length) {
    if (length <= MAX_SHORT_ZERO_RUN) {
      array[at] = (byte) (length - 1);
      return at + 1;
    }
    array[at] = (byte) (0x40 | length - 1 >>> 8);
    array[at + 1] = (byte) (length - 1);
    return at + 2;
  }
}
