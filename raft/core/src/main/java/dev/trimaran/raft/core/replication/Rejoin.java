package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The leader's side of the protocol that readmits a voter that has lost its log and its vote. Such
 * a voter is said to be <em>rejoining</em>.
 *
 * <p>When the leader learns of the loss, it appends an empty entry called the <em>barrier</em>. The
 * leader does not count the rejoining voter toward any quorum (for commits, reads or check-quorum)
 * until the other voters have committed the barrier.
 *
 * <p>The rejoining voter, in turn, does not vote, start elections or acknowledge any other leader.
 * This restriction ends when the voter has stored the barrier and has learned that the barrier is
 * committed. Both must happen in the term in which the barrier was appended.
 *
 * <p>To see why this is safe, let T be the leader's term, and let Q be the majority that stored the
 * barrier in T. The rejoining voter is not in Q.
 *
 * <ol>
 *   <li>No committed entry is lost. Suppose that an entry was committed with the help of an
 *       acknowledgment from the rejoining voter, sent before the data loss. The other voters that
 *       store the entry are at most one short of a majority, so at least one of them is in Q. When
 *       the members of Q stored the barrier, none of them had entered a term after T. The leader's
 *       log therefore contains the entry, and so does every log that contains the barrier.
 *   <li>A vote that the rejoining voter cast in a term after T, and then forgot, cannot elect a
 *       leader. The candidate's other votes would have to be at most one short of a majority, so
 *       one of them would have to come from a member of Q. Once that member has stored the barrier,
 *       it rejects a candidate whose log lacks the barrier. If the member had voted before storing
 *       the barrier, it would already have been in the later term and would have rejected the
 *       barrier.
 * </ol>
 */
public final class Rejoin {

  private Rejoin() {}

  /**
   * Handles a rejoin request. Appends a barrier entry unless this voter already has one, and
   * replies with the barrier's index.
   */
  public static void onRequest(CoreState state, NodeId from) {
    Leader leader = state.leading();
    if (leader == null || !state.membership().current().isVoter(from)) {
      return;
    }
    long barrier = leader.barrier(from);
    if (barrier == 0) {
      barrier = state.log().lastIndex() + 1;
      state.append(Entry.noop(barrier, state.term()));
    }
    leader.startRejoin(from, barrier, state.limits());
    state.out().send(from, new Message.RejoinResponse(state.term(), barrier));
  }
}
