package dev.trimaran.learn.parts;

import dev.trimaran.learn.raft.AppendEntries;

/**
 * Keeps replication working when nodes replace the start of their logs with snapshots (Raft paper,
 * section 7). Your class needs a public constructor that takes a {@link CompactedLog}. After a
 * crash, a new instance is created.
 */
public interface Snapshots {

  /**
   * Returns whether the leader must send its snapshot instead of an AppendEntries request with this
   * previous index.
   */
  boolean mustSendSnapshot(long prevLogIndex);

  /**
   * Returns an equivalent request that does not refer to entries that this follower has compacted.
   * Your Raft receives the returned request.
   */
  AppendEntries trim(AppendEntries request);

  /**
   * Returns whether this follower does not need the snapshot that ends with this entry. The
   * follower then keeps its log and reports success. Otherwise, installing discards the whole log.
   */
  boolean alreadyHas(long lastIndex, long lastTerm);

  /**
   * Returns whether to write this chunk to the snapshot file. If you accept a chunk at offset 0,
   * the node starts a new file. Chunks come from the current leader, and may be lost, duplicated or
   * reordered. The node installs the snapshot after it has written the final chunk.
   */
  boolean accept(Chunk chunk);

  /**
   * Returns the offset that the leader should send next, for the snapshot of the chunk that was
   * last passed to {@link #accept}.
   */
  long nextOffset();
}
