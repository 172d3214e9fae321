package dev.trimaran.cache.core.store.packed;

import java.util.Arrays;

/**
 * The large records (key-value pairs) of one {@link Segment} of a hash table. A segment packs its
 * small records into one array, but each large record is stored here in an array of its own, with
 * the key followed by the value. The segment can therefore compact or split its array without
 * copying large records.
 */
final class LargeRecords {

  private static final byte[] FREE = new byte[0];
  private static final byte[][] EMPTY = new byte[0][];
  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 16;

  private byte[][] records = EMPTY;
  private long recordBytes;

  /** The lowest index that may be free. All lower indexes are in use. */
  private int firstFreeHint;

  /** Returns a copy that refers to the same record arrays. */
  LargeRecords copy() {
    LargeRecords copy = new LargeRecords();
    copy.records = records.clone();
    copy.recordBytes = recordBytes;
    copy.firstFreeHint = firstFreeHint;
    return copy;
  }

  byte[] get(int index) {
    return records[index];
  }

  /** Stores a copy of a record and returns its index. */
  int add(View key, View value) {
    byte[] bytes = new byte[key.length() + value.length()];
    System.arraycopy(key.array(), key.offset(), bytes, 0, key.length());
    System.arraycopy(value.array(), value.offset(), bytes, key.length(), value.length());
    return add(bytes);
  }

  /** Stores the array without copying it and returns its index. */
  int add(byte[] bytes) {
    recordBytes += Bytes.ARRAY_HEADER + Bytes.padded(bytes.length);
    int free = firstFreeHint;
    while (free < records.length && records[free] != FREE) {
      free++;
    }
    if (free == records.length) {
      records = Arrays.copyOf(records, Math.max(2, 2 * free));
      Arrays.fill(records, free, records.length, FREE);
    }
    records[free] = bytes;
    firstFreeHint = free + 1;
    return free;
  }

  void remove(int index) {
    recordBytes -= Bytes.ARRAY_HEADER + Bytes.padded(records[index].length);
    records[index] = FREE;
    firstFreeHint = Math.min(firstFreeHint, index);
  }

  long bytes() {
    return SHALLOW_BYTES
        + (records.length == 0 ? 0 : Bytes.ARRAY_HEADER + 4L * records.length + recordBytes);
  }
}
