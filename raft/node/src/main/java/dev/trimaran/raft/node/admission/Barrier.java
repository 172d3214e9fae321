package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.View;
import org.jspecify.annotations.Nullable;

/**
 * The entering node's side of the protocol by which a node joins or rejoins a group.
 *
 * <p>The node asks the leader for a <em>barrier</em>, an empty entry, and the leader replies with
 * the entry's index. The node accepts entries only from that leader in that term. If the leader
 * changes, the node asks for a new barrier. The node has passed the barrier once it has stored the
 * entry and knows that the entry is committed. {@link dev.trimaran.raft.core.replication.Rejoin}
 * explains why the node may then vote.
 *
 * <p>The leader need not be a member that this node knows, because the node's log is incomplete.
 */
final class Barrier {

  private record Grant(NodeId leader, long term, long index) {}

  private @Nullable Grant grant;

  /** Records a leader's response, and returns whether it replaces the previous barrier. */
  boolean onResponse(NodeId from, Message.RejoinResponse response) {
    if (grant != null && response.term() <= grant.term()) {
      return false;
    }
    grant = new Grant(from, response.term(), response.barrier());
    return true;
  }

  /** Returns whether the current barrier was appended by the given leader in the given term. */
  boolean isFrom(@Nullable NodeId leader, long term) {
    return grant != null && grant.leader().equals(leader) && grant.term() == term;
  }

  boolean isPassed(View view) {
    return grant != null && isFrom(view.leader(), view.term()) && view.committed() >= grant.index();
  }
}
