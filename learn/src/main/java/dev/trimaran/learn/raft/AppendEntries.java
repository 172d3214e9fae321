package dev.trimaran.learn.raft;

import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/**
 * A leader's request to append the entries that follow {@code prevLogIndex} (figure 2 of the Raft
 * paper). In a heartbeat, the list of entries is empty.
 */
public record AppendEntries(
    long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit) {

  public AppendEntries {
    entries = List.copyOf(entries);
  }
}
