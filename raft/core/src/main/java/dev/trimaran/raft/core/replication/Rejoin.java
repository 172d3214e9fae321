package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The leader's side of the protocol that readmits a voter that has lost its log and its vote.
 *
 * <p>When the leader learns of the loss, it appends an entry called the barrier. It excludes the
 * voter from all quorums (commits, reads and check-quorum) until the other voters have committed
 * the barrier without it. The voter, in turn, does not vote, start elections or acknowledge any
 * other leader until it has stored the barrier and has learned, in the same term, that the barrier
 * is committed.
 *
 * <p>To see why this is safe, let T be the leader's term and Q the majority that stored the barrier
 * in T. The rejoining voter is not in Q.
 *
 * <ol>
 *   <li>No committed entry is lost. Consider an entry that was committed with an acknowledgment
 *       that the voter sent before its loss. At least a majority minus one of the other voters also
 *       store that entry, so one of them is in Q. No member of Q had entered a term after T. The
 *       leader's log therefore contains the entry, and so does every log that contains the barrier.
 *   <li>A forgotten vote in a term after T cannot elect a leader. In addition to that vote, the
 *       candidate needs a majority minus one of the other voters. One of them is in Q and rejects a
 *       log without the barrier. If the candidate had won before Q stored the barrier, a member of
 *       Q would already have been in the later term and would have rejected the barrier.
 * </ol>
 */
public final class Rejoin {

  private Rejoin() {}

  /**
   * Handles a rejoin request: appends a barrier if the voter has none yet, and replies with its
   * index.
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
