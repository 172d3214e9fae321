package dev.trimaran.raft.node.wal;

import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.zip.CRC32C;

/**
 * Iterates over the entries of one log segment file. In a segment, each entry is stored in a
 * checksummed frame, and frames are grouped into batches. The cursor verifies the checksum of each
 * entry that it returns. For an entry that it skips, the cursor checks only that the frame header
 * is plausible.
 */
final class FrameCursor {

  private static final EntryKind[] KINDS = EntryKind.values();
  static final String REMEDY =
      "A node with peers fetches the entry from them and repairs the file, so try again in a"
          + " moment. A node without peers must be restored from a backup";

  private final DiskFile file;
  private final long salt;
  private final ByteBuffer buffer;
  private final int readAheadBytes;
  private final CRC32C crc = new CRC32C();
  private long bufferStart;
  private int bufferLength;
  private long position;
  private long batchEnd;
  private int length;

  /**
   * Creates a cursor.
   *
   * @param salt the random number with which every batch in this segment starts
   * @param buffer a read buffer, which the caller must not touch while the cursor is in use
   * @param readAheadBytes the read-ahead size in bytes
   */
  FrameCursor(DiskFile file, long salt, byte[] buffer, int readAheadBytes) {
    this.file = file;
    this.salt = salt;
    this.buffer = ByteBuffer.wrap(buffer);
    this.readAheadBytes = readAheadBytes;
  }

  /** Positions the cursor just before the entry at {@code start}. */
  void seek(EntryPosition start) {
    position = start.offset();
    batchEnd = start.batchEnd();
    length = 0;
  }

  /**
   * Moves to the next entry, which must have the given index.
   *
   * @throws DamagedFileException if the next entry is unreadable or has a different index
   */
  void next(long index) throws IOException {
    position += length;
    length = 0;
    while (true) {
      if (position + Layout.FRAME_HEADER_BYTES > batchEnd || kind() == 0) {
        nextBatch();
        continue;
      }
      int at = ensureBuffered(Layout.FRAME_HEADER_BYTES);
      int payload = buffer.getInt(at + Layout.FRAME_LENGTH_OFFSET);
      long end = position + Layout.FRAME_HEADER_BYTES + payload;
      byte kind = buffer.get(at);
      if (payload < 0 || end > batchEnd || kind > Layout.INDEX || kind < 0) {
        throw damagedFileError(
            "the frame of entry " + index + " or of an earlier entry is invalid");
      }
      if (kind == Layout.ENTRY) {
        long found = buffer.getLong(at + Layout.FRAME_INDEX_OFFSET);
        if (found != index) {
          throw damagedFileError("found entry " + found + " instead of entry " + index);
        }
        length = (int) (end - position);
        return;
      }
      position = end;
    }
  }

  /** Returns the location of the current entry, which has the given index and block. */
  KnownFrames.Frame frame(EntryBlock block, long index) {
    var start = new EntryPosition(index, (int) position, (int) batchEnd);
    return new KnownFrames.Frame(salt, block.start().offset(), start, length);
  }

  /** Returns the size of the current entry's data. */
  int dataBytes() {
    return length - Layout.FRAME_HEADER_BYTES;
  }

  /**
   * Reads the current entry.
   *
   * @throws DamagedFileException if its checksum does not match
   */
  Entry entry() throws IOException {
    int at = ensureBuffered(Layout.FRAME_HEADER_BYTES);
    int stored = buffer.getInt(at + Layout.FRAME_CRC_OFFSET);
    int kind = buffer.get(at + Layout.FRAME_ENTRY_KIND_OFFSET);
    long index = buffer.getLong(at + Layout.FRAME_INDEX_OFFSET);
    long term = buffer.getLong(at + Layout.FRAME_TERM_OFFSET);
    beginChecksum(at);
    byte[] data = data(at);
    crc.update(data);
    if ((int) crc.getValue() != stored) {
      throw checksumError();
    }
    if (kind < 0 || kind >= KINDS.length) {
      throw damagedFileError("entry " + index + " has the unknown kind " + kind);
    }
    return new Entry(index, term, KINDS[kind], data);
  }

  private void beginChecksum(int at) {
    crc.reset();
    crc.update(buffer.array(), at, Layout.FRAME_CRC_OFFSET);
    crc.update(
        buffer.array(),
        at + Layout.FRAME_INDEX_OFFSET,
        Layout.FRAME_HEADER_BYTES - Layout.FRAME_INDEX_OFFSET);
  }

  long salt() {
    return salt;
  }

  /** Verifies the current entry in blocks of the buffer's size, and returns their checksums. */
  int[] blockChecksums(ByteBuffer block) throws IOException {
    int at = ensureBuffered(Layout.FRAME_HEADER_BYTES);
    beginChecksum(at);
    int[] checksums = new int[Math.ceilDiv(dataBytes(), block.capacity())];
    for (int number = 0; number < checksums.length; number++) {
      checksums[number] = readBlock(number, block);
      crc.update(block.array(), 0, block.limit());
    }
    if ((int) crc.getValue() != buffer.getInt(at + Layout.FRAME_CRC_OFFSET)) {
      throw checksumError();
    }
    return checksums;
  }

  void readVerified(int number, ByteBuffer block, int checksum) throws IOException {
    if (readBlock(number, block) != checksum) {
      throw checksumError();
    }
  }

  private DamagedFileException checksumError() throws IOException {
    long index =
        buffer.getLong(ensureBuffered(Layout.FRAME_HEADER_BYTES) + Layout.FRAME_INDEX_OFFSET);
    return damagedFileError("the checksum of entry " + index + " does not match");
  }

  /** Reads a block of the current entry's data, and returns its checksum. */
  private int readBlock(int number, ByteBuffer block) throws IOException {
    int offset = number * block.capacity();
    block.clear().limit(Math.min(block.capacity(), dataBytes() - offset));
    read(position + Layout.FRAME_HEADER_BYTES + offset, block);
    if (block.hasRemaining()) {
      throw damagedFileError("the file ends within an entry");
    }
    var checksum = new CRC32C();
    checksum.update(block.flip());
    return (int) checksum.getValue();
  }

  private byte[] data(int at) throws IOException {
    byte[] data = new byte[dataBytes()];
    int buffered = Math.min(data.length, bufferLength - at - Layout.FRAME_HEADER_BYTES);
    System.arraycopy(buffer.array(), at + Layout.FRAME_HEADER_BYTES, data, 0, buffered);
    if (buffered < data.length) {
      ByteBuffer rest = ByteBuffer.wrap(data).position(buffered);
      read(position + Layout.FRAME_HEADER_BYTES + buffered, rest);
      if (rest.hasRemaining()) {
        throw damagedFileError("the file ends within an entry");
      }
    }
    return data;
  }

  private byte kind() throws IOException {
    return buffer.get(ensureBuffered(1));
  }

  private void nextBatch() throws IOException {
    position = batchEnd;
    int at = ensureBuffered(Layout.BATCH_HEADER_BYTES);
    int bytes = buffer.getInt(at + Layout.BATCH_LENGTH_OFFSET);
    if (buffer.getLong(at) != salt || bytes <= 0 || bytes % Layout.ALIGNMENT != 0) {
      throw damagedFileError("a batch header is missing or invalid");
    }
    position += Layout.BATCH_HEADER_BYTES;
    batchEnd = position + bytes;
  }

  /**
   * Ensures that the read buffer contains {@code needed} bytes from the current file position, and
   * returns their offset in the buffer.
   */
  private int ensureBuffered(int needed) throws IOException {
    if (position < bufferStart || position + needed > bufferStart + bufferLength) {
      int wanted = Math.min(buffer.capacity(), Math.max(needed, readAheadBytes));
      bufferLength = 0; // in case the read fails
      bufferLength = fill(wanted, needed);
      bufferStart = position;
      if (bufferLength < needed) {
        throw damagedFileError("the file ends too early");
      }
    }
    return (int) (position - bufferStart);
  }

  /**
   * Fills the read buffer with up to {@code wanted} bytes. If that read fails, this method retries
   * with only {@code needed} bytes, because the bad sector may lie beyond them.
   */
  private int fill(int wanted, int needed) throws IOException {
    try {
      return read(position, buffer.clear().limit(wanted));
    } catch (DamagedFileException e) {
      if (wanted == needed) {
        throw e;
      }
      return read(position, buffer.clear().limit(needed));
    } finally {
      buffer.clear();
    }
  }

  /** Reads from the file, and converts a read error into a {@link DamagedFileException}. */
  private int read(long at, ByteBuffer into) throws IOException {
    if (MemoryOnly.isAttempt() && !file.isCached(at, into.remaining())) {
      MemoryOnly.beforeDiskRead();
    }
    try {
      return file.read(at, into);
    } catch (ClosedChannelException | InterruptedIOException e) {
      throw e;
    } catch (IOException e) {
      DamagedFileException damage = damagedFileError("it cannot be read: " + e.getMessage());
      damage.initCause(e);
      throw damage;
    }
  }

  private DamagedFileException damagedFileError(String description) {
    return new DamagedFileException(file.path(), position, description, REMEDY);
  }
}
