package dev.trimaran.cache.core.stream;

import dev.trimaran.cache.core.packed.Bytes;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rows of numbers in the order of their ids. A row is the two parts of its id and a fixed number of
 * values; blocks of rows are arrays of longs in a tree, so no row is an object.
 */
final class IdTable {

  /** The numbers of a row before its values. */
  static final int ID = 2;

  private static final int BLOCK_ROWS = 64;
  private static final int OWN_BYTES = 80;
  private static final int BLOCK_BYTES = 24 + Bytes.ARRAY + Footprint.TREE_NODE;

  /** A block's key is at most its first id, and above the last id of the block before it. */
  private final TreeMap<StreamId, RowBlock> blocks = new TreeMap<>();

  private final Footprint footprint;
  private final int width;
  private int size;

  IdTable(int values, Footprint footprint) {
    this.footprint = footprint;
    width = ID + values;
    footprint.add(OWN_BYTES);
  }

  /** Meets rows; must not change the table. */
  @FunctionalInterface
  interface RowVisitor {
    /** Meets the row that begins at {@code at}; returns whether to go on. */
    boolean visit(long[] rows, int at);
  }

  static StreamId id(long[] rows, int at) {
    return new StreamId(rows[at], rows[at + 1]);
  }

  int size() {
    return size;
  }

  /** The highest id of a table that is not empty. */
  StreamId lastId() {
    RowBlock block = blocks.lastEntry().getValue();
    return id(block.rows, (block.count - 1) * width);
  }

  /** A copy of the row of an id, or null. */
  long @Nullable [] get(StreamId id) {
    Map.Entry<StreamId, RowBlock> floor = blocks.floorEntry(id);
    int row = floor == null ? -1 : search(floor.getValue(), id);
    return floor == null || row < 0
        ? null
        : Arrays.copyOfRange(floor.getValue().rows, row * width, (row + 1) * width);
  }

  /** Visits the rows from an id on. */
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

  /** Adds a row, or replaces the values of one. */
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
    System.arraycopy(values, 0, block.rows, row * width + ID, width - ID);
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

  /** Makes room for an id at a row of a full block. Ids that ascend leave full blocks behind. */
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

  /** Returns whether there was such a row. */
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

  /** Gives back all its bytes; it is not used again. */
  void release() {
    for (RowBlock block : blocks.values()) {
      footprint.add(-BLOCK_BYTES - (long) Long.BYTES * block.rows.length);
    }
    footprint.add(-OWN_BYTES);
  }

  private void resize(RowBlock block, int rows) {
    footprint.add(Long.BYTES * ((long) rows * width - block.rows.length));
    block.rows = Arrays.copyOf(block.rows, rows * width);
  }

  /** The row of an id, or the complement of the row before which it belongs. */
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
