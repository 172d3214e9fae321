package dev.trimaran.cache.core.store.rdb;

/**
 * The checksum of a {@code DUMP} payload: CRC-64/Jones, with the polynomial {@code
 * ad93d23594c935a9}, reflected bit order, and an initial value of 0.
 */
public final class Crc64 {

  private static final long REFLECTED_POLYNOMIAL = 0x95AC9329AC4BC9B5L;
  private static final long[] TABLE = table();

  private Crc64() {}

  private static long[] table() {
    long[] table = new long[256];
    for (int i = 0; i < table.length; i++) {
      long rest = i;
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
    for (int i = offset; i < offset + length; i++) {
      sum = TABLE[(int) (sum ^ array[i]) & 0xFF] ^ (sum >>> 8);
    }
    return sum;
  }
}
