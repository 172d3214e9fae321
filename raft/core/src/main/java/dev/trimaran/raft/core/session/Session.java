package dev.trimaran.raft.core.session;

import dev.trimaran.base.Checks;
import org.jspecify.annotations.Nullable;

/**
 * The stored command results of one client session. The lowest sequence number for which the client
 * is still waiting is called the low-water mark. Results with lower sequence numbers are discarded.
 *
 * <p>Results are stored in a ring buffer that is indexed by sequence number and grows as needed. An
 * empty slot means that the command has not been applied yet.
 */
final class Session<R> {

  private static final int INITIAL_CAPACITY = 16;

  private @Nullable Object[] results = new @Nullable Object[INITIAL_CAPACITY];
  private long lowest;
  private long highest;
  private long lastApplied;

  Session(long lowest) {
    this.lowest = lowest;
    this.highest = lowest - 1;
  }

  /**
   * Returns the low-water mark. The client is no longer waiting for any command with a lower
   * sequence number. It has either received the result or given up, so some of those commands may
   * never have been applied.
   */
  long lowest() {
    return lowest;
  }

  /**
   * Returns the highest sequence number that has been applied, or {@code lowest() - 1} if that is
   * higher.
   */
  long highest() {
    return highest;
  }

  /** Returns the log index of this session's most recent command. */
  long lastApplied() {
    return lastApplied;
  }

  void touch(long index) {
    lastApplied = index;
  }

  void acknowledgeBelow(long seq) {
    long end = Math.min(seq, highest + 1);
    for (long acknowledged = lowest; acknowledged < end; acknowledged++) {
      results[slot(acknowledged)] = null;
    }
    if (seq > lowest) {
      lowest = seq;
      highest = Math.max(highest, seq - 1);
    }
  }

  @SuppressWarnings("unchecked") // only record() writes to the array
  @Nullable R result(long seq) {
    return seq < lowest || seq > highest ? null : (R) results[slot(seq)];
  }

  void record(long seq, R result) {
    Checks.that(seq >= lowest, "an acknowledged command must not be applied again", seq, lowest);
    while (seq - lowest >= results.length) {
      grow();
    }
    results[slot(seq)] = result;
    highest = Math.max(highest, seq);
  }

  int count() {
    int count = 0;
    for (long seq = lowest; seq <= highest; seq++) {
      count += results[slot(seq)] == null ? 0 : 1;
    }
    return count;
  }

  private int slot(long seq) {
    return (int) seq & (results.length - 1);
  }

  private void grow() {
    var old = results;
    int oldMask = old.length - 1;
    results = new @Nullable Object[old.length * 2];
    for (long seq = lowest; seq <= highest; seq++) {
      results[slot(seq)] = old[(int) seq & oldMask];
    }
  }
}
