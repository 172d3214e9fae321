package dev.trimaran.cache.core.commands.topkeys;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Space-Saving algorithm, which finds the most frequent keys in a sequence of keys using a
 * fixed amount of memory (Metwally, Agrawal and El Abbadi, "Efficient computation of frequent and
 * top-k elements in data streams", ICDT 2005).
 *
 * <p>The algorithm keeps a table with counts for at most {@code capacity} keys. When the table is
 * full, a new key replaces the key with the lowest count. The new key inherits that count, so its
 * own count may be too high by that amount, which is recorded as its error. As a result, every key
 * that makes up more than {@code 1/capacity} of the sequence is tracked, and no count is too high
 * by more than {@code 1/capacity} of the sum of all counts.
 */
final class SpaceSaving {

  /**
   * A tracked key. {@code at} is its index in the heap, and {@code next} is the next slot in its
   * hash chain.
   */
  private static final class Slot {
    int database;
    byte[] key;
    int hash;
    long count;
    long error;
    int at;
    @Nullable Slot next;

    Slot(byte[] key) {
      this.key = key;
    }
  }

  /** Longer keys count only toward the total, so that the size of the table is bounded. */
  private static final int MAX_KEY_BYTES = 2048;

  private final Slot[] heap;
  private final @Nullable Slot[] chains;
  private int size;
  private long total;

  SpaceSaving(int capacity) {
    heap = new Slot[capacity];
    chains = new Slot[Integer.highestOneBit(capacity) * 4];
  }

  /** Returns the total weight added. */
  long total() {
    return total;
  }

  void add(int database, byte[] array, int offset, int length, long weight) {
    total += weight;
    if (length > MAX_KEY_BYTES) {
      return;
    }
    int hash = hash(database, array, offset, length);
    Slot slot = find(hash, database, array, offset, length);
    if (slot == null) {
      byte[] key = Arrays.copyOfRange(array, offset, offset + length);
      slot = size < heap.length ? grow(key) : replace(key);
      slot.database = database;
      slot.hash = hash;
      int chain = hash & (chains.length - 1);
      slot.next = chains[chain];
      chains[chain] = slot;
    }
    slot.count += weight;
    siftDown(slot);
  }

  private static int hash(int database, byte[] array, int offset, int length) {
    int hash = database;
    for (int i = offset; i < offset + length; i++) {
      hash = 31 * hash + array[i];
    }
    return hash ^ hash >>> 16 ^ hash >>> 8;
  }

  private @Nullable Slot find(int hash, int database, byte[] array, int offset, int length) {
    Slot slot = chains[hash & (chains.length - 1)];
    while (slot != null
        && !(slot.hash == hash
            && slot.database == database
            && Arrays.equals(slot.key, 0, slot.key.length, array, offset, offset + length))) {
      slot = slot.next;
    }
    return slot;
  }

  private Slot grow(byte[] key) {
    Slot slot = new Slot(key);
    slot.at = size;
    heap[size++] = slot;
    // The new slot has a count of 0, so move it to the top of the min-heap.
    for (int at = slot.at; at > 0; at = (at - 1) / 2) {
      swap(at, (at - 1) / 2);
    }
    return slot;
  }

  /** Reassigns the slot with the lowest count to a new key. */
  private Slot replace(byte[] key) {
    Slot lowest = heap[0];
    unchain(lowest);
    lowest.key = key;
    lowest.error = lowest.count;
    return lowest;
  }

  private void unchain(Slot slot) {
    int chain = slot.hash & (chains.length - 1);
    Slot before = chains[chain];
    if (before == slot) {
      chains[chain] = slot.next;
      return;
    }
    while (before != null && before.next != slot) {
      before = before.next;
    }
    if (before != null) {
      before.next = slot.next;
    }
  }

  private void siftDown(Slot slot) {
    while (true) {
      int child = 2 * slot.at + 1;
      if (child + 1 < size && heap[child + 1].count < heap[child].count) {
        child++;
      }
      if (child >= size || heap[child].count >= slot.count) {
        return;
      }
      swap(slot.at, child);
    }
  }

  private void swap(int one, int other) {
    Slot moved = heap[one];
    heap[one] = heap[other];
    heap[other] = moved;
    heap[one].at = one;
    heap[other].at = other;
  }

  /** Returns the tracked keys and their counts, in no particular order. */
  List<KeyCount> counts() {
    List<KeyCount> all = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      Slot slot = heap[i];
      all.add(new KeyCount(slot.database, slot.key, slot.count, slot.error));
    }
    return all;
  }

  void clear() {
    Arrays.fill(chains, null);
    size = 0;
    total = 0;
  }
}
