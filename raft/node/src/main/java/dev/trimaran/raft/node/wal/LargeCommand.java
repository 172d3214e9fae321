package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A command in the log that is read in blocks. An entry has only one checksum, so the first reader
 * verifies the whole entry, and computes a checksum for each block. Later readers can reuse these.
 * The command does not change while it is open, even if its segment is rewritten.
 */
public final class LargeCommand implements AutoCloseable {

  static final int BLOCK_BYTES = 16 << 10;

  /** The memory of an open command. */
  public static final int HEAP_BYTES = KeptLogReader.BUFFER_BYTES + BLOCK_BYTES;

  /** The open segment of a command. */
  interface OpenFile extends AutoCloseable {

    /** Reports damage to the node, and returns the exception to throw. */
    IOException onDamage(DamagedFileException damage);

    @Override
    void close();
  }

  private final FrameCursor frame;
  private final OpenFile file;
  private final int headerBytes;
  private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);

  /** The number of the verified block in {@link #block}, or -1. */
  private int loaded = -1;

  LargeCommand(FrameCursor frame, OpenFile file, int headerBytes) {
    this.headerBytes = headerBytes;
    this.frame = frame;
    this.file = file;
  }

  public int size() {
    return frame.dataBytes() - headerBytes;
  }

  /** Returns a number that changes when the segment is rewritten. */
  public long version() {
    return frame.salt();
  }

  /**
   * Verifies the entry, and returns the checksums of its blocks, which are valid for this version.
   */
  public int[] verify() throws IOException {
    loaded = -1;
    try {
      return frame.blockChecksums(block);
    } catch (DamagedFileException e) {
      throw file.onDamage(e);
    }
  }

  /**
   * Returns the bytes from an offset to the end of its block. They are valid until the next call.
   */
  public ByteBuffer from(int offset, int[] checksums) throws IOException {
    int at = headerBytes + offset;
    int number = at / BLOCK_BYTES;
    if (number != loaded) {
      loaded = -1;
      try {
        frame.readVerified(number, block, checksums[number]);
      } catch (DamagedFileException e) {
        throw file.onDamage(e);
      }
      loaded = number;
    }
    return block.position(at % BLOCK_BYTES);
  }

  @Override
  public void close() {
    file.close();
  }
}
