package dev.trimaran.base.codec;

import java.nio.ByteBuffer;

/**
 * Unsigned integers of 1 to 10 bytes, as in Protocol Buffers. Each byte has seven bits of the
 * value, lowest bits first, and its high bit is set if another byte follows.
 */
public final class Varints {

  private Varints() {}

  /** Returns the number of bytes that {@link #write} needs for a value. */
  public static int size(long value) {
    // The branches are quicker than the formula for the lengths of keys and values.
    if (value >>> 7 == 0) {
      return 1;
    }
    return value >>> 14 == 0 ? 2 : (Long.SIZE + 6 - Long.numberOfLeadingZeros(value)) / 7;
  }

  /** Writes a value at an offset, and returns the offset after it. */
  public static int write(byte[] array, int offset, long value) {
    int at = offset;
    long rest = value;
    while (rest >>> 7 != 0) {
      array[at++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[at] = (byte) rest;
    return at + 1;
  }

  /**
   * Reads a value that {@link #write} has written, and that therefore takes {@link #size} bytes.
   */
  public static long read(byte[] array, int offset) {
    long value = array[offset];
    if (value >= 0) {
      return value;
    }
    value &= 0x7f;
    for (int at = offset + 1, shift = 7; ; at++, shift += 7) {
      byte next = array[at];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /** Like {@link #read(byte[], int)}, for a value that was written from a non-negative int. */
  public static int readInt(byte[] array, int offset) {
    return (int) read(array, offset);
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
}
