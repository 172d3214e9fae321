package dev.trimaran.events.node.oracle;

import dev.trimaran.base.Checks;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.stream.StreamKey;
import java.util.BitSet;

/**
 * A hash table that stores the current state of streams. {@link StreamHeads} distributes all
 * streams over several of these tables.
 *
 * <p>The table uses open addressing with linear probing. Each stream occupies four longs: two for
 * the key, one for the last revision, and one that combines the deletion state with a reference to
 * the metadata. The table grows by a quarter at a load factor of 80%, so its size follows the
 * number of streams closely. The slots are stored in small pages, which a {@link #copy} shares
 * until one of the two tables modifies them.
 */
final class HeadTable {

  static final int LONGS_PER_SLOT = 4;
  private static final int PAGE_SLOTS = 16;
  private static final int PAGE_LONGS = PAGE_SLOTS * LONGS_PER_SLOT;

  private long[][] pages;

  /** The pages that must be copied before they are modified. */
  private final BitSet shared = new BitSet();

  private int used;

  HeadTable() {
    this(0);
  }

  HeadTable(int expectedStreams) {
    pages = new long[1 + (expectedStreams + expectedStreams / 4) / PAGE_SLOTS][PAGE_LONGS];
  }

  private HeadTable(HeadTable original) {
    pages = original.pages.clone();
    used = original.used;
    shared.set(0, pages.length);
  }

  /**
   * Returns the slot of a stream. If the stream is absent, returns {@code -1 - s}, where {@code s}
   * is the free slot in which the stream would be inserted.
   */
  int find(StreamKey key) {
    int slot = firstSlot(key);
    while (true) {
      long[] page = pages[slot / PAGE_LONGS];
      int at = slot % PAGE_LONGS;
      if (page[at] == key.high() && page[at + 1] == key.low()) {
        return slot;
      }
      if (page[at] == 0 && page[at + 1] == 0) {
        return -1 - slot;
      }
      slot += LONGS_PER_SLOT;
      if (slot == end()) {
        slot = 0;
      }
    }
  }

  /**
   * Uses the low half of the key, because {@link StreamHeads} chose this table by the high bits.
   * The hash depends on the size of the table. Otherwise, keys that are copied in order from a
   * larger table would all compete for the first slots.
   */
  private int firstSlot(StreamKey key) {
    long hash = SeededRandomness.mix(key.low() + pages.length) >>> 32;
    return (int) (hash * pages.length * PAGE_SLOTS >>> 32) * LONGS_PER_SLOT;
  }

  private int end() {
    return pages.length * PAGE_LONGS;
  }

  private long get(int index) {
    return pages[index / PAGE_LONGS][index % PAGE_LONGS];
  }

  long revision(int slot) {
    return get(slot + 2);
  }

  long state(int slot) {
    return get(slot + 3);
  }

  void set(StreamKey key, long revision, long state) {
    int slot = find(key);
    if (slot < 0) {
      if ((used + 1) * 5L > pages.length * 4L * PAGE_SLOTS) {
        grow();
      }
      slot = -1 - find(key);
      Checks.that(slot >= 0, "the table must have a free slot for a new stream");
      used++;
    }
    int number = slot / PAGE_LONGS;
    if (shared.get(number)) {
      pages[number] = pages[number].clone();
      shared.clear(number);
    }
    long[] page = pages[number];
    int at = slot % PAGE_LONGS;
    page[at] = key.high();
    page[at + 1] = key.low();
    page[at + 2] = revision;
    page[at + 3] = state;
  }

  private void grow() {
    long[][] old = pages;
    pages = new long[old.length + Math.max(1, old.length / 4)][PAGE_LONGS];
    shared.clear();
    for (long[] page : old) {
      for (int from = 0; from < PAGE_LONGS; from += LONGS_PER_SLOT) {
        if (page[from] != 0 || page[from + 1] != 0) {
          int to = -1 - find(new StreamKey(page[from], page[from + 1]));
          System.arraycopy(page, from, pages[to / PAGE_LONGS], to % PAGE_LONGS, LONGS_PER_SLOT);
        }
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
    for (int slot = from; slot < end(); slot += LONGS_PER_SLOT) {
      if (get(slot) != 0 || get(slot + 1) != 0) {
        return slot;
      }
    }
    return -1;
  }

  StreamKey key(int slot) {
    return new StreamKey(get(slot), get(slot + 1));
  }

  /** Returns an independent copy. */
  HeadTable copy() {
    shared.set(0, pages.length);
    return new HeadTable(this);
  }
}
