package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.model.LittleEndian;

/**
 * The checksum of a {@code DUMP} payload: CRC-64/Jones, with the polynomial {@code
 * ad93d23594c935a9}, reflected bit order, and an initial value of 0.
 */
public final class Crc64 {

  private static final long REFLECTED_POLYNOMIAL = 0x95AC9329AC4BC9B5L;

  /** Entry {@code 256 * n + b} is the checksum of the byte {@code b} followed by n zeros. */
  private static final long[] TABLE = table();

  private Crc64() {}

  private static long[] table() {
    long[] table = new long[256 * Long.BYTES];
    for (int i = 0; i < table.length; i++) {
      long rest = i < 256 ? i : table[i - 256];
      for (int bit = 0; bit < 8; bit++) {
        rest = (rest >>> 1) ^ ((rest & 1) * REFLECTED_POLYNOMIAL);
      }
      table[i] = rest;
    }
    return table;
  }

  static long of(byte[] array, int offset, int length) {
    return update(0, array, offset, length);
  }

  /**
   * Returns the checksum that results from appending the given bytes to data whose checksum is
   * {@code checksum}.
   */
  public static long update(long checksum, byte[] array, int offset, int length) {
    long sum = checksum;
    int i = offset;
    // The eight lookups of a word do not depend on each other (slicing-by-8).
    for (; i <= offset + length - Long.BYTES; i += Long.BYTES) {
      long word = sum ^ LittleEndian.getLong(array, i);
      sum = 0;
      for (int n = 0; n < Long.BYTES; n++) {
        sum ^= TABLE[256 * (Long.BYTES - 1 - n) + ((int) (word >>> 8 * n) & 0xFF)];
      }
    }
    for (; i < offset + length; i++) {
      sum = TABLE[(int) (sum ^ array[i]) & 0xFF] ^ (sum >>> 8);
    }
    return sum;
  }
}
