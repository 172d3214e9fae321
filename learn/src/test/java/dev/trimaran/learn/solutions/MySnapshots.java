package dev.trimaran.learn.solutions;

import dev.trimaran.learn.parts.Chunk;
import dev.trimaran.learn.parts.CompactedLog;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/** Figure 13 of the Raft paper. */
public final class MySnapshots implements Snapshots {

  private final CompactedLog log;
  private long fileTerm;
  private long fileIndex;
  private long written;

  public MySnapshots(CompactedLog log) {
    this.log = log;
  }

  @Override
  public boolean mustSendSnapshot(long prevLogIndex) {
    return prevLogIndex < log.base();
  }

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
    if (lastIndex <= log.commitIndex()) {
      return true;
    }
    return lastIndex <= log.lastIndex() && log.termAt(lastIndex) == lastTerm;
  }

  @Override
  public boolean accept(Chunk chunk) {
    if (chunk.term() != fileTerm || chunk.lastIndex() != fileIndex) {
      fileTerm = chunk.term();
      fileIndex = chunk.lastIndex();
      written = 0;
    }
    if (chunk.offset() != written) {
      return false;
    }
    written += chunk.length();
    return true;
  }

  @Override
  public long nextOffset() {
    return written;
  }
}
