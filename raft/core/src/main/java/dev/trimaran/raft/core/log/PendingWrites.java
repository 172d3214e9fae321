package dev.trimaran.raft.core.log;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;

/**
 * Disk writes that are not yet durable, identified by sequence number. When the log is truncated,
 * pending writes no longer count for the removed indexes. A different entry may be written at the
 * same index, and only that later write makes it durable (the ABA problem).
 */
final class PendingWrites {

  /** A pending write. Once it completes, the log is durable up to {@code lastIndex}. */
  private static final class Write {
    final long sequence;
    long lastIndex;

    Write(long sequence, long lastIndex) {
      this.sequence = sequence;
      this.lastIndex = lastIndex;
    }
  }

  private final ArrayDeque<Write> outstanding = new ArrayDeque<>();

  void issued(long sequence, long lastIndex) {
    Checks.that(
        outstanding.isEmpty() || outstanding.getLast().sequence < sequence,
        "write sequence numbers must increase");
    outstanding.addLast(new Write(sequence, lastIndex));
  }

  /**
   * Removes all writes up to {@code sequence} and returns the highest index that they made durable,
   * or 0 if there were none.
   */
  long completed(long sequence) {
    long index = 0;
    while (!outstanding.isEmpty() && outstanding.getFirst().sequence <= sequence) {
      index = Math.max(index, outstanding.removeFirst().lastIndex);
    }
    return index;
  }

  void truncateFrom(long fromIndex) {
    for (Write write : outstanding) {
      write.lastIndex = Math.min(write.lastIndex, fromIndex - 1);
    }
  }
}
