package dev.trimaran.raft.core.log;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;

/**
 * The disk writes that are not yet durable, identified by sequence number.
 *
 * <p>The log may be truncated while a write is pending, and different entries may then be appended
 * at the removed indexes. When the old write completes, it must not mark those indexes as durable,
 * because the new entries have not been written yet (an instance of the ABA problem). Truncation
 * therefore lowers the last index of each pending write.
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

  void add(long sequence, long lastIndex) {
    Checks.that(
        outstanding.isEmpty() || outstanding.getLast().sequence < sequence,
        "write sequence numbers must increase");
    outstanding.addLast(new Write(sequence, lastIndex));
  }

  /**
   * Removes all writes up to {@code sequence}. Returns the highest log index that those writes made
   * durable, or 0 if no write was removed.
   */
  long removeCompleted(long sequence) {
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
