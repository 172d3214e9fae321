package dev.trimaran.cache.core.commands.hyperloglog;

/**
 * Accesses the packed 6-bit registers of a dense HyperLogLog, stored least significant bit first.
 */
final class Registers {

  /** The number of registers in a HyperLogLog. */
  static final int COUNT = 1 << 14;

  static final int BITS = 6;
  static final int BYTES = COUNT * BITS / Byte.SIZE;
  private static final int MASK = (1 << BITS) - 1;

  private Registers() {}

  /** Returns the index of the register for an element's hash. */
  static int index(long hash) {
    return (int) hash & COUNT - 1;
  }

  /**
   * Returns the register value for a hash. The value is the position of the lowest 1 bit among the
   * bits that are not used for the register index.
   */
  static int rank(long hash) {
    return Long.numberOfTrailingZeros(hash >>> 14 | 1L << 50) + 1;
  }

  static int get(byte[] array, int offset, int index) {
    int bit = index * BITS;
    int at = offset + (bit >>> 3);
    int shift = bit & 7;
    int low = (array[at] & 0xFF) >>> shift;
    return (shift <= 2 ? low : low | (array[at + 1] & 0xFF) << (Byte.SIZE - shift)) & MASK;
  }

  static void set(byte[] array, int offset, int index, int value) {
    int bit = index * BITS;
    int at = offset + (bit >>> 3);
    int shift = bit & 7;
    array[at] = (byte) (array[at] & ~(MASK << shift) | value << shift);
    if (shift > 2) {
      int rest = Byte.SIZE - shift;
      array[at + 1] = (byte) (array[at + 1] & ~(MASK >>> rest) | value >>> rest);
    }
  }
}
