package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches of one log segment file sequentially, using large reads. A batch is a
 * checksummed group of records (frames). Every batch starts with the segment's salt, a random
 * number that distinguishes a real batch header from other data.
 */
final class SegmentReader {

  private static final int BUFFER_BYTES = 4 << 20;

  /** A batch with a valid checksum: its header fields and its frames. */
  record Batch(long sequence, long durable, int crc, ByteBuffer frames, long end) {

    /** Returns whether this is the final batch of a full segment. */
    boolean isSeal() {
      return frames.hasRemaining() && frames.get(frames.position()) == Layout.INDEX;
    }
  }

  private final DiskFile file;
  private final int readAheadBytes;
  private final long size;
  private final CRC32C crc = new CRC32C();
  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private long bufferStart;

  SegmentReader(DiskFile file) throws IOException {
    this(file, BUFFER_BYTES);
  }

  /** Creates a reader with a read-ahead of {@code readAheadBytes} bytes. */
  SegmentReader(DiskFile file, int readAheadBytes) throws IOException {
    this.file = file;
    this.readAheadBytes = readAheadBytes;
    this.size = file.size();
  }

  long size() {
    return size;
  }

  /** Returns the first sector, or the whole file if it is shorter than a sector. */
  ByteBuffer sector() throws IOException {
    int length = (int) Math.min(size, Layout.SEGMENT_HEADER_BYTES);
    ByteBuffer view = view(0, length);
    ByteBuffer copy = ByteBuffer.allocate(length);
    return copy.put(view).flip();
  }

  /**
   * Reads the batch at {@code position} without checking its sequence number.
   *
   * @return the batch, or null if there is no valid batch at that position
   */
  @Nullable Batch batch(long position, long salt) throws IOException {
    return batch(position, salt, Integer.MAX_VALUE);
  }

  /** Like {@link #batch}, but reads a large batch in pieces, and returns only its first piece. */
  @Nullable Batch verify(long position, long salt) throws IOException {
    return batch(position, salt, readAheadBytes);
  }

  private @Nullable Batch batch(long position, long salt, int pieceBytes) throws IOException {
    if (position + Layout.BATCH_HEADER_BYTES > size) {
      return null;
    }
    ByteBuffer header = view(position, Layout.BATCH_HEADER_BYTES);
    int start = header.position();
    long length = Integer.toUnsignedLong(header.getInt(start + Layout.BATCH_LENGTH_OFFSET));
    long end = position + Layout.BATCH_HEADER_BYTES + length;
    if (header.getLong(start) != salt || end > size || length % Layout.ALIGNMENT != 0) {
      return null;
    }
    ByteBuffer batchBytes = view(position, (int) Math.min(end - position, pieceBytes));
    start = batchBytes.position();
    int stored = batchBytes.getInt(start + Layout.BATCH_CRC_OFFSET);
    crc.reset();
    crc.update(batchBytes.duplicate().limit(start + Layout.BATCH_CRC_OFFSET));
    crc.update(batchBytes.duplicate().position(start + Layout.BATCH_HEADER_BYTES));
    if (end - position > pieceBytes) {
      for (long at = position + pieceBytes; at < end; at += pieceBytes) {
        crc.update(view(at, (int) Math.min(end - at, pieceBytes)));
      }
      batchBytes = view(position, pieceBytes);
      start = batchBytes.position();
    }
    if ((int) crc.getValue() != stored) {
      return null;
    }
    return new Batch(
        batchBytes.getLong(start + Layout.BATCH_SEQUENCE_OFFSET),
        batchBytes.getLong(start + Layout.BATCH_DURABLE_OFFSET),
        stored,
        batchBytes.duplicate().position(start + Layout.BATCH_HEADER_BYTES),
        end);
  }

  /** Returns the salt with which the first batch starts, or 0 if the file has no batch. */
  long firstSalt() throws IOException {
    return size < Layout.SEGMENT_HEADER_BYTES + Layout.BATCH_HEADER_BYTES
        ? 0
        : view(Layout.SEGMENT_HEADER_BYTES, Long.BYTES).getLong();
  }

  /** Returns whether a batch starts at {@code position}, whether or not its checksum is valid. */
  boolean hasBatchAt(long position, long salt) throws IOException {
    return position + Layout.BATCH_HEADER_BYTES <= size
        && view(position, Layout.BATCH_HEADER_BYTES).getLong() == salt;
  }

  /**
   * Reads the header of the batch at {@code position} and returns the CRC that it records for the
   * preceding batch.
   */
  int previousCrc(long position) throws IOException {
    ByteBuffer header = view(position, Layout.BATCH_HEADER_BYTES);
    return header.getInt(header.position() + Layout.BATCH_PREVIOUS_CRC_OFFSET);
  }

  /**
   * Searches for proof that the batch with the given sequence number was once durable. Each batch
   * header records the sequence number of the last batch that had been synced, so any later valid
   * batch can provide this proof. The search starts at {@code position}.
   *
   * @return the position of the batch that provides the proof, or -1 if there is none
   */
  long findProofOfDurability(long position, long salt, long sequence) throws IOException {
    for (long at = position; at + Layout.BATCH_HEADER_BYTES <= size; ) {
      view(at, Layout.BATCH_HEADER_BYTES);
      int i = (int) (at - bufferStart);
      int end = buffer.limit() - Layout.BATCH_HEADER_BYTES;
      while (i <= end && buffer.getLong(i) != salt) {
        i += Layout.ALIGNMENT;
      }
      at = bufferStart + i;
      Batch batch = i <= end ? batch(at, salt) : null;
      if (batch != null && batch.durable() >= sequence) {
        return at;
      }
      at += i <= end ? Layout.ALIGNMENT : 0;
    }
    return -1;
  }

  private int read(long position) throws IOException {
    try {
      return file.read(position, buffer);
    } catch (IOException e) {
      String description = "it cannot be read: " + e.getMessage();
      throw new DamagedFileException(file.path(), position, description);
    }
  }

  /** Returns a view of {@code length} bytes at {@code position}, reading them if necessary. */
  ByteBuffer view(long position, int length) throws IOException {
    if (position < bufferStart || position + length > bufferStart + buffer.limit()) {
      long wanted = Math.min(Math.max(readAheadBytes, length), size - position);
      if (buffer.capacity() < wanted) {
        buffer = ByteBuffer.allocate((int) wanted);
      }
      buffer.clear().limit((int) Math.min(buffer.capacity(), size - position));
      int read = read(position);
      buffer.flip();
      bufferStart = position;
      if (read < length) {
        throw new IOException("short read of " + file.path() + " at " + position);
      }
    }
    int start = (int) (position - bufferStart);
    return buffer.duplicate().position(start).limit(start + length);
  }
}
