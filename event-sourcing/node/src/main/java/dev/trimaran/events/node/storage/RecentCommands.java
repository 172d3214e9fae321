package dev.trimaran.events.node.storage;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.events.node.memory.CacheShare;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A size-limited cache of the most recent commands in the log. Subscribers at the end of the log
 * read from this cache instead of from disk. The cache holds the encoded commands without copying
 * them. A command is decoded only when it is read.
 */
final class RecentCommands {

  /** The memory used per command in addition to its bytes. */
  private static final int COMMAND_OVERHEAD_BYTES = 104;

  private static final int INITIAL_CAPACITY = 1024;
  private static final ByteBuffer NONE = ByteBuffer.allocate(0);

  private final CacheShare share;
  private long[] entries = new long[INITIAL_CAPACITY];
  private ByteBuffer[] commands = new ByteBuffer[INITIAL_CAPACITY];
  private int oldest;
  private int size;
  private long bytes;

  RecentCommands(CacheShare share) {
    this.share = share;
  }

  synchronized void add(long entry, ByteBuffer command) {
    long limit = share.limitBytes();
    if (heapBytes(command) > limit) {
      return;
    }
    if (size == entries.length) {
      resize(size * 2);
    }
    int slot = slot(size++);
    entries[slot] = entry;
    commands[slot] = command;
    bytes += heapBytes(command);
    trim(limit);
  }

  private static long heapBytes(ByteBuffer command) {
    return HeapSizes.ofArray(command.capacity()) + COMMAND_OVERHEAD_BYTES;
  }

  /** Evicts what exceeds the current share. */
  synchronized void trim() {
    trim(share.limitBytes());
  }

  private void trim(long limit) {
    while (bytes > limit) {
      removeOldest();
    }
    while (entries.length > INITIAL_CAPACITY && size < entries.length / 4) {
      resize(entries.length / 2);
    }
    share.publish(bytes);
  }

  synchronized void close() {
    clear();
    share.close();
  }

  /**
   * Returns the command in a log entry, or null if it is not cached. A command is not cached if it
   * was evicted or if it recorded no events.
   */
  synchronized @Nullable ByteBuffer get(long entry) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries[slot(middle)] < entry) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    boolean found = low < size && entries[slot(low)] == entry;
    return found ? commands[slot(low)].duplicate() : null;
  }

  synchronized void removeThrough(long entry) {
    while (size > 0 && entries[oldest] <= entry) {
      removeOldest();
    }
  }

  private void removeOldest() {
    bytes -= heapBytes(commands[oldest]);
    commands[oldest] = NONE;
    oldest = slot(1);
    size--;
  }

  synchronized void clear() {
    Arrays.fill(commands, NONE);
    oldest = 0;
    size = 0;
    bytes = 0;
  }

  private int slot(int number) {
    return (oldest + number) & (entries.length - 1);
  }

  private void resize(int capacity) {
    long[] moreEntries = new long[capacity];
    ByteBuffer[] moreCommands = new ByteBuffer[capacity];
    for (int i = 0; i < size; i++) {
      moreEntries[i] = entries[slot(i)];
      moreCommands[i] = commands[slot(i)];
    }
    entries = moreEntries;
    commands = moreCommands;
    oldest = 0;
  }
}
