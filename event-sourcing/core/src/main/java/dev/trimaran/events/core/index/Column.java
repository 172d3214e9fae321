package dev.trimaran.events.core.index;

import java.util.ArrayList;
import java.util.List;

/**
 * A growing list of numbers. A block of numbers that are close together needs two bytes for each.
 */
final class Column {

  private static final int BLOCK_SIZE = 256;
  private static final int BLOCK_OVERHEAD_BYTES = 56;
  private static final long[] NO_VALUES = {};
  private static final char[] NO_DIFFERENCES = {};

  /** A block has either its values, or their differences from the minimum. */
  private record Block(long min, char[] differences, long[] values) {}

  private final List<Block> blocks = new ArrayList<>();

  /** The numbers after the last full block. */
  private final long[] tail = new long[BLOCK_SIZE];

  private int size;
  private long heapBytes = BLOCK_SIZE * Long.BYTES;

  void add(long value) {
    tail[size % BLOCK_SIZE] = value;
    size++;
    if (size % BLOCK_SIZE == 0) {
      Block block = pack();
      blocks.add(block);
      heapBytes += BLOCK_OVERHEAD_BYTES + 2L * block.differences.length + 8L * block.values.length;
    }
  }

  private Block pack() {
    long min = Long.MAX_VALUE;
    for (long value : tail) {
      min = Math.min(min, value);
    }
    char[] differences = new char[BLOCK_SIZE];
    for (int i = 0; i < BLOCK_SIZE; i++) {
      differences[i] = (char) (tail[i] - min);
      if (min + differences[i] != tail[i]) {
        return new Block(0, NO_DIFFERENCES, tail.clone());
      }
    }
    return new Block(min, differences, NO_VALUES);
  }

  long get(int index) {
    int at = index % BLOCK_SIZE;
    if (index / BLOCK_SIZE == blocks.size()) {
      return tail[at];
    }
    Block block = blocks.get(index / BLOCK_SIZE);
    return block.values.length == 0 ? block.min + block.differences[at] : block.values[at];
  }

  int size() {
    return size;
  }

  long heapBytes() {
    return heapBytes;
  }
}
