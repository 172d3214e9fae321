package dev.trimaran.cache.core.store;

import java.util.Arrays;

/**
 * One segment of the {@link Index}. A segment holds the entries whose hashes start with the same
 * {@code depth} bits. It is a hash table in a single array, uses linear probing, and is kept sorted
 * by hash.
 *
 * <p>An empty slot is 0. A used slot contains a tag followed by a handle. The <i>tag</i> is the
 * next {@value #TAG_BITS} bits of the hash after the first {@code depth} bits. The <i>handle</i> is
 * the 40-bit address of the entry's record.
 *
 * <p>Probing for a tag starts at its <i>home slot</i>, which is tag * capacity / 2^{@value
 * #TAG_BITS}. With this formula, home slots increase with the tag, and the capacity need not be a
 * power of two. An entry is stored in its home slot or, if that slot is taken, in a later slot with
 * no empty slots in between. Probing does not wrap around; instead, the array has extra slots after
 * the last home slot. The last slot of the array is always empty.
 */
final class IndexSegment {

  static final int TAG_BITS = 24;
  static final long HANDLE_MASK = (1L << 40) - 1;
  static final int MIN_CAPACITY = 16;

  /** The capacity above which segments grow in fixed steps instead of doubling. */
  static final int DOUBLING_LIMIT = 512;

  static final int MAX_CAPACITY = 960;
  private static final int CAPACITY_STEP = 64;
  private static final int EXTRA_SLOTS = 16;

  long[] slots;
  int capacity;
  int count;
  final int depth;

  IndexSegment(int depth, int capacity) {
    this.depth = depth;
    this.capacity = capacity;
    slots = new long[capacity + EXTRA_SLOTS];
  }

  static long tag(long slot) {
    return slot >>> 40;
  }

  long tagOf(long hash) {
    return hash << depth >>> 40;
  }

  int homeSlot(long tag) {
    return (int) (tag * capacity >>> TAG_BITS);
  }

  /** Returns the memory used by this segment and its array, in bytes. */
  long bytes() {
    return 32 + 16 + 8L * slots.length;
  }

  boolean isFull() {
    return count >= capacity - capacity / 10;
  }

  /** Returns the smallest capacity that holds this many entries with some headroom. */
  static int capacityFor(int entries) {
    int wanted = entries + entries / 6;
    int capacity = MIN_CAPACITY;
    while (capacity < wanted && capacity < MAX_CAPACITY) {
      capacity = capacity < DOUBLING_LIMIT ? 2 * capacity : capacity + CAPACITY_STEP;
    }
    return capacity;
  }

  /** Returns the next larger capacity. */
  int nextCapacity() {
    return capacity < DOUBLING_LIMIT ? 2 * capacity : capacity + CAPACITY_STEP;
  }

  /**
   * Returns the first slot that is empty or has a tag greater than or equal to {@code tag}. The
   * search starts at the tag's home slot.
   */
  int lowerBound(long tag) {
    int at = homeSlot(tag);
    long slot = slots[at];
    while (slot != 0 && tag(slot) < tag) {
      slot = slots[++at];
    }
    return at;
  }

  void insert(long tag, long handle) {
    int at = lowerBound(tag);
    int free = at;
    while (slots[free] != 0) {
      free++;
    }
    if (free == slots.length - 1) {
      slots = Arrays.copyOf(slots, slots.length + EXTRA_SLOTS);
    }
    System.arraycopy(slots, at, slots, at + 1, free - at);
    slots[at] = tag << 40 | handle;
    count++;
  }

  /** Returns the slot with this tag and handle, or -1. */
  int indexOf(long tag, long handle) {
    long wanted = tag << 40 | handle;
    int at = homeSlot(tag);
    while (slots[at] != wanted) {
      if (slots[at] == 0) {
        return -1;
      }
      at++;
    }
    return at;
  }

  void removeAt(int index) {
    int end = index + 1;
    while (slots[end] != 0 && homeSlot(tag(slots[end])) < end) {
      end++;
    }
    System.arraycopy(slots, index + 1, slots, index, end - index - 1);
    slots[end - 1] = 0;
    count--;
  }

  /** Redistributes the entries into an array with a different capacity. */
  void resize(int wanted) {
    long[] old = slots;
    capacity = wanted;
    slots = new long[wanted + EXTRA_SLOTS];
    int last = -1;
    for (long slot : old) {
      if (slot != 0) {
        last = append(slot, last);
      }
    }
  }

  /** Merges two neighboring segments, whose hash prefixes differ only in the last bit. */
  static IndexSegment merged(IndexSegment low, IndexSegment high) {
    IndexSegment result = new IndexSegment(low.depth - 1, capacityFor(low.count + high.count));
    int last = -1;
    for (long slot : low.slots) {
      if (slot != 0) {
        last = result.append(tag(slot) >>> 1 << 40 | slot & HANDLE_MASK, last);
      }
    }
    for (long slot : high.slots) {
      if (slot != 0) {
        long tag = 1L << (TAG_BITS - 1) | tag(slot) >>> 1;
        last = result.append(tag << 40 | slot & HANDLE_MASK, last);
      }
    }
    result.count = low.count + high.count;
    return result;
  }

  private int append(long slot, int last) {
    int at = Math.max(homeSlot(tag(slot)), last + 1);
    if (at >= slots.length - 1) {
      slots = Arrays.copyOf(slots, at + EXTRA_SLOTS);
    }
    slots[at] = slot;
    return at;
  }
}
