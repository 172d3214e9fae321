package dev.trimaran.cache.core.store.packed;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.Varints;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/**
 * One segment of a {@link PackedTable}. A segment holds the records (key-value pairs) of all keys
 * whose hashes start with the same {@code depth} bits.
 *
 * <p>Records are found through an array of slots with linear probing. An empty slot is 0. A used
 * slot contains the record's offset plus one, and a <i>tag</i> consisting of 8 bits of the key's
 * hash. Comparing tags rules out most non-matching keys without reading their records. A key's
 * <i>home slot</i> is the slot at which probing starts. Home slots are assigned in ascending order
 * of hash, and {@link #scan} relies on this order.
 *
 * <p>The records are stored consecutively in {@code data}. A small record contains its key and
 * value. A large record contains only an index into {@link LargeRecords}, where its key and value
 * are stored. The first field is even for a small record and odd for a large record:
 *
 * <pre>
 *   small:  2 * key length     | value length | key | value
 *   large:  2 * key length + 1 | value length | index
 * </pre>
 */
final class Segment {

  static final int MAX_SLOTS = 512;
  private static final int INITIAL_SLOTS = 16;
  private static final int INITIAL_BYTES = 64;

  /** The size of a CPU cache line. */
  private static final int CACHE_LINE_BYTES = 64;

  private static final int OFFSET_MASK = 0xFFFFFF;
  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 32 + 2 * Bytes.ARRAY_HEADER;

  /** A record whose key and value together exceed this size is stored as a large record. */
  private static final int LARGE_RECORD_BYTES = 512;

  private static final byte[] NONE = new byte[0];

  private final long seed;
  final int depth;
  int index;
  private int[] slots;
  private int count;

  /**
   * The records, which occupy {@code data[0, end)}. Only {@code live} bytes of that range are in
   * use; the rest belongs to removed or replaced records. Invariant: {@code 0 <= live <= end <=
   * data.length}.
   */
  private byte[] data = NONE;

  private int end;
  private int live;

  /** Large records are stored in separate arrays, so that the other records are cheap to move. */
  private LargeRecords large = new LargeRecords();

  /** Whether a {@link #copy} may use the same {@code slots}, {@code data} and {@code large}. */
  private boolean isShared;

  Segment(long seed, int depth, int elements) {
    this.seed = seed;
    this.depth = depth;
    int size = INITIAL_SLOTS;
    while (size < MAX_SLOTS && isFull(elements, size)) {
      size *= 2;
    }
    slots = new int[size];
  }

  private Segment(Segment other) {
    seed = other.seed;
    depth = other.depth;
    index = other.index;
    slots = other.slots;
    count = other.count;
    data = other.data;
    end = other.end;
    live = other.live;
    large = other.large;
    isShared = true;
  }

  Segment copy() {
    isShared = true;
    return new Segment(this);
  }

  private void unshare() {
    if (isShared) {
      slots = slots.clone();
      data = data.clone();
      large = large.copy();
      isShared = false;
    }
  }

  private static boolean isFull(int count, int slots) {
    return count >= slots - slots / 4;
  }

  int count() {
    return count;
  }

  int slots() {
    return slots.length;
  }

  long bytes() {
    return SHALLOW_BYTES + 4L * slots.length + data.length + large.bytes();
  }

  /** Returns whether the segment must be grown or split before another key is added. */
  boolean isFull() {
    return isFull(count, slots.length);
  }

  boolean canSplit() {
    return slots.length >= MAX_SLOTS;
  }

  // Reading.

  /** Returns the slot of a key, or -1. */
  int find(int hash, View key) {
    int slot = findTag(hash, homeSlot(hash));
    while (slot >= 0 && !hasKey(record(slot), key)) {
      slot = findTag(hash, slot + 1);
    }
    return slot;
  }

  /**
   * Returns the first slot at or after {@code from} whose tag matches the hash. Returns -1 if an
   * empty slot is reached first.
   */
  private int findTag(int hash, int from) {
    int mask = slots.length - 1;
    int tag = hash << 24;
    for (int slot = from & mask; ; slot = (slot + 1) & mask) {
      int entry = slots[slot];
      if (entry == 0) {
        return -1;
      }
      if ((entry & ~OFFSET_MASK) == tag) {
        return slot;
      }
    }
  }

  /**
   * Loads the home slot of a hash into the CPU cache. The return value only prevents the compiler
   * from optimizing the read away.
   */
  int prefetchSlot(int hash) {
    return slots[homeSlot(hash)];
  }

  /**
   * Prefetches the record that a lookup of this hash will probably find into the CPU cache. The
   * return value only prevents the compiler from optimizing the read away.
   */
  int prefetchRecord(int hash) {
    int slot = findTag(hash, homeSlot(hash));
    int at = slot < 0 ? 0 : record(slot);
    return slot < 0 ? 0 : data[at] + data[Math.min(at + CACHE_LINE_BYTES, data.length - 1)];
  }

  boolean isUsed(int slot) {
    return slots[slot] != 0;
  }

  View key(int slot, View into) {
    return viewKey(record(slot), into);
  }

  View value(int slot, View into) {
    return viewValue(record(slot), into);
  }

  /** Returns the first used slot at or after {@code slot}, or -1. */
  int nextUsed(int slot) {
    for (int at = slot; at < slots.length; at++) {
      if (slots[at] != 0) {
        return at;
      }
    }
    return -1;
  }

  /**
   * Visits about {@code wanted} records whose hashes are at least {@code from}, roughly in hash
   * order. Returns the unsigned hash at which to continue. If the segment has no more records, the
   * result is the lowest hash of the next segment, or 2<sup>32</sup> if this is the last segment.
   */
  long scan(long from, int wanted, PackedTable.Visitor visitor, View key, View value) {
    int bits = Integer.numberOfTrailingZeros(slots.length);
    long span = 1L << (32 - depth);
    long low = from & -span;
    int first = homeSlot((int) from);
    int last =
        depth + bits > 32 ? slots.length : Math.min(slots.length, first + Math.max(1, wanted));
    for (int at = first, walked = 0; walked < slots.length; at++, walked++) {
      int slot = at & (slots.length - 1);
      if (slots[slot] == 0) {
        if (at >= last) {
          break;
        }
        continue;
      }
      key(slot, key);
      int hash = hash(key);
      int homeSlot = homeSlot(hash);
      if (homeSlot >= first && homeSlot < last && Integer.toUnsignedLong(hash) >= from) {
        visitor.visit(key, value(slot, value));
      }
    }
    return last == slots.length ? low + span : low + ((long) last << (32 - depth - bits));
  }

  // Modification. Before adding a key, the caller must check isFull.

  void add(int hash, View key, View value) {
    unshare();
    int at = append(key, value);
    insertSlot(hash, at);
    count++;
  }

  /**
   * Replaces the value in a slot. The record is overwritten in place unless the new record is
   * larger.
   */
  void replace(int slot, int hash, View key, View value) {
    unshare();
    int at = record(slot);
    int old = size(at);
    dropLarge(at);
    int size = size(key, value);
    if (size <= old) {
      live -= old - size;
      write(at, key, value);
      return;
    }
    live -= old;
    slots[slot] = 0;
    int to = append(key, value);
    slots[slot] = hash << 24 | (to + 1);
  }

  void remove(int slot) {
    unshare();
    int at = record(slot);
    live -= size(at);
    dropLarge(at);
    count--;
    clearSlot(slot);
    if (data.length > 256 && live < data.length / 4) {
      rebuild(live + live / 4);
    }
  }

  /** Doubles the number of slots. */
  void doubleSlots() {
    int[] old = slots;
    slots = new int[2 * old.length];
    View key = new View();
    for (int entry : old) {
      if (entry != 0) {
        int at = (entry & OFFSET_MASK) - 1;
        insertSlot(hash(viewKey(at, key)), at);
      }
    }
  }

  /**
   * Copies each record to {@code low} or {@code high}, according to the first bit of its hash after
   * the common prefix of {@code depth} bits. For a merge, both are the same segment. This segment
   * must be discarded afterward.
   */
  void copyInto(Segment low, Segment high) {
    View key = new View();
    int bytes = low == high ? live : live / 2;
    low.reserve(bytes);
    high.reserve(bytes);
    for (int slot = 0; slot < slots.length; slot++) {
      if (slots[slot] != 0) {
        int hash = hash(key(slot, key));
        Segment target = (hash << depth) >>> 31 == 0 ? low : high;
        target.adopt(hash, this, record(slot));
      }
    }
  }

  /** Copies a record into this segment. The source segment must be discarded afterward. */
  private void adopt(int hash, Segment from, int record) {
    int size = from.size(record);
    int at = allocate(size);
    copy(at, from, record, size);
    insertSlot(hash, at);
    count++;
  }

  private void reserve(int bytes) {
    if (data.length < live + bytes) {
      rebuild(live + bytes + bytes / 8);
    }
  }

  // Slots.

  private int homeSlot(int hash) {
    return (hash << depth) >>> (32 - Integer.numberOfTrailingZeros(slots.length));
  }

  private void insertSlot(int hash, int at) {
    int mask = slots.length - 1;
    int slot = homeSlot(hash);
    while (slots[slot] != 0) {
      slot = (slot + 1) & mask;
    }
    slots[slot] = hash << 24 | (at + 1);
  }

  /**
   * Empties a slot and shifts later entries back into the gap. Otherwise, a lookup would stop at
   * the empty slot and miss those entries.
   */
  private void clearSlot(int slot) {
    int mask = slots.length - 1;
    View key = new View();
    int hole = slot;
    for (int at = (slot + 1) & mask; slots[at] != 0; at = (at + 1) & mask) {
      int homeSlot = homeSlot(hash(key(at, key)));
      if (((at - homeSlot) & mask) >= ((at - hole) & mask)) {
        slots[hole] = slots[at];
        hole = at;
      }
    }
    slots[hole] = 0;
  }

  private int hash(View key) {
    return Bytes.hash(key.array(), key.offset(), key.length(), seed);
  }

  // Records.

  private int record(int slot) {
    return (slots[slot] & OFFSET_MASK) - 1;
  }

  private int append(View key, View value) {
    int at = allocate(size(key, value));
    write(at, key, value);
    return at;
  }

  /** Reserves space for a record and returns its offset. */
  private int allocate(int size) {
    if (data.length - end < size) {
      int wanted = live + size;
      rebuild(live < end - end / 8 && wanted <= data.length ? data.length : wanted + wanted / 4);
    }
    int at = end;
    end += size;
    live += size;
    return at;
  }

  /** Compacts the live records into a new array. */
  private void rebuild(int capacity) {
    Checks.that(capacity <= OFFSET_MASK, "offsets in a segment must fit in 24 bits");
    if (live == end) {
      data = Arrays.copyOf(data, Math.max(INITIAL_BYTES, capacity));
      return;
    }
    byte[] to = new byte[Math.max(INITIAL_BYTES, capacity)];
    int filled = 0;
    for (int slot = 0; slot < slots.length; slot++) {
      int entry = slots[slot];
      if (entry != 0) {
        int at = (entry & OFFSET_MASK) - 1;
        int size = size(at);
        System.arraycopy(data, at, to, filled, size);
        slots[slot] = (entry & ~OFFSET_MASK) | (filled + 1);
        filled += size;
      }
    }
    data = to;
    end = filled;
  }

  // Access to one record, identified by its offset in data.

  private boolean hasKey(int at, View key) {
    int head = Varints.readInt(data, at);
    if (head >>> 1 != key.length()) {
      return false;
    }
    int from = at + Varints.intSize(head);
    int body = from + Varints.intSize(Varints.readInt(data, from));
    return (head & 1) == 0
        ? Bytes.rangeEquals(data, body, key.length(), key)
        : Bytes.rangeEquals(largeRecord(body), 0, key.length(), key);
  }

  private View viewKey(int at, View into) {
    int head = Varints.readInt(data, at);
    int from = at + Varints.intSize(head);
    int body = from + Varints.intSize(Varints.readInt(data, from));
    return (head & 1) == 0
        ? into.of(data, body, head >>> 1)
        : into.of(largeRecord(body), 0, head >>> 1);
  }

  private View viewValue(int at, View into) {
    int head = Varints.readInt(data, at);
    int from = at + Varints.intSize(head);
    int length = Varints.readInt(data, from);
    int body = from + Varints.intSize(length);
    int key = head >>> 1;
    return (head & 1) == 0
        ? into.of(data, body + key, length)
        : into.of(largeRecord(body), key, length);
  }

  /** Returns the size in {@code data} of the record at {@code at}. */
  private int size(int at) {
    int head = Varints.readInt(data, at);
    int key = Varints.intSize(head);
    int value = Varints.readInt(data, at + key);
    return key + Varints.intSize(value) + ((head & 1) == 0 ? (head >>> 1) + value : Integer.BYTES);
  }

  /** Returns the size in {@code data} of a record with this key and value. */
  private static int size(View key, View value) {
    boolean big = isLarge(key, value);
    return Varints.intSize(key.length() * 2 + (big ? 1 : 0))
        + Varints.intSize(value.length())
        + (big ? Integer.BYTES : key.length() + value.length());
  }

  private static boolean isLarge(View key, View value) {
    return (long) key.length() + value.length() > LARGE_RECORD_BYTES;
  }

  private void write(int at, View key, View value) {
    boolean big = isLarge(key, value);
    int from = Varints.writeInt(data, at, key.length() * 2 + (big ? 1 : 0));
    int body = Varints.writeInt(data, from, value.length());
    if (big) {
      LittleEndian.putInt(data, body, large.add(key, value));
      return;
    }
    System.arraycopy(key.array(), key.offset(), data, body, key.length());
    System.arraycopy(value.array(), value.offset(), data, body + key.length(), value.length());
  }

  /**
   * Copies a record from a segment that is about to be discarded. A large record's array is shared
   * rather than copied.
   */
  private void copy(int at, Segment source, int record, int size) {
    System.arraycopy(source.data, record, data, at, size);
    if ((data[at] & 1) != 0) {
      int body = at + size - Integer.BYTES;
      LittleEndian.putInt(data, body, large.add(source.largeRecord(body - at + record)));
    }
  }

  /** Frees the separate array of a record, if it is a large record. */
  private void dropLarge(int at) {
    int head = Varints.readInt(data, at);
    if ((head & 1) != 0) {
      int from = at + Varints.intSize(head);
      large.remove(LittleEndian.getInt(data, from + Varints.intSize(Varints.readInt(data, from))));
    }
  }

  /**
   * Overwrites the value of a large record if the new value has the same length. Returns whether
   * the value was overwritten.
   */
  boolean overwriteLarge(int slot, View key, View value) {
    int at = record(slot);
    int head = Varints.readInt(data, at);
    if ((head & 1) == 0) {
      return false;
    }
    int from = at + Varints.intSize(head);
    if (Varints.readInt(data, from) != value.length()) {
      return false;
    }
    byte[] bytes = largeRecord(from + Varints.intSize(value.length()));
    System.arraycopy(value.array(), value.offset(), bytes, key.length(), value.length());
    return true;
  }

  private byte[] largeRecord(int body) {
    return large.get(LittleEndian.getInt(data, body));
  }
}
