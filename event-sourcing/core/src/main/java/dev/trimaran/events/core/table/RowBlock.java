package dev.trimaran.events.core.table;

import java.nio.ByteBuffer;

/** A verified block of a run, which is searched in place. {@link RunWriter} has its format. */
record RowBlock(ByteBuffer bytes) {

  /** The size of the run's ID and the block's offset, which end a block. */
  static final int ADDRESS_BYTES = 16;

  private static final int HASH_BYTES = 16;

  int size() {
    return bytes.getChar(bytes.limit() - ADDRESS_BYTES - Character.BYTES);
  }

  /** Returns the offset of a row. For the index {@link #size}, returns the end of the last row. */
  private int start(int index) {
    int size = size();
    int offsets = bytes.limit() - ADDRESS_BYTES - (size + 1) * Character.BYTES;
    return index == size ? offsets : bytes.getChar(offsets + index * Character.BYTES);
  }

  /** Returns the index of the first row at or after a key, or {@link #size} if there is none. */
  int ceiling(RowKey key) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      long prefix = bytes.getLong(start(middle));
      if (prefix < key.high() || (prefix == key.high() && key(middle).compareTo(key) < 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  RowKey key(int index) {
    int start = start(index);
    long number = 0;
    for (int at = valueStart(start) - 1; at >= start + HASH_BYTES; at--) {
      number = number << 7 | bytes.get(at) & 0x7f;
    }
    return new RowKey(bytes.getLong(start), bytes.getLong(start + Long.BYTES), number);
  }

  private int valueStart(int start) {
    int last = start + HASH_BYTES;
    while (bytes.get(last) < 0) {
      last++;
    }
    return last + 1;
  }

  ByteBuffer value(int index) {
    int from = valueStart(start(index));
    return bytes.slice(from, start(index + 1) - from);
  }

  Row row(int index) {
    ByteBuffer value = value(index);
    byte[] copy = new byte[value.remaining()];
    value.get(copy);
    return new Row(key(index), copy);
  }
}
