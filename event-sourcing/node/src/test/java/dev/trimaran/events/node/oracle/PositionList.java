package dev.trimaran.events.node.oracle;

import java.util.Arrays;

/**
 * A list of log positions in ascending order. Each position is stored as its difference from the
 * previous position, which usually takes one to three bytes. The list is divided into blocks of 128
 * positions, so that a search decodes only one block.
 */
final class PositionList {

  private static final int BLOCK_SIZE = 128;

  /** The index of every list that has one block. It is never modified. */
  private static final long[] FIRST_BLOCK = {-1, 0};

  private byte[] bytes = new byte[16];
  private int size;
  private int count;
  private long last = -1;

  /** Two values per block: the last position before the block, and the block's byte offset. */
  private long[] blockIndex = FIRST_BLOCK;

  long last() {
    return last;
  }

  void add(long position) {
    if (count > 0 && count % BLOCK_SIZE == 0) {
      int offset = count / BLOCK_SIZE * 2;
      if (offset == blockIndex.length) {
        blockIndex = Arrays.copyOf(blockIndex, offset * 2);
      }
      blockIndex[offset] = last;
      blockIndex[offset + 1] = size;
    }
    if (size + 10 > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(32, bytes.length + bytes.length / 2));
    }
    long rest = position - last;
    while (rest > 0x7f) {
      bytes[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[size++] = (byte) rest;
    last = position;
    count++;
  }

  /** A cursor that searches the list, moving only forward. */
  final class Cursor {

    private int block = -1;
    private int offset;
    private int remaining;
    private long value = -1;

    /**
     * Returns the first position at or after {@code target}, or {@link Long#MAX_VALUE} if there is
     * none.
     */
    long seek(long target) {
      if (value >= target || target > last) {
        return target > last ? Long.MAX_VALUE : value;
      }
      int targetBlock = blockOf(target);
      if (targetBlock > block) {
        block = targetBlock;
        value = blockIndex[2 * block];
        offset = (int) blockIndex[2 * block + 1];
        remaining = Math.min(BLOCK_SIZE, count - block * BLOCK_SIZE);
      }
      while (value < target) {
        if (remaining == 0) {
          block++;
          remaining = Math.min(BLOCK_SIZE, count - block * BLOCK_SIZE);
        }
        value += difference();
        remaining--;
      }
      return value;
    }

    private long difference() {
      long result = 0;
      int shift = 0;
      while (true) {
        byte next = bytes[offset++];
        result |= (long) (next & 0x7f) << shift;
        if (next >= 0) {
          return result;
        }
        shift += 7;
      }
    }

    /** Returns the index of the block that would contain {@code target}. */
    private int blockOf(long target) {
      int low = Math.max(0, block);
      int high = (count - 1) / BLOCK_SIZE;
      while (low < high) {
        int middle = low + high + 1 >>> 1;
        if (blockIndex[2 * middle] < target) {
          low = middle;
        } else {
          high = middle - 1;
        }
      }
      return low;
    }
  }

  Cursor cursor() {
    return new Cursor();
  }
}
