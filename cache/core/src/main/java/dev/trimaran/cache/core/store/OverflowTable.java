package dev.trimaran.cache.core.store;

import dev.trimaran.base.InvariantViolation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The table of a database's overflow values: long strings, long keys and collections, which do not
 * fit in an entry's record. A record refers to its overflow value by an integer ID, which is an
 * index into this table. The table grows in fixed-size chunks.
 */
final class OverflowTable {

  private static final int CHUNK_BITS = 10;
  private static final int CHUNK_SIZE = 1 << CHUNK_BITS;
  private static final long CHUNK_BYTES = 2 * (16 + 4L * CHUNK_SIZE);

  private final MemoryTracker memory;
  private @Nullable OverflowValue[][] chunks = new OverflowValue[4][];
  private int[][] nextFree = new int[4][];
  private int chunkCount;
  private int used;
  private int firstFree = -1;
  private long valueBytes;

  OverflowTable(MemoryTracker memory) {
    this.memory = memory;
  }

  OverflowValue get(int id) {
    OverflowValue overflow = chunks[id >> CHUNK_BITS][id & (CHUNK_SIZE - 1)];
    if (overflow == null) {
      throw new InvariantViolation("a record's overflow ID does not refer to a value");
    }
    return overflow;
  }

  int add(OverflowValue overflow) {
    int id = firstFree;
    if (id >= 0) {
      firstFree = nextFree[id >> CHUNK_BITS][id & (CHUNK_SIZE - 1)];
    } else {
      id = used++;
      if (id >> CHUNK_BITS == chunkCount) {
        addChunk();
      }
    }
    chunks[id >> CHUNK_BITS][id & (CHUNK_SIZE - 1)] = overflow;
    account(overflow);
    return id;
  }

  void remove(int id) {
    OverflowValue overflow = get(id);
    memory.add(-overflow.accountedBytes);
    valueBytes -= overflow.accountedBytes;
    chunks[id >> CHUNK_BITS][id & (CHUNK_SIZE - 1)] = null;
    nextFree[id >> CHUNK_BITS][id & (CHUNK_SIZE - 1)] = firstFree;
    firstFree = id;
  }

  /** Updates the memory accounting after a value has changed. */
  void account(OverflowValue overflow) {
    long weight = overflow.computeBytes(memory);
    memory.add(weight - overflow.accountedBytes);
    valueBytes += weight - overflow.accountedBytes;
    overflow.accountedBytes = weight;
  }

  /** Returns the memory used by the values, in bytes. */
  long heldBytes() {
    return valueBytes;
  }

  /** Returns the memory used by the values and the table, in bytes. */
  long bytes() {
    return valueBytes + chunkCount * CHUNK_BYTES;
  }

  /** Removes all values. */
  void clear() {
    memory.add(-bytes());
    chunks = new OverflowValue[4][];
    nextFree = new int[4][];
    chunkCount = 0;
    used = 0;
    firstFree = -1;
    valueBytes = 0;
  }

  private void addChunk() {
    if (chunkCount == chunks.length) {
      chunks = Arrays.copyOf(chunks, 2 * chunkCount);
      nextFree = Arrays.copyOf(nextFree, 2 * chunkCount);
    }
    chunks[chunkCount] = new OverflowValue[CHUNK_SIZE];
    nextFree[chunkCount] = new int[CHUNK_SIZE];
    chunkCount++;
    memory.add(CHUNK_BYTES);
  }
}
