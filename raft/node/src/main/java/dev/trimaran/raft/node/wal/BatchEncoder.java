package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Encodes the data for one write to a log segment file, using a reusable buffer. The data is one
 * batch of records. If the batch is the first in its segment, the segment header is encoded before
 * it.
 */
final class BatchEncoder {

  private static final byte[] EMPTY_PAYLOAD = new byte[0];
  private static final int INITIAL_BYTES = 64 << 10;
  private static final int MAX_RETAINED_BYTES = 8 << 20;

  private final CRC32C crc = new CRC32C();
  private byte[] bytes = new byte[INITIAL_BYTES];
  private ByteBuffer buffer = ByteBuffer.wrap(bytes);
  private int batchStart;
  private int count;

  /** The data of the batch's last entry if it is not in the buffer, otherwise empty. */
  private byte[] external = EMPTY_PAYLOAD;

  /** The position in the buffer at which {@link #external} belongs. */
  private int externalAt;

  /** Discards the encoded bytes. */
  void clear() {
    if (bytes.length > MAX_RETAINED_BYTES) {
      bytes = new byte[INITIAL_BYTES];
      buffer = ByteBuffer.wrap(bytes);
    }
    buffer.clear();
    external = EMPTY_PAYLOAD;
    batchStart = 0;
    count = 0;
  }

  void header(SegmentHeader header) {
    header.encode(buffer);
    batchStart = buffer.position();
  }

  void begin(long salt, long sequence, long durable, int previousCrc) {
    batchStart = buffer.position();
    count = 0;
    ensureCapacity(Layout.BATCH_HEADER_BYTES);
    buffer
        .putLong(salt)
        .putLong(sequence)
        .putLong(durable)
        .putInt(0)
        .putInt(0)
        .putInt(previousCrc)
        .putInt(0);
  }

  void hardState(HardState state) {
    long vote = state.vote() == null ? 0 : state.vote().value();
    frame(Layout.HARD_STATE, 0, vote, state.term(), EMPTY_PAYLOAD);
  }

  void entry(Entry entry) {
    frame(Layout.ENTRY, entry.kind().ordinal(), entry.index(), entry.term(), entry.data());
  }

  /** Adds the last entry of a batch without copying its data. See {@link #takeParts}. */
  void externalEntry(Entry entry) {
    frameHeader(Layout.ENTRY, entry.kind().ordinal(), entry.index(), entry.term(), entry.data());
    external = entry.data();
    externalAt = buffer.position();
  }

  void reset(SnapshotMeta meta) {
    frame(Layout.RESET, 0, meta.index(), meta.term(), EMPTY_PAYLOAD);
  }

  void index(long lastIndex, byte[] pairs) {
    frame(Layout.INDEX, 0, lastIndex, 0, pairs);
  }

  /** Returns the size of the current batch so far. */
  int batchBytes() {
    return encodedBytes() - batchStart;
  }

  /** Returns the number of bytes encoded since {@link #clear}. */
  int encodedBytes() {
    return buffer.position() + external.length;
  }

  int capacity() {
    return bytes.length;
  }

  /** Finishes the batch and returns its CRC. */
  int finish() {
    int end = batchStart + Layout.aligned(batchBytes()) - external.length;
    ensureCapacity(end - buffer.position());
    while (buffer.position() < end) {
      buffer.put((byte) 0);
    }
    buffer.putInt(
        batchStart + Layout.BATCH_LENGTH_OFFSET, batchBytes() - Layout.BATCH_HEADER_BYTES);
    buffer.putInt(batchStart + Layout.BATCH_COUNT_OFFSET, count);
    crc.reset();
    crc.update(bytes, batchStart, Layout.BATCH_CRC_OFFSET);
    int frames = batchStart + Layout.BATCH_HEADER_BYTES;
    int split = external.length == 0 ? end : externalAt;
    crc.update(bytes, frames, split - frames);
    crc.update(external);
    crc.update(bytes, split, end - split);
    int value = (int) crc.getValue();
    buffer.putInt(batchStart + Layout.BATCH_CRC_OFFSET, value);
    return value;
  }

  /** Returns a view of the bytes encoded since {@link #clear}. */
  ByteBuffer encoded() {
    return buffer.duplicate().flip();
  }

  /** Returns views of the encoded bytes including any external data, and releases that data. */
  List<ByteBuffer> takeParts() {
    if (external.length == 0) {
      return List.of(encoded());
    }
    ByteBuffer data = ByteBuffer.wrap(external);
    external = EMPTY_PAYLOAD;
    return List.of(encoded().limit(externalAt), data, encoded().position(externalAt));
  }

  static int frameBytes(Entry entry) {
    return Layout.FRAME_HEADER_BYTES + entry.data().length;
  }

  private void frame(byte kind, int entryKind, long index, long term, byte[] payload) {
    ensureCapacity(Layout.FRAME_HEADER_BYTES + payload.length + Layout.ALIGNMENT);
    frameHeader(kind, entryKind, index, term, payload);
    buffer.put(payload);
  }

  private void frameHeader(byte kind, int entryKind, long index, long term, byte[] payload) {
    ensureCapacity(Layout.FRAME_HEADER_BYTES);
    int start = buffer.position();
    buffer
        .put(kind)
        .put((byte) entryKind)
        .putShort((short) 0)
        .putInt(payload.length)
        .putInt(0)
        .putLong(index)
        .putLong(term);
    crc.reset();
    crc.update(bytes, start, Layout.FRAME_CRC_OFFSET);
    crc.update(
        bytes,
        start + Layout.FRAME_INDEX_OFFSET,
        buffer.position() - start - Layout.FRAME_INDEX_OFFSET);
    crc.update(payload);
    buffer.putInt(start + Layout.FRAME_CRC_OFFSET, (int) crc.getValue());
    count++;
  }

  private void ensureCapacity(int length) {
    if (buffer.remaining() < length) {
      int position = buffer.position();
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, position + length));
      buffer = ByteBuffer.wrap(bytes).position(position);
    }
  }
}
