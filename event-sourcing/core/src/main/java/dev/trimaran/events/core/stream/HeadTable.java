package dev.trimaran.events.core.stream;

import dev.trimaran.base.Checks;
import java.util.Arrays;

/**
 * A hash table that stores the current state of streams. {@link StreamHeads} distributes all
 * streams over several of these tables.
 *
 * <p>The table uses open addressing with linear probing in a single array. Each stream occupies
 * four longs: two for the key, one for the last revision, and one that combines the deletion state
 * with a reference to the metadata. At a load factor of 40 to 80%, the table uses 40 to 80 bytes
 * per stream. A snapshot can share the array, in which case the table copies the array before the
 * next write.
 */
final class HeadTable {

  static final int LONGS_PER_SLOT = 4;
  private static final int MIN_SLOTS = 8;

  private long[] slots = new long[MIN_SLOTS * LONGS_PER_SLOT];
  private int used;
  private boolean shared;

  /**
   * Returns the slot of a stream. If the stream is absent, returns {@code -1 - s}, where {@code s}
   * is the free slot in which the stream would be inserted.
   */
  int find(StreamKey key) {
    int mask = slots.length / LONGS_PER_SLOT - 1;
    int at = (int) slotHash(key) & mask;
    while (true) {
      int slot = at * LONGS_PER_SLOT;
      if (slots[slot] == key.high() && slots[slot + 1] == key.low()) {
        return slot;
      }
      if (slots[slot] == 0 && slots[slot + 1] == 0) {
        return -1 - slot;
      }
      at = at + 1 & mask;
    }
  }

  /**
   * Derives the hash for this table from the low half of the key. The key's high bits are not used:
   * {@link StreamHeads} chose this table by those bits, so they are the same for all keys in the
   * table.
   */
  private static long slotHash(StreamKey key) {
    return key.low() * 0x9E3779B97F4A7C15L >>> 32;
  }

  long revision(int slot) {
    return slots[slot + 2];
  }

  long state(int slot) {
    return slots[slot + 3];
  }

  void set(StreamKey key, long revision, long state) {
    copyIfShared();
    int slot = find(key);
    if (slot < 0) {
      if ((used + 1) * 5L > slots.length / LONGS_PER_SLOT * 4L) {
        grow();
      }
      slot = -1 - find(key);
      Checks.that(slot >= 0, "the table must have a free slot for a new stream");
      slots[slot] = key.high();
      slots[slot + 1] = key.low();
      used++;
    }
    slots[slot + 2] = revision;
    slots[slot + 3] = state;
  }

  private void copyIfShared() {
    if (shared) {
      slots = slots.clone();
      shared = false;
    }
  }

  private void grow() {
    long[] old = slots;
    slots = new long[Math.multiplyExact(old.length, 2)];
    for (int from = 0; from < old.length; from += LONGS_PER_SLOT) {
      if (old[from] != 0 || old[from + 1] != 0) {
        int to = -1 - find(new StreamKey(old[from], old[from + 1]));
        System.arraycopy(old, from, slots, to, LONGS_PER_SLOT);
      }
    }
  }

  int used() {
    return used;
  }

  /**
   * Returns the first used slot at or after {@code from}, or a negative number if there is none.
   */
  int next(int from) {
    for (int slot = from; slot < slots.length; slot += LONGS_PER_SLOT) {
      if (slots[slot] != 0 || slots[slot + 1] != 0) {
        return slot;
      }
    }
    return -1;
  }

  StreamKey key(int slot) {
    return new StreamKey(slots[slot], slots[slot + 1]);
  }

  /** Returns an independent copy. */
  HeadTable copy() {
    HeadTable copy = new HeadTable();
    copy.slots = share();
    copy.used = used;
    copy.shared = true;
    return copy;
  }

  /**
   * Returns the backing array as an immutable snapshot. The table copies the array before its next
   * modification.
   */
  long[] share() {
    shared = true;
    return slots;
  }

  void clear() {
    slots = new long[MIN_SLOTS * LONGS_PER_SLOT];
    Arrays.fill(slots, 0);
    used = 0;
    shared = false;
  }
}
