package dev.trimaran.cache.core.commands.hyperloglog;

import dev.trimaran.cache.core.model.LittleEndian;

/**
 * Accesses the packed 6-bit registers of a dense HyperLogLog, stored least significant bit first.
 * Operations on all registers process a <i>group</i> of eight registers, which is six bytes, in one
 * {@code long}.
 */
final class Registers {

  /** The number of registers in a HyperLogLog. */
  static final int COUNT = 1 << 14;

  static final int BITS = 6;
  static final int BYTES = COUNT * BITS / Byte.SIZE;
  private static final int MASK = (1 << BITS) - 1;

  static final int GROUP_BYTES = 6;

  /** The highest bit of each register in a group. */
  static final long HIGH_BITS = 0x8208_2082_0820L;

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

  /**
   * Reads a group. The read starts two bytes early, at worst in the header, so that it ends within
   * the value.
   */
  static long group(byte[] array, int at) {
    return LittleEndian.getLong(array, at - 2) >>> 16;
  }

  /**
   * Raises each register of {@code target} to the value in {@code source}, if that value is higher.
   */
  static void merge(byte[] source, int sourceOffset, byte[] target, int targetOffset) {
    // In ascending order, each read would overlap the previous write and have to wait for it.
    for (int at = BYTES - GROUP_BYTES; at >= 0; at -= GROUP_BYTES) {
      long before = group(target, targetOffset + at);
      long maxima = maxOfEach(group(source, sourceOffset + at), before);
      if (maxima != before) {
        LittleEndian.putInt(target, targetOffset + at, (int) maxima);
        LittleEndian.putInt(target, targetOffset + at + 2, (int) (maxima >>> 16));
      }
    }
  }

  private static long maxOfEach(long one, long other) {
    // The average of one and the complement of other is (63 + one - other) / 2 in each register.
    // Its highest bit is therefore set where one is greater.
    long different = one ^ other;
    long average = (one & ~other) + (~different >>> 1 & ~HIGH_BITS);
    long greater = average & HIGH_BITS;
    long mask = (greater << 1) - (greater >>> (BITS - 1));
    return other ^ (different & mask);
  }
}
