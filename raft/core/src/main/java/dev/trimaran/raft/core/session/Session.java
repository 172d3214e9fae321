package dev.trimaran.raft.core.session;

import dev.trimaran.base.Checks;
import org.jspecify.annotations.Nullable;

/**
 * The stored command results of one client session. The session keeps results from its low-water
 * mark upward; the low-water mark is the lowest sequence number for which the client is still
 * waiting.
 *
 * <p>Results are stored in a ring buffer that is indexed by sequence number and grows as needed. An
 * empty slot means that the command has not been applied yet.
 */
final class Session<R> {

  private static final int FIRST_CAPACITY = 16;

  private @Nullable Object[] results = new @Nullable Object[FIRST_CAPACITY];
  private long lowest;
  private long highest;
  private long lastApplied;

  Session(long lowest) {
    this.lowest = lowest;
    this.highest = lowest - 1;
  }

  /**
   * Returns the low-water mark. The proposer has acknowledged all lower sequence numbers, although
   * some of those commands may never have been applied.
   */
  long lowest() {
    return lowest;
  }

  /** Returns the highest sequence number that has been applied or acknowledged. */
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
