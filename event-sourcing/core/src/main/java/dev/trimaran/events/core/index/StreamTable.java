package dev.trimaran.events.core.index;

import java.util.Arrays;
import java.util.BitSet;

/**
 * An open-addressing hash table that maps each stream in an {@link OpenSegment} to its events.
 * Clients choose stream names and therefore control the hashes. Many colliding names would make
 * insertions progressively slower (hash flooding). To prevent this, the first slot to probe also
 * depends on a secret that clients do not know.
 */
final class StreamTable {

  private static final int FREE = -1;

  private final long secret;
  private int[] slots = emptySlots(64);
  private long[] hashes = new long[32];
  private long[] lastRevisions = new long[32];
  private Offsets[] offsets = new Offsets[32];

  /** Marks rows shared by streams with colliding hashes. Revisions in these rows are not sorted. */
  private final BitSet colliding = new BitSet();

  private int size;

  /**
   * Creates an empty table.
   *
   * @param secret any number that clients do not know
   */
  StreamTable(long secret) {
    this.secret = secret | 1;
  }

  void add(long hash, long revision, int offset) {
    int slot = slot(hash);
    int stream = slots[slot];
    if (stream == FREE) {
      stream = size++;
      slots[slot] = stream;
      if (stream == hashes.length) {
        hashes = Arrays.copyOf(hashes, stream * 2);
        lastRevisions = Arrays.copyOf(lastRevisions, stream * 2);
        offsets = Arrays.copyOf(offsets, stream * 2);
      }
      hashes[stream] = hash;
      offsets[stream] = new Offsets(stream);
      if (size * 2 > slots.length) {
        grow();
      }
    } else if (revision <= lastRevisions[stream]) {
      colliding.set(stream);
    }
    lastRevisions[stream] = revision;
    offsets[stream].add(offset);
  }

  void find(long hash, long[] revisions, long first, Candidates into) {
    int stream = slots[slot(hash)];
    if (stream == FREE) {
      return;
    }
    Offsets found = offsets[stream];
    boolean ascending = !colliding.get(stream);
    for (int i = ascending ? lowerBound(found, revisions, into.low()) : 0; i < found.size(); i++) {
      int offset = found.get(i);
      long revision = revisions[offset];
      if (revision >= into.low() && revision <= into.high()) {
        into.add(revision, first + offset);
      } else if (ascending) {
        return;
      }
    }
  }

  int size() {
    return size;
  }

  long hash(int stream) {
    return hashes[stream];
  }

  Offsets offsets(int stream) {
    return offsets[stream];
  }

  /**
   * Returns the index of the first revision that is at least {@code low}. Revisions must be sorted.
   */
  private static int lowerBound(Offsets found, long[] revisions, long low) {
    int from = 0;
    int to = found.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (revisions[found.get(middle)] < low) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /**
   * Returns the first slot to probe for a hash: the high bits of the product of the hash and a
   * secret odd multiplier. For a random multiplier, two different hashes select the same slot with
   * a probability of at most {@code 2 / slots.length} (Dietzfelbinger et al., "A reliable
   * randomized algorithm for the closest-pair problem", 1997).
   */
  int start(long hash) {
    return (int) ((hash * secret) >>> (Long.numberOfLeadingZeros(slots.length) + 1));
  }

  private int slot(long hash) {
    int mask = slots.length - 1;
    int slot = start(hash);
    while (slots[slot] != FREE && hashes[slots[slot]] != hash) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    slots = emptySlots(slots.length * 2);
    for (int stream = 0; stream < size; stream++) {
      slots[slot(hashes[stream])] = stream;
    }
  }

  private static int[] emptySlots(int length) {
    int[] slots = new int[length];
    Arrays.fill(slots, FREE);
    return slots;
  }
}
