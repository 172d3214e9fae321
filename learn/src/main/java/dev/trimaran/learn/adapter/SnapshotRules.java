package dev.trimaran.learn.adapter;

import dev.trimaran.learn.parts.Chunk;
import dev.trimaran.learn.parts.CompactedLog;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/** The built-in {@link Snapshots} (Raft paper, figure 13). */
final class SnapshotRules implements Snapshots {

  private final CompactedLog log;

  /**
   * The part of the incoming file that has been written: an empty chunk at the end of that part.
   */
  private Chunk end = new Chunk(0, 0, 0, 0);

  SnapshotRules(CompactedLog log) {
    this.log = log;
  }

  @Override
  public boolean mustSendSnapshot(long prevLogIndex) {
    return prevLogIndex < log.base();
  }

  /** Compacted entries are committed, so they are known to match the leader's log. */
  @Override
  public AppendEntries trim(AppendEntries request) {
    long base = log.base();
    if (request.prevLogIndex() >= base) {
      return request;
    }
    List<Entry> rest = request.entries().stream().filter(entry -> entry.index() > base).toList();
    return new AppendEntries(request.term(), base, log.termAt(base), rest, request.leaderCommit());
  }

  @Override
  public boolean alreadyHas(long lastIndex, long lastTerm) {
    return lastIndex <= log.commitIndex()
        || (lastIndex <= log.lastIndex() && log.termAt(lastIndex) == lastTerm);
  }

  @Override
  public boolean accept(Chunk chunk) {
    boolean sameFile = chunk.term() == end.term() && chunk.lastIndex() == end.lastIndex();
    long expected = sameFile ? end.offset() : 0;
    boolean accepted = chunk.offset() == expected;
    end = new Chunk(chunk.term(), chunk.lastIndex(), expected + (accepted ? chunk.length() : 0), 0);
    return accepted;
  }

  @Override
  public long nextOffset() {
    return end.offset();
  }
}
