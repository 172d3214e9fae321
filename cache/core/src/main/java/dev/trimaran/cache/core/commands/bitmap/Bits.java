package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.model.LittleEndian;

/**
 * Counts and finds bits in a byte array, 64 bits at a time. Bit 0 is the most significant bit of
 * the first byte.
 */
final class Bits {

  private Bits() {}

  /** Counts the set bits from {@code from} to {@code to}, inclusive. */
  static long count(byte[] array, int offset, long from, long to) {
    int first = offset + (int) (from >>> 3);
    int last = offset + (int) (to >>> 3);
    int head = 0xFF >>> (from & 7);
    int tail = 0xFF << (7 - (to & 7)) & 0xFF;
    if (first == last) {
      return Integer.bitCount(array[first] & head & tail);
    }
    long count = Integer.bitCount(array[first] & head) + Integer.bitCount(array[last] & tail);
    int at = first + 1;
    for (; last - at >= Long.BYTES; at += Long.BYTES) {
      count += Long.bitCount(LittleEndian.getLong(array, at));
    }
    for (; at < last; at++) {
      count += Integer.bitCount(array[at] & 0xFF);
    }
    return count;
  }

  /**
   * Returns the position of the first 1 bit if {@code set} is true, or of the first 0 bit if it is
   * false. Only positions {@code from} to {@code to}, inclusive, are searched. Returns -1 if there
   * is no such bit.
   */
  static long find(byte[] array, int offset, long from, long to, boolean set) {
    int flipMask = set ? 0 : 0xFF;
    int first = (int) (from >>> 3);
    int last = (int) (to >>> 3);
    long skipWord = set ? 0 : -1;
    for (int at = first; at <= last; ) {
      if (at > first
          && last - at > Long.BYTES
          && LittleEndian.getLong(array, offset + at) == skipWord) {
        at += Long.BYTES;
        continue;
      }
      int matches = (array[offset + at] ^ flipMask) & 0xFF;
      if (at == first) {
        matches &= 0xFF >>> (from & 7);
      }
      if (matches != 0) {
        long found = ((long) at << 3) + Integer.numberOfLeadingZeros(matches) - 24;
        return found <= to ? found : -1;
      }
      at++;
    }
    return -1;
  }

  /**
   * Reads {@code width} bits starting at {@code from} as an unsigned number. Bits past the end of
   * the string are 0.
   */
  static long read(byte[] array, int offset, int length, long from, int width) {
    long value = 0;
    long at = from;
    for (int remaining = width; remaining > 0; ) {
      int bitInByte = (int) (at & 7);
      int bitCount = Math.min(remaining, 8 - bitInByte);
      long index = at >>> 3;
      int octet = index < length ? array[offset + (int) index] & 0xFF : 0;
      value = value << bitCount | octet >>> (8 - bitInByte - bitCount) & (1 << bitCount) - 1;
      at += bitCount;
      remaining -= bitCount;
    }
    return value;
  }

  /**
   * Writes {@code width} bits starting at {@code from}. All of the bits must be within the array.
   */
  static void write(byte[] array, int offset, long from, int width, long value) {
    long at = from;
    for (int remaining = width; remaining > 0; ) {
      int bitInByte = (int) (at & 7);
      int bitCount = Math.min(remaining, 8 - bitInByte);
      int shift = 8 - bitInByte - bitCount;
      int mask = (1 << bitCount) - 1 << shift;
      int index = offset + (int) (at >>> 3);
      int bits = (int) (value >>> (remaining - bitCount)) << shift & mask;
      array[index] = (byte) (array[index] & ~mask | bits);
      at += bitCount;
      remaining -= bitCount;
    }
  }
}
