package dev.trimaran.cache.core.commands.bitmap;

import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/**
 * Counts and finds bits in a byte array, 64 bits at a time. Bit 0 is the most significant bit of
 * the first byte.
 */
final class Bits {

  /**
   * Long ranges are processed in blocks, because a short counted loop is compiled early and well.
   */
  private static final int BLOCK_BYTES = 8 << 10;

  private static final int STEP_BYTES = 4 * Long.BYTES;

  private static final byte[] ZEROS = new byte[BLOCK_BYTES];
  private static final byte[] ONES = new byte[BLOCK_BYTES];

  static {
    Arrays.fill(ONES, (byte) -1);
  }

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
    while (last - at >= STEP_BYTES) {
      int end = at + Math.min(BLOCK_BYTES, (last - at) / STEP_BYTES * STEP_BYTES);
      count += countBlock(array, at, end);
      at = end;
    }
    for (; at < last; at++) {
      count += Integer.bitCount(array[at] & 0xFF);
    }
    return count;
  }

  /** The processor counts the four words of a step in parallel. */
  private static int countBlock(byte[] array, int from, int to) {
    int count = 0;
    for (int at = from; at < to; at += STEP_BYTES) {
      count +=
          (countWord(array, at) + countWord(array, at + 8))
              + (countWord(array, at + 16) + countWord(array, at + 24));
    }
    return count;
  }

  private static int countWord(byte[] array, int at) {
    return Long.bitCount(LittleEndian.getLong(array, at));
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
    for (int at = first; at <= last; ) {
      int matches = (array[offset + at] ^ flipMask) & 0xFF;
      if (at == first) {
        matches &= 0xFF >>> (from & 7);
      }
      if (matches != 0) {
        long found = ((long) at << 3) + Integer.numberOfLeadingZeros(matches) - 24;
        return found <= to ? found : -1;
      }
      at = skip(array, offset + at + 1, offset + last, set ? ZEROS : ONES) - offset;
    }
    return -1;
  }

  /**
   * Advances {@code from} while it is below {@code to} and at a byte that equals those of the run.
   */
  private static int skip(byte[] array, int from, int to, byte[] run) {
    int at = from;
    while (at < to) {
      int length = Math.min(run.length, to - at);
      int mismatch = Arrays.mismatch(array, at, at + length, run, 0, length);
      if (mismatch >= 0) {
        return at + mismatch;
      }
      at += length;
    }
    return at;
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
