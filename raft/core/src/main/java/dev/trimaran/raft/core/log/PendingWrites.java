package dev.trimaran.raft.core.log;

import dev.trimaran.base.Checks;
import java.util.ArrayDeque;

/**
 * The disk writes that are not yet durable, identified by sequence number.
 *
 * <p>When the log is truncated, a pending write must no longer mark the removed indexes as durable.
 * A different entry may be appended at one of those indexes, and that entry is durable only once
 * its own write completes (the ABA problem).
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
   * Removes all writes up to {@code sequence}. Returns the highest log index that those writes made
   * durable, or 0 if no write was removed.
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
