package dev.trimaran.raft.node.wire;

import dev.trimaran.base.codec.Encoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Refers to large arrays instead of copying them, so that an entry exists once for all peers. */
final class GatheringEncoder extends Encoder {

  private static final int MIN_SHARED_BYTES = 8 << 10;

  /** An array that belongs before the encoded byte at {@code offset}. */
  private record Shared(int offset, byte[] data) {}

  private final List<Shared> shared = new ArrayList<>();
  private int sharedBytes;

  GatheringEncoder(int expectedBytes) {
    super(expectedBytes);
  }

  /** Returns how many bytes of an array {@link #bytes32} copies. */
  static int copiedBytes(byte[] data) {
    return data.length < MIN_SHARED_BYTES ? data.length : 0;
  }

  @Override
  public Encoder bytes32(byte[] data) {
    if (data.length < MIN_SHARED_BYTES) {
      return super.bytes32(data);
    }
    i32(data.length);
    shared.add(new Shared(size, data));
    sharedBytes += data.length;
    return this;
  }

  int frameBytes() {
    return size + sharedBytes;
  }

  /** Returns the buffers whose concatenation is the frame. */
  ByteBuffer[] parts() {
    var parts = new ByteBuffer[2 * shared.size() + 1];
    int start = 0;
    for (int i = 0; i < shared.size(); i++) {
      Shared next = shared.get(i);
      parts[2 * i] = ByteBuffer.wrap(bytes, start, next.offset - start);
      parts[2 * i + 1] = ByteBuffer.wrap(next.data);
      start = next.offset;
    }
    parts[parts.length - 1] = ByteBuffer.wrap(bytes, start, size - start);
    return parts;
  }
}
