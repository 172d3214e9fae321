package dev.trimaran.learn.adapter;

import dev.trimaran.learn.parts.CompactedLog;
import dev.trimaran.learn.raft.Log;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.RaftLimits;
import java.util.List;

/**
 * Presents Trimaran's {@link RaftLog} to the learner's code as a log that is never compacted. The
 * term of a compacted entry is no longer known, so this class reports the term of the entry at
 * {@link #base} instead. That term may be wrong, so {@link CatchUp} intercepts any AppendEntries
 * request that refers to a compacted entry and sends a snapshot.
 */
final class LabLog implements Log, CompactedLog {

  private final RaftLog log;
  private final RaftLimits limits;
  private final Quorums quorums;
  private boolean ignoresCommits;

  LabLog(RaftLog log, RaftLimits limits, Quorums quorums) {
    this.quorums = quorums;
    this.log = log;
    this.limits = limits;
  }

  /** Sets whether {@link #commit} has no effect, because {@link MemberChanges} commits instead. */
  void ignoreCommits(boolean ignore) {
    ignoresCommits = ignore;
  }

  @Override
  public long base() {
    long before = log.firstIndex() - 1;
    return log.termAt(before) == RaftLog.UNKNOWN_TERM ? before + 1 : before;
  }

  @Override
  public long lastIndex() {
    return log.lastIndex();
  }

  @Override
  public long lastTerm() {
    return log.lastTerm();
  }

  @Override
  public long termAt(long index) {
    checkRange("termAt", index, 0, lastIndex());
    return log.termAt(index == 0 ? 0 : Math.max(index, base()));
  }

  @Override
  public List<Entry> entriesFrom(long index) {
    checkRange("entriesFrom", index, 1, lastIndex() + 1);
    return index < log.firstIndex() || index > lastIndex()
        ? List.of()
        : log.batch(index, limits.maxBatchEntries(), limits.maxBatchBytes());
  }

  @Override
  public void append(Entry entry) {
    if (entry.index() != lastIndex() + 1) {
      throw new IllegalArgumentException(
          "cannot append entry " + entry.index() + ", because the log ends at " + lastIndex());
    }
    if (entry.term() < lastTerm()) {
      throw new IllegalArgumentException(
          "cannot append an entry of term "
              + entry.term()
              + " after an entry of term "
              + lastTerm());
    }
    log.append(entry);
    quorums.appended(entry);
  }

  @Override
  public void truncateFrom(long index) {
    checkRange("truncateFrom", index, 1, lastIndex() + 1);
    if (index <= commitIndex()) {
      throw new IllegalArgumentException(
          "truncateFrom("
              + index
              + ") would remove committed entries; the commit index is "
              + commitIndex());
    }
    if (index <= lastIndex()) {
      log.truncateFrom(index);
      quorums.truncated(index);
    }
  }

  @Override
  public long commitIndex() {
    return log.knownCommit();
  }

  @Override
  public void commit(long index) {
    checkRange("commit", index, 0, lastIndex());
    if (!ignoresCommits) {
      log.commitTo(index);
    }
  }

  private void checkRange(String call, long index, long first, long last) {
    if (index < first || index > last) {
      throw new IllegalArgumentException(
          call
              + "("
              + index
              + ") is out of range; the log has "
              + lastIndex()
              + " entries, starting at index 1");
    }
  }
}
