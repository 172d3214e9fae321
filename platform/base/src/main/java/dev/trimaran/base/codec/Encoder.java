package dev.trimaran.base.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Encodes a frame into a growable array. {@link Decoder} reads the result. A subclass can add the
 * types of its own protocol.
 */
public class Encoder {

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** The first {@link #size} bytes have been written. */
  protected byte[] bytes;

  protected int size;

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

  /** Writes one byte: 1 for true, 0 for false. */
  public Encoder flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  /** Writes a big-endian 32-bit integer. */
  public Encoder i32(int value) {
    reserve(Integer.BYTES);
    INT.set(bytes, size, value);
    size += Integer.BYTES;
    return this;
  }

  /** Writes a big-endian 64-bit integer. */
  public Encoder i64(long value) {
    reserve(Long.BYTES);
    LONG.set(bytes, size, value);
    size += Long.BYTES;
    return this;
  }

  /** Writes an unsigned integer as a {@linkplain Varints varint}. */
  public Encoder varint(long value) {
    if (bytes.length - size < Varints.MAX_BYTES) {
      reserve(Varints.size(value));
    }
    size = Varints.write(bytes, size, value);
    return this;
  }

  /** Writes a varint length followed by the bytes. {@code data} is not modified. */
  public Encoder bytes(ByteBuffer data) {
    int length = data.remaining();
    varint(length);
    reserve(length);
    data.get(data.position(), bytes, size, length);
    size += length;
    return this;
  }

  /** Writes a 32-bit length followed by the bytes. */
  public Encoder bytes32(byte[] data) {
    return i32(data.length).raw(data, 0, data.length);
  }

  /** Writes bytes without a length prefix. */
  public Encoder raw(byte[] data, int offset, int length) {
    reserve(length);
    System.arraycopy(data, offset, bytes, size, length);
    size += length;
    return this;
  }

  /** Writes a length-prefixed UTF-8 string. */
  public Encoder string(String text) {
    return bytes(ByteBuffer.wrap(text.getBytes(UTF_8)));
  }

  /** Returns the encoded frame. The encoder must not be used afterwards. */
  public ByteBuffer toBuffer() {
    return ByteBuffer.wrap(bytes, 0, size);
  }

  /** Returns a copy of the bytes written so far. */
  public byte[] copy() {
    return Arrays.copyOf(bytes, size);
  }

  private void reserve(int length) {
    if (bytes.length - size < length) {
      int needed = Math.addExact(size, length);
      bytes =
          Arrays.copyOf(bytes, (int) Math.min(Integer.MAX_VALUE - 8, Math.max(needed, size * 2L)));
    }
  }
}
