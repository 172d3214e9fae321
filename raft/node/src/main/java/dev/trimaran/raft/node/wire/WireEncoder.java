package dev.trimaran.raft.node.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A growable buffer for big-endian numbers and byte arrays. */
final class WireEncoder {

  private byte[] bytes;
  private ByteBuffer buffer;

  WireEncoder(int capacity) {
    bytes = new byte[capacity];
    buffer = ByteBuffer.wrap(bytes);
  }

  WireEncoder u8(int value) {
    ensureCapacity(1);
    buffer.put((byte) value);
    return this;
  }

  WireEncoder flag(boolean value) {
    return u8(value ? 1 : 0);
  }

  WireEncoder u16(int value) {
    ensureCapacity(Short.BYTES);
    buffer.putShort((short) value);
    return this;
  }

  WireEncoder i32(int value) {
    ensureCapacity(Integer.BYTES);
    buffer.putInt(value);
    return this;
  }

  WireEncoder i64(long value) {
    ensureCapacity(Long.BYTES);
    buffer.putLong(value);
    return this;
  }

  /** Writes a length-prefixed byte array. */
  WireEncoder bytes(byte[] value) {
    ensureCapacity(Integer.BYTES + value.length);
    buffer.putInt(value.length).put(value);
    return this;
  }

  int size() {
    return buffer.position();
  }

  void u16At(int position, int value) {
    buffer.putShort(position, (short) value);
  }

  /** Returns the encoded bytes. The encoder must not be used afterwards. */
  ByteBuffer toBuffer() {
    return buffer.flip();
  }

  private void ensureCapacity(int length) {
    if (buffer.remaining() < length) {
      int position = buffer.position();
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, position + length));
      buffer = ByteBuffer.wrap(bytes).position(position);
    }
  }
}
