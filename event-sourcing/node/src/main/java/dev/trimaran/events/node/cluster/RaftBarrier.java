package dev.trimaran.events.node.cluster;

import dev.trimaran.events.node.model.ReadBarrier;
import dev.trimaran.raft.node.RaftNode;
import java.util.concurrent.CompletableFuture;

/**
 * A read barrier that waits until the local node has applied everything its Raft group has
 * committed.
 */
public record RaftBarrier(RaftNode raft) implements ReadBarrier {

  @Override
  public CompletableFuture<Long> reached() {
    return raft.readIndex();
  }

  @Override
  public boolean isReached() {
    return raft.isCurrent();
  }
}
