package dev.trimaran.raft.node.driver;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.raft.core.model.Entry;
import java.util.Arrays;
import java.util.List;

/**
 * The heap that the entries of the in-memory log use. The sizes are taken from the core's writes,
 * so they are also known for an application's own consensus implementation.
 */
final class LogSizes {

  /** The entry object, and its slots in the log and in this class. */
  private static final int ENTRY_OVERHEAD_BYTES = 64;

  private static final int MIN_CAPACITY = 64;

  /** {@code sums[i] - sums[0]} is the size of the first {@code i <= count} entries. */
  private long[] sums = new long[MIN_CAPACITY];

  private long first = 1;
  private int count;

  /** Adds consecutive entries, which replace any entries from their first index onward. */
  void append(List<Entry> entries) {
    if (entries.isEmpty()) {
      return;
    }
    long index = entries.getFirst().index();
    if (index < first || index > first + count) {
      first = index;
    }
    count = (int) (index - first);
    if (count + entries.size() >= sums.length) {
      sums = Arrays.copyOf(sums, 2 * (count + entries.size()));
    }
    for (Entry entry : entries) {
      sums[count + 1] = sums[count] + ENTRY_OVERHEAD_BYTES + HeapSizes.ofArray(entry.data().length);
      count++;
    }
  }

  /** Keeps only the entries in the given range, inclusive. */
  void retain(long firstIndex, long lastIndex) {
    count = Math.clamp(lastIndex + 1 - first, 0, count);
    if (firstIndex > first) {
      int dropped = (int) Math.min(firstIndex - first, count);
      count -= dropped;
      first = firstIndex;
      sums = Arrays.copyOfRange(sums, dropped, dropped + count + MIN_CAPACITY);
    }
  }

  long bytes() {
    return sums[count] - sums[0];
  }

  long bytesUpTo(long index) {
    return sums[Math.clamp(index + 1 - first, 0, count)] - sums[0];
  }

  /** Returns the lowest index such that the entries from it to {@code last} fit into the size. */
  long firstWithin(long last, long maxBytes) {
    int found = Arrays.binarySearch(sums, 0, count + 1, sums[0] + bytesUpTo(last) - maxBytes);
    return first + (found >= 0 ? found : -found - 1);
  }
}
