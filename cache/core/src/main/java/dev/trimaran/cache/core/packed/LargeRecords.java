package dev.trimaran.cache.core.packed;

import java.util.Arrays;

/**
 * The large records (key-value pairs) of one {@link Segment} of a hash table. Each large record is
 * stored in its own array, with the key followed by the value. Keeping large records separate makes
 * it cheap to move the segment's other records.
 */
final class LargeRecords {

  private static final byte[] NONE = new byte[0];
  private static final byte[][] NOTHING = new byte[0][];
  private static final int OWN_BYTES = Bytes.OBJECT + 16;

  private byte[][] records = NOTHING;
  private long recordBytes;

  /** The lowest index that may be free. All lower indexes are in use. */
  private int mayBeFree;

  byte[] get(int index) {
    return records[index];
  }

  /** Stores a copy of a record and returns its index. */
  int keep(View key, View value) {
    byte[] bytes = new byte[key.length() + value.length()];
    System.arraycopy(key.array(), key.offset(), bytes, 0, key.length());
    System.arraycopy(value.array(), value.offset(), bytes, key.length(), value.length());
    return keep(bytes);
  }

  /** Stores the array without copying it and returns its index. */
  int keep(byte[] bytes) {
    recordBytes += Bytes.ARRAY + bytes.length;
    int free = mayBeFree;
    while (free < records.length && records[free] != NONE) {
      free++;
    }
    if (free == records.length) {
      records = Arrays.copyOf(records, Math.max(2, 2 * free));
      Arrays.fill(records, free, records.length, NONE);
    }
    records[free] = bytes;
    mayBeFree = free + 1;
    return free;
  }

  void drop(int index) {
    recordBytes -= Bytes.ARRAY + records[index].length;
    records[index] = NONE;
    mayBeFree = Math.min(mayBeFree, index);
  }

  long bytes() {
    return OWN_BYTES + (records.length == 0 ? 0 : Bytes.ARRAY + 4L * records.length + recordBytes);
  }
}
