package dev.trimaran.events.node.storage;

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
  private static final int COMMAND_OVERHEAD_BYTES = 32;

  private static final int INITIAL_CAPACITY = 1024;
  private static final byte[] NONE = {};

  private final long maxBytes;
  private long[] entries = new long[INITIAL_CAPACITY];
  private byte[][] commands = new byte[INITIAL_CAPACITY][];
  private int oldest;
  private int size;
  private long bytes;

  RecentCommands(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized void add(long entry, byte[] command) {
    if (size == entries.length) {
      grow();
    }
    int slot = slot(size++);
    entries[slot] = entry;
    commands[slot] = command;
    bytes += command.length + COMMAND_OVERHEAD_BYTES;
    while (bytes > maxBytes) {
      removeOldest();
    }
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
    return found ? ByteBuffer.wrap(commands[slot(low)]) : null;
  }

  synchronized void removeThrough(long entry) {
    while (size > 0 && entries[oldest] <= entry) {
      removeOldest();
    }
  }

  private void removeOldest() {
    bytes -= commands[oldest].length + COMMAND_OVERHEAD_BYTES;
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

  private void grow() {
    long[] moreEntries = new long[entries.length * 2];
    byte[][] moreCommands = new byte[entries.length * 2][];
    for (int i = 0; i < size; i++) {
      moreEntries[i] = entries[slot(i)];
      moreCommands[i] = commands[slot(i)];
    }
    entries = moreEntries;
    commands = moreCommands;
    oldest = 0;
  }
}
