package dev.trimaran.events.core.table;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.index.Hashes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes sorted rows as a run: a B-tree that is written from its leaves to its root, with one
 * block for each level in memory.
 *
 * <pre>
 *   file    = block ...
 *   block   = row ..., row offset u16 ..., row count u16, run ID u64, block offset u64, checksum u64
 *   row     = hash u128, number varint, value
 *   pointer = block offset u64, block size u32, Bloom filter
 * </pre>
 *
 * <p>A row above the leaves has the last key of a block, and a pointer to that block as its value.
 * Only a pointer to a leaf has a filter, which holds the names in that leaf.
 */
public final class RunWriter {

  /** The size of a pointer without its filter. */
  static final int POINTER_BYTES = 12;

  private final long id;
  private final int blockBytes;

  /** The unfinished block of each level, starting with the leaves. */
  private final List<OpenBlock> levels = new ArrayList<>();

  private Encoder output = new Encoder(0);
  private long fileBytes;
  private long maxNumber;

  private record OpenBlock(Encoder rows, Encoder offsets, List<RowKey> keys) {}

  public RunWriter(long id, int blockBytes) {
    Checks.argument(blockBytes <= Character.MAX_VALUE, "row offsets must fit in 16 bits");
    this.id = id;
    this.blockBytes = blockBytes;
  }

  /** Adds a row, whose key must be greater than all earlier keys. */
  public void add(Row row) {
    maxNumber = Math.max(maxNumber, row.key().number());
    add(0, row.key(), row.value());
  }

  private void add(int level, RowKey key, byte[] value) {
    if (level == levels.size()) {
      levels.add(newBlock());
    }
    OpenBlock block = levels.get(level);
    Checks.that(
        block.keys.isEmpty() || block.keys.getLast().compareTo(key) < 0, "keys must ascend");
    block.keys.add(key);
    block.offsets.u8(block.rows.size() >>> 8).u8(block.rows.size());
    block.rows.i64(key.high()).i64(key.low()).varint(key.number()).raw(value, 0, value.length);
    // With one pointer in each block, the levels would never end.
    if (block.rows.size() >= blockBytes && (level == 0 || block.keys.size() > 1)) {
      close(level);
    }
  }

  private OpenBlock newBlock() {
    return new OpenBlock(
        new Encoder(blockBytes + blockBytes / 4), new Encoder(256), new ArrayList<>());
  }

  private void close(int level) {
    OpenBlock block = levels.set(level, newBlock());
    List<RowKey> filtered = level == 0 ? block.keys : List.of();
    var pointer = ByteBuffer.allocate(POINTER_BYTES + BloomFilter.bytesFor(filtered.size()));
    pointer.putLong(fileBytes);
    pointer.putInt(write(block));
    var filter = new BloomFilter(pointer.slice());
    filtered.forEach(key -> filter.add(key.low()));
    add(level + 1, block.keys.getLast(), pointer.array());
  }

  /** Writes a block to the output, and returns its size. */
  private int write(OpenBlock block) {
    byte[] offsets = block.offsets.u8(block.keys.size() >>> 8).u8(block.keys.size()).copy();
    ByteBuffer content =
        block.rows.raw(offsets, 0, offsets.length).i64(id).i64(fileBytes).toBuffer();
    output.raw(content.array(), 0, content.limit()).i64(Hashes.checksum(content));
    int bytes = content.limit() + Long.BYTES;
    fileBytes += bytes;
    return bytes;
  }

  /** Returns the number of bytes that {@link #takeOutput} would return. */
  public int outputBytes() {
    return output.size();
  }

  /** Removes and returns the next part of the file. */
  public ByteBuffer takeOutput() {
    ByteBuffer taken = output.toBuffer();
    output = new Encoder(0);
    return taken;
  }

  /** Adds the last blocks to the output. The run must have at least one row. */
  public Run finish() {
    for (int level = 0; level == 0 || level < levels.size() - 1; level++) {
      if (!levels.get(level).keys.isEmpty()) {
        close(level);
      }
    }
    int rootBytes = write(levels.getLast());
    return new Run(id, fileBytes, rootBytes, levels.size() - 1, maxNumber);
  }
}
