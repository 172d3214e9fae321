package dev.trimaran.raft.core.log;

import dev.trimaran.raft.core.model.Entry;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * A ring buffer of consecutive log entries. Appending, indexing and removing at either end take
 * O(1) per entry. {@link #slice} returns a new list that shares the immutable entries, so other
 * threads can keep reading that list after the ring has changed.
 */
final class EntryRing {

  private Entry[] slots = new Entry[64];
  private int head;
  private int size;
  private long first;

  private List<Entry> lastSlice = List.of();

  EntryRing(long firstIndex) {
    this.first = firstIndex;
  }

  long firstIndex() {
    return first;
  }

  /** Returns the index of the last entry, or {@code firstIndex - 1} if the ring is empty. */
  long lastIndex() {
    return first + size - 1;
  }

  boolean contains(long index) {
    return index >= first && index <= lastIndex();
  }

  Entry get(long index) {
    return slots[slot(index)];
  }

  void append(Entry entry) {
    if (size == slots.length) {
      grow();
    }
    slots[(head + size) & (slots.length - 1)] = entry;
    size++;
  }

  /** Removes the entry at {@code index} and all later entries. */
  void truncateFrom(long index) {
    lastSlice = List.of();
    while (size > 0 && lastIndex() >= index) {
      clear(lastIndex());
      size--;
    }
  }

  /** Drops the entries before {@code index}. */
  void dropBefore(long index) {
    lastSlice = List.of();
    while (size > 0 && first < index) {
      clear(first);
      head = (head + 1) & (slots.length - 1);
      first++;
      size--;
    }
  }

  void reset(long firstIndex) {
    truncateFrom(first);
    head = 0;
    first = firstIndex;
  }

  /** Returns an immutable list of the entries from {@code from} to {@code to}, inclusive. */
  List<Entry> slice(long from, long to) {
    if (from > to) {
      return List.of();
    }
    int count = (int) (to - from + 1);
    if (lastSlice.size() == count && lastSlice.getFirst().index() == from) {
      return lastSlice; // reuse the list: the disk and each follower get the same batch
    }
    var copy = new Entry[count];
    int start = slot(from);
    int run = Math.min(count, slots.length - start);
    System.arraycopy(slots, start, copy, 0, run);
    System.arraycopy(slots, 0, copy, run, count - run);
    lastSlice = Collections.unmodifiableList(Arrays.asList(copy));
    return lastSlice;
  }

  private int slot(long index) {
    return (head + (int) (index - first)) & (slots.length - 1);
  }

  @SuppressWarnings("NullAway") // an empty slot is never read
  private void clear(long index) {
    slots[slot(index)] = null;
  }

  private void grow() {
    var larger = new Entry[slots.length * 2];
    int run = slots.length - head;
    System.arraycopy(slots, head, larger, 0, run);
    System.arraycopy(slots, 0, larger, run, head);
    slots = larger;
    head = 0;
  }
}
