package dev.trimaran.base.codec;

import java.nio.ByteBuffer;

/**
 * Unsigned integers of 1 to 10 bytes, as in Protocol Buffers. Each byte has seven bits of the
 * value, lowest bits first, and its high bit is set if another byte follows.
 */
public final class Varints {

  /** The size of the largest value. */
  public static final int MAX_BYTES = 10;

  private Varints() {}

  /** Returns the number of bytes that {@link #write} needs for a value. */
  public static int size(long value) {
    return (Long.SIZE + 6 - Long.numberOfLeadingZeros(value | 1)) / 7;
  }

  /** Writes a value at an offset, and returns the offset after it. */
  public static int write(byte[] array, int offset, long value) {
    int at = offset;
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      array[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[at] = (byte) rest;
    return at + 1;
  }

  /** Consumes a value from an untrusted source. The value may have more bytes than it needs. */
  public static long read(ByteBuffer in) throws DecodeException {
    long value = 0;
    for (int shift = 0; in.hasRemaining(); shift += 7) {
      int next = in.get() & 0xff;
      if (shift == 63 && next > 1) {
        throw new DecodeException("varint is longer than 64 bits", in.position());
      }
      value |= (next & 0x7fL) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    throw new DecodeException("the frame is too short to contain a varint", in.position());
  }

  /** Like {@link #size}, for a non-negative int. Its branches suit scans over short lengths. */
  public static int intSize(int value) {
    return value < 1 << 7 ? 1 : value < 1 << 14 ? 2 : value < 1 << 21 ? 3 : value < 1 << 28 ? 4 : 5;
  }

  /**
   * Reads a non-negative int that {@link #write} has written, and that takes {@link #intSize}
   * bytes.
   */
  public static int readInt(byte[] array, int offset) {
    int first = array[offset];
    if (first >= 0) {
      return first;
    }
    int value = first & 0x7f;
    int at = offset;
    for (int shift = 7; ; shift += 7) {
      int next = array[++at];
      value |= (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /** Like {@link #write}, for a non-negative int. */
  public static int writeInt(byte[] array, int offset, int value) {
    int at = offset;
    int rest = value;
    while ((rest & ~0x7f) != 0) {
      array[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[at++] = (byte) rest;
    return at;
  }
}
