package dev.trimaran.learn.parts;

import dev.trimaran.base.NodeId;

/**
 * Decides when a leader may serve a linearizable read (Raft dissertation, section 6.4). Your class
 * needs a public constructor that takes a {@link ReadLeader}. An instance serves one leader in one
 * term. When the leader steps down, the node rejects the reads that are still waiting.
 */
public interface Reads {

  /** Called when a read arrives. Pass its ID to {@link ReadLeader#serve} once that is safe. */
  void onRead(long id);

  /**
   * Called when a follower has answered a heartbeat of this term. The reply may be late or a
   * duplicate.
   *
   * @param round the latest round that had been started when the heartbeat was sent
   */
  void onHeartbeatReply(NodeId from, long round);

  /** Called when the commit index has advanced. */
  void onCommit();
}
