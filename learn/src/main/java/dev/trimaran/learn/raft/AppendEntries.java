package dev.trimaran.learn.raft;

import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/** A leader sends the entries that follow {@code prevLogIndex}; none in a heartbeat (figure 2). */
public record AppendEntries(
    long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit) {

  public AppendEntries {
    entries = List.copyOf(entries);
  }
}
