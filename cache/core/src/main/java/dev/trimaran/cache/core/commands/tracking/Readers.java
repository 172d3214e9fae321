package dev.trimaran.cache.core.commands.tracking;

import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * The IDs of the clients that have read a key, in ascending order. When a client turns tracking
 * off, its ID is not removed immediately. Instead, all such stale IDs are removed when the array of
 * IDs is full, so the array stays smaller than twice the number of clients.
 */
final class Readers {

  private long[] ids = new long[1];
  private int count;

  /** Returns the memory of the IDs. */
  long bytes() {
    return (long) Long.BYTES * ids.length;
  }

  int count() {
    return count;
  }

  /**
   * Adds an ID, and returns the change in the number of IDs. The change can be negative, because
   * adding an ID may first remove several stale IDs.
   */
  int add(long id, LongPredicate isActive) {
    int at = Arrays.binarySearch(ids, 0, count, id);
    if (at >= 0) {
      return 0;
    }
    int before = count;
    if (count == ids.length) {
      purge(isActive);
      at = Arrays.binarySearch(ids, 0, count, id);
    }
    if (count == ids.length) {
      ids = Arrays.copyOf(ids, count + Math.max(1, count / 2));
    }
    int index = -at - 1;
    System.arraycopy(ids, index, ids, index + 1, count - index);
    ids[index] = id;
    count++;
    return count - before;
  }

  private void purge(LongPredicate isActive) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      if (isActive.test(ids[i])) {
        ids[kept++] = ids[i];
      }
    }
    count = kept;
  }

  void forEach(LongConsumer visitor) {
    for (int i = 0; i < count; i++) {
      visitor.accept(ids[i]);
    }
  }
}
