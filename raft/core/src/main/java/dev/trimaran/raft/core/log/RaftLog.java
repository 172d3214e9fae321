package dev.trimaran.raft.core.log;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.SnapshotMeta;
import java.util.List;

/**
 * The in-memory log and its indexes. Invariant: {@code firstIndex - 1 <= snapshot <= applied <=
 * committed <= durable <= last}.
 *
 * <p>There are two commit indexes:
 *
 * <ul>
 *   <li>{@link #knownCommit} is the commit index as the Raft paper defines it. It can be greater
 *       than this node's durable index, because other nodes may form a quorum before this node's
 *       disk write completes.
 *   <li>{@link #committed} is the smaller of {@code knownCommit} and the durable index. Entries are
 *       applied only up to this index.
 * </ul>
 */
public final class RaftLog {

  /** The term reported for an index that is not in this log. */
  public static final long UNKNOWN_TERM = -1;

  private final EntryRing entries;
  private final PendingWrites writes = new PendingWrites();
  private final Retention retention;
  private long termBeforeFirst;
  private long snapshotIndex;
  private long snapshotTerm;
  private long applied;

  /**
   * The index of the last entry passed to the state machine, which may not have applied it yet.
   * Invariant: {@code applied <= applying}.
   */
  private long applying;

  /** The highest index known to be committed, whether or not it is durable locally. */
  private long knownCommit;

  private long durable;

  /**
   * The index of the last entry submitted for writing to disk. Invariant: {@code durable <= issued
   * <= last}.
   */
  private long issued;

  public RaftLog(Restored restored) {
    SnapshotMeta meta = restored.snapshot();
    List<Entry> stored = restored.entries();
    retention = restored.retention();
    snapshotIndex = meta == null ? 0 : meta.index();
    snapshotTerm = meta == null ? 0 : meta.term();
    long first = stored.isEmpty() ? snapshotIndex + 1 : stored.getFirst().index();
    Checks.that(first <= snapshotIndex + 1, "the stored log has a gap", first, snapshotIndex);
    if (!continuesSnapshot(stored, first)) {
      Checks.that(
          !isKept(), "a log that is never compacted must contain the entries of its snapshot");
      stored = List.of(); // the node crashed while installing the snapshot
      first = snapshotIndex + 1;
    }
    entries = new EntryRing(first);
    termBeforeFirst = first - 1 == snapshotIndex ? snapshotTerm : first == 1 ? 0 : UNKNOWN_TERM;
    for (Entry entry : stored) {
      Checks.that(entry.index() == lastIndex() + 1, "stored entries must be consecutive");
      entries.append(entry);
    }
    applied = snapshotIndex;
    applying = snapshotIndex;
    knownCommit = snapshotIndex;
    durable = lastIndex();
    issued = lastIndex();
  }

  private boolean continuesSnapshot(List<Entry> stored, long first) {
    if (stored.isEmpty() || first == snapshotIndex + 1) {
      return true;
    }
    long offset = snapshotIndex - first;
    return offset < stored.size() && stored.get((int) offset).term() == snapshotTerm;
  }

  public long firstIndex() {
    return entries.firstIndex();
  }

  /**
   * Returns whether the disk keeps the entire log from index 1, including entries no longer in
   * memory.
   */
  public boolean isKept() {
    return retention == Retention.KEEP;
  }

  public long lastIndex() {
    return entries.lastIndex();
  }

  public long lastTerm() {
    return termAt(lastIndex());
  }

  public long snapshotIndex() {
    return snapshotIndex;
  }

  public long applied() {
    return applied;
  }

  /** Returns whether the state machine has received entries that it has not yet applied. */
  public boolean isApplying() {
    return applying > applied;
  }

  /** Returns the highest index that is both committed and durable on this node. */
  public long committed() {
    return Math.min(knownCommit, durable);
  }

  /**
   * Returns the highest index known to be committed, even if it is not yet durable on this node.
   */
  public long knownCommit() {
    return knownCommit;
  }

  public long durable() {
    return durable;
  }

  /** Returns the term of the entry at {@code index}, or {@link #UNKNOWN_TERM}. */
  public long termAt(long index) {
    if (entries.contains(index)) {
      return entries.get(index).term();
    }
    if (index == 0) {
      return 0;
    }
    if (index == snapshotIndex) {
      return snapshotTerm;
    }
    return index == firstIndex() - 1 ? termBeforeFirst : UNKNOWN_TERM;
  }

  public boolean matches(long index, long term) {
    return termAt(index) == term;
  }

  /**
   * Returns whether a candidate's log is at least as up to date as this log. The terms of the last
   * entries are compared first, and then their indexes.
   *
   * <p>Every committed entry is stored on a majority of the nodes. If a majority finds the
   * candidate up to date, then the candidate has all committed entries (Raft paper, section 5.4.1).
   */
  public boolean isUpToDate(long candidateLastIndex, long candidateLastTerm) {
    long ownTerm = lastTerm();
    return candidateLastTerm > ownTerm
        || (candidateLastTerm == ownTerm && candidateLastIndex >= lastIndex());
  }

  /**
   * Returns the last index at which this follower's log may match the leader's log. This is the
   * largest index up to {@code index} whose entry has a term of at most {@code term}.
   *
   * <p>A follower that rejects an AppendEntries request sends the result as a hint, so that the
   * leader can skip a whole range of conflicting entries. The search stops at the commit index,
   * because committed entries always match the leader's log.
   */
  public long lastPossibleMatch(long index, long term) {
    long candidate = Math.min(index, lastIndex());
    while (candidate > knownCommit && termAt(candidate) > term) {
      candidate--;
    }
    return Math.max(candidate, Math.min(index, knownCommit));
  }

  /**
   * Returns the last index at which the leader's log may match a follower's log. The arguments are
   * the hint from the follower's rejection; see {@link #lastPossibleMatch}.
   */
  public long lastPossibleMatchFor(long hintIndex, long hintTerm) {
    long candidate = Math.min(hintIndex, lastIndex());
    while (candidate > 0 && termAt(candidate) > hintTerm) {
      candidate--;
    }
    return candidate;
  }

  public Entry entry(long index) {
    Checks.that(entries.contains(index), "the entry must be in memory", index, firstIndex());
    return entries.get(index);
  }

  public void append(Entry entry) {
    Checks.that(
        entry.index() == lastIndex() + 1,
        "a new entry must directly follow the last entry",
        entry.index(),
        lastIndex());
    Checks.that(
        entry.term() >= lastTerm(),
        "terms in the log must never decrease",
        entry.term(),
        lastTerm());
    entries.append(entry);
  }

  /**
   * Removes the entry at {@code index} and all later entries. Committed entries must never be
   * removed.
   */
  public void truncateFrom(long index) {
    Checks.that(
        index > knownCommit, "a committed entry must never be truncated", index, knownCommit);
    entries.truncateFrom(index);
    writes.truncateFrom(index);
    durable = Math.min(durable, index - 1);
    issued = Math.min(issued, index - 1);
  }

  /**
   * Returns a batch of entries that starts at {@code from} and stays within both limits. The first
   * entry is included even if it alone exceeds {@code maxBytes}.
   */
  public List<Entry> batch(long from, int maxEntries, int maxBytes) {
    long to = from - 1;
    long bytes = 0;
    long end = Math.min(lastIndex(), from + maxEntries - 1);
    while (to < end) {
      bytes += entries.get(to + 1).data().length;
      if (bytes > maxBytes && to >= from) {
        break;
      }
      to++;
    }
    return entries.slice(from, to);
  }

  public boolean hasUnsubmittedEntries() {
    return issued < lastIndex();
  }

  /**
   * Returns the entries appended since the last disk write, and records that they belong to the
   * write with the given sequence number.
   */
  public List<Entry> issue(long sequence) {
    List<Entry> batch = entries.slice(issued + 1, lastIndex());
    issued = lastIndex();
    writes.add(sequence, issued);
    return batch;
  }

  /** Records that all writes up to {@code sequence} are durable. */
  public void persisted(long sequence) {
    durable = Math.max(durable, writes.removeCompleted(sequence));
  }

  /** Records that a quorum has stored the log up to {@code index}. */
  public void commitTo(long index) {
    Checks.that(
        index <= lastIndex(), "the commit index must be within the log", index, lastIndex());
    knownCommit = Math.max(knownCommit, index);
  }

  /**
   * Returns the committed entries that have not yet been handed to the state machine. Each entry is
   * returned only once.
   */
  public List<Entry> takeCommitted() {
    long to = committed();
    if (to <= applying) {
      return List.of();
    }
    List<Entry> batch = entries.slice(applying + 1, to);
    applying = to;
    return batch;
  }

  public void applied(long index) {
    Checks.that(
        index <= applying,
        "an applied entry must have been passed to the state machine",
        index,
        applying);
    applied = Math.max(applied, index);
  }

  /**
   * Removes entries from memory after this node has taken a snapshot. Entries after the snapshot
   * are always kept. Of the entries that the snapshot covers, the most recent are kept too, back to
   * the index {@code retainFrom} and up to a total size of {@code retainedBytes}.
   */
  public void compact(SnapshotMeta meta, long retainFrom, long retainedBytes) {
    Checks.that(
        meta.index() <= applied,
        "a snapshot must cover only applied entries",
        meta.index(),
        applied);
    long first = meta.index() + 1;
    long bytes = 0;
    while (first > Math.max(firstIndex(), retainFrom)) {
      bytes += entries.get(first - 1).data().length;
      if (bytes > retainedBytes) {
        break;
      }
      first--;
    }
    termBeforeFirst = termAt(first - 1);
    snapshotIndex = meta.index();
    snapshotTerm = meta.term();
    entries.dropBefore(first);
  }

  /** Discards the entire log after a snapshot has been installed (Raft paper, figure 13). */
  public void reset(SnapshotMeta meta) {
    Checks.that(!isKept(), "a log that is never compacted must not be reset");
    Checks.that(
        meta.index() > knownCommit,
        "an installed snapshot must be beyond the commit index",
        meta.index(),
        knownCommit);
    writes.truncateFrom(1);
    entries.reset(meta.index() + 1);
    termBeforeFirst = meta.term();
    snapshotIndex = meta.index();
    snapshotTerm = meta.term();
    applied = snapshotIndex;
    applying = snapshotIndex;
    knownCommit = snapshotIndex;
    durable = snapshotIndex;
    issued = snapshotIndex;
  }

  /** Checks the order of the indexes. Called after every input. */
  public void check() {
    Checks.that(
        firstIndex() - 1 <= snapshotIndex, "first <= snapshot", firstIndex(), snapshotIndex);
    Checks.that(snapshotIndex <= applied, "snapshot <= applied", snapshotIndex, applied);
    Checks.that(applied <= committed(), "applied <= committed", applied, committed());
    Checks.that(committed() <= durable, "committed <= durable", committed(), durable);
    Checks.that(durable <= lastIndex(), "durable <= last", durable, lastIndex());
  }
}
