package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.store.packed.Bytes;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A table of rows sorted by stream ID. A row consists of an ID (a timestamp and a sequence number)
 * and a fixed number of {@code long} values. Consecutive rows are packed into blocks, each of which
 * is one {@code long} array, and the blocks are kept in a tree. This layout avoids allocating an
 * object for each row.
 */
final class IdTable {

  /** The number of array elements that the ID occupies at the start of a row. */
  static final int ID_LONGS = 2;

  private static final int BLOCK_ROWS = 64;
  private static final int SHALLOW_BYTES = 80;
  private static final int BLOCK_BYTES = 24 + Bytes.ARRAY_HEADER + Footprint.TREE_NODE_BYTES;

  /**
   * The blocks of rows. The map key of a block is a lower bound for its IDs: it is at most the
   * block's first ID, and greater than the last ID of the previous block.
   */
  private final TreeMap<StreamId, RowBlock> blocks = new TreeMap<>();

  private final Footprint footprint;
  private final int width;
  private int size;

  IdTable(int values, Footprint footprint) {
    this.footprint = footprint;
    width = ID_LONGS + values;
    footprint.add(SHALLOW_BYTES);
  }

  /** Receives rows. It must not modify the table. */
  @FunctionalInterface
  interface RowVisitor {
    /** Visits the row that starts at {@code at}. Returns whether to continue. */
    boolean visit(long[] rows, int at);
  }

  static StreamId id(long[] rows, int at) {
    return new StreamId(rows[at], rows[at + 1]);
  }

  int size() {
    return size;
  }

  /** Returns the highest ID. The table must not be empty. */
  StreamId lastId() {
    RowBlock block = blocks.lastEntry().getValue();
    return id(block.rows, (block.count - 1) * width);
  }

  /** Returns a copy of the row with the given ID, or null. */
  long @Nullable [] get(StreamId id) {
    Map.Entry<StreamId, RowBlock> floor = blocks.floorEntry(id);
    int row = floor == null ? -1 : search(floor.getValue(), id);
    return floor == null || row < 0
        ? null
        : Arrays.copyOfRange(floor.getValue().rows, row * width, (row + 1) * width);
  }

  /** Visits the rows at or after an ID. */
  void walk(StreamId from, RowVisitor visitor) {
    StreamId floor = blocks.floorKey(from);
    for (RowBlock block : blocks.tailMap(floor == null ? from : floor, true).values()) {
      int found = search(block, from);
      for (int row = found < 0 ? ~found : found; row < block.count; row++) {
        if (!visitor.visit(block.rows, row * width)) {
          return;
        }
      }
    }
  }

  /** Adds a row, or replaces the values of an existing row. */
  void put(StreamId id, long... values) {
    RowBlock block = blockFor(id);
    int row = search(block, id);
    if (row < 0) {
      row = ~row;
      if (block.count == BLOCK_ROWS) {
        split(block, row, id);
        put(id, values);
        return;
      }
      if (block.count * width == block.rows.length) {
        resize(block, Math.clamp(2L * block.count, 1, BLOCK_ROWS));
      }
      int at = row * width;
      System.arraycopy(block.rows, at, block.rows, at + width, block.count * width - at);
      block.rows[at] = id.ms();
      block.rows[at + 1] = id.sequence();
      block.count++;
      size++;
    }
    System.arraycopy(values, 0, block.rows, row * width + ID_LONGS, width - ID_LONGS);
  }

  private RowBlock blockFor(StreamId id) {
    Map.Entry<StreamId, RowBlock> floor = blocks.floorEntry(id);
    if (floor != null) {
      return floor.getValue();
    }
    if (blocks.isEmpty()) {
      return addBlock(StreamId.MIN);
    }
    RowBlock first = blocks.pollFirstEntry().getValue();
    blocks.put(StreamId.MIN, first);
    return first;
  }

  private RowBlock addBlock(StreamId key) {
    RowBlock block = new RowBlock();
    blocks.put(key, block);
    footprint.add(BLOCK_BYTES);
    return block;
  }

  /**
   * Splits a full block to make room for an ID. If the ID goes at the end of the last block, starts
   * a new block instead. That way, IDs that are added in ascending order fill each block
   * completely.
   */
  private void split(RowBlock block, int row, StreamId id) {
    if (row == BLOCK_ROWS && block == blocks.lastEntry().getValue()) {
      addBlock(id);
      return;
    }
    int half = BLOCK_ROWS / 2;
    RowBlock upper = addBlock(id(block.rows, half * width));
    resize(upper, half);
    System.arraycopy(block.rows, half * width, upper.rows, 0, half * width);
    upper.count = half;
    block.count = half;
  }

  /** Removes a row. Returns whether it existed. */
  boolean remove(StreamId id) {
    Map.Entry<StreamId, RowBlock> floor = blocks.floorEntry(id);
    int row = floor == null ? -1 : search(floor.getValue(), id);
    if (floor == null || row < 0) {
      return false;
    }
    RowBlock block = floor.getValue();
    block.count--;
    size--;
    int at = row * width;
    System.arraycopy(block.rows, at + width, block.rows, at, block.count * width - at);
    if (4 * block.count * width <= block.rows.length) {
      resize(block, 2 * block.count);
    }
    if (block.count == 0) {
      blocks.remove(floor.getKey());
      footprint.add(-BLOCK_BYTES);
    }
    return true;
  }

  /** Removes this table from the memory accounting. The table must not be used afterward. */
  void release() {
    for (RowBlock block : blocks.values()) {
      footprint.add(-BLOCK_BYTES - (long) Long.BYTES * block.rows.length);
    }
    footprint.add(-SHALLOW_BYTES);
  }

  private void resize(RowBlock block, int rows) {
    footprint.add(Long.BYTES * ((long) rows * width - block.rows.length));
    block.rows = Arrays.copyOf(block.rows, rows * width);
  }

  /** Returns the row index of an ID, or the bitwise complement of its insertion point. */
  private int search(RowBlock block, StreamId id) {
    int low = 0;
    int high = block.count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = id.compareTo(block.rows[middle * width], block.rows[middle * width + 1]);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return ~low;
  }

  private static final class RowBlock {
    long[] rows = new long[0];
    int count;
  }
}
