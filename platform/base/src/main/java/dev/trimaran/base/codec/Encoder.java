package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes a frame into a growable array. {@link Decoder} reads the result. */
public final class Encoder {

  private byte[] bytes;
  private int size;

  /**
   * Creates an empty encoder.
   *
   * @param expectedBytes the estimated frame size, used as the initial capacity
   */
  public Encoder(int expectedBytes) {
    Checks.argument(expectedBytes >= 0, "expectedBytes must not be negative");
    bytes = new byte[Math.max(16, expectedBytes)];
  }

  /** Returns the number of bytes written so far. */
  public int size() {
    return size;
  }

  /** Writes the lowest byte of {@code value}. */
  public Encoder u8(int value) {
    reserve(1);
    bytes[size++] = (byte) value;
    return this;
  }

  /** Writes a big-endian 32-bit integer. */
  public Encoder i32(int value) {
    reserve(Integer.BYTES);
    for (int shift = 24; shift >= 0; shift -= 8) {
      bytes[size++] = (byte) (value >>> shift);
    }
    return this;
  }

  /** Writes a big-endian 64-bit integer. */
  public Encoder i64(long value) {
    return i32((int) (value >>> 32)).i32((int) value);
  }

  /** Writes an unsigned integer in 1 to 10 bytes, seven bits per byte, lowest bits first. */
  public Encoder varint(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
    return this;
  }

  /** Writes a varint length followed by the bytes. {@code data} is not modified. */
  public Encoder bytes(ByteBuffer data) {
    int length = data.remaining();
    varint(length);
    reserve(length);
    data.duplicate().get(bytes, size, length);
    size += length;
    return this;
  }

  /** Writes a length-prefixed UTF-8 string. */
  public Encoder string(String text) {
    return bytes(ByteBuffer.wrap(text.getBytes(UTF_8)));
  }

  /** Returns the encoded frame. The encoder must not be used afterwards. */
  public ByteBuffer toBuffer() {
    return ByteBuffer.wrap(bytes, 0, size).slice();
  }

  private void reserve(int length) {
    if (bytes.length - size < length) {
      int needed = Math.addExact(size, length);
      bytes =
          Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, size * 2L)));
    }
  }
}
