package dev.trimaran.raft.node.wire;

import dev.trimaran.base.NodeId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the format of {@link WireEncoder}, and checks every length and value. */
final class WireDecoder {

  private final ByteBuffer buffer;

  WireDecoder(ByteBuffer buffer) {
    this.buffer = buffer;
  }

  int u8() throws MalformedFrameException {
    requireBytes(1);
    return Byte.toUnsignedInt(buffer.get());
  }

  boolean flag() throws MalformedFrameException {
    int value = u8();
    if (value > 1) {
      throw new MalformedFrameException("invalid flag value " + value);
    }
    return value == 1;
  }

  int u16() throws MalformedFrameException {
    requireBytes(Short.BYTES);
    return Short.toUnsignedInt(buffer.getShort());
  }

  long i64() throws MalformedFrameException {
    requireBytes(Long.BYTES);
    return buffer.getLong();
  }

  /**
   * Reads an element count, and checks that the frame has at least {@code bytesEach} bytes left per
   * element.
   */
  int count(int bytesEach) throws MalformedFrameException {
    requireBytes(Integer.BYTES);
    int count = buffer.getInt();
    if (count < 0 || (long) count * bytesEach > buffer.remaining()) {
      throw new MalformedFrameException("the frame is too short for " + count + " elements");
    }
    return count;
  }

  /** Reads length-prefixed bytes as a view of the frame. */
  ByteBuffer slice() throws MalformedFrameException {
    int length = count(1);
    ByteBuffer part = buffer.slice(buffer.position(), length);
    buffer.position(buffer.position() + length);
    return part;
  }

  byte[] bytes() throws MalformedFrameException {
    byte[] value = new byte[count(1)];
    buffer.get(value);
    return value;
  }

  NodeId node() throws MalformedFrameException {
    NodeId node = nodeOrNull();
    if (node == null) {
      throw new MalformedFrameException("a node ID is zero");
    }
    return node;
  }

  @Nullable NodeId nodeOrNull() throws MalformedFrameException {
    long id = i64();
    return id == 0 ? null : new NodeId(id);
  }

  boolean hasRemaining() {
    return buffer.hasRemaining();
  }

  private void requireBytes(int length) throws MalformedFrameException {
    if (buffer.remaining() < length) {
      throw new MalformedFrameException("the frame ends early");
    }
  }
}
