package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The leader's side of the protocol that readmits a voter after it has lost its stored log and
 * vote. Such a voter is said to be <em>rejoining</em>. It may have acknowledged entries or cast a
 * vote that it no longer remembers, so it cannot safely take part in Raft right away.
 *
 * <p>When the leader learns of the loss, it appends an empty entry called the <em>barrier</em>.
 * Until the other voters have committed the barrier, the leader does not count the rejoining voter
 * toward any quorum. This applies to committing entries, to confirming reads and to the leader's
 * periodic quorum check.
 *
 * <p>The rejoining voter, in turn, does not vote, does not start elections and acknowledges entries
 * only to the leader that appended its barrier. These restrictions end once the voter has stored
 * the barrier and knows that the barrier is committed. Both must happen in the term in which the
 * barrier was appended.
 *
 * <p>To see why this is safe, let T be that term, and let Q be the majority that stored the barrier
 * during T. The rejoining voter is not in Q. Every other majority overlaps Q, so it contains a
 * member of Q, which has not lost any data.
 *
 * <ol>
 *   <li>No leader was elected for a term after T before the data loss. Such a leader would have
 *       needed a vote from a member of Q. That member would then have been in a later term and
 *       would have rejected the barrier.
 *   <li>No committed entry is lost. Suppose that the rejoining voter acknowledged an entry before
 *       the data loss, and that the acknowledgment helped to commit the entry. By point 1, the
 *       acknowledgment went to the leader of T or of an earlier term. The leader of T therefore has
 *       the entry (Leader Completeness), at an index before the barrier. The rejoining voter gets
 *       the entry back when it stores the log up to the barrier.
 *   <li>A forgotten vote cannot elect a leader for a term after T. The candidate requested that
 *       vote before the data loss, so its log did not contain the barrier. To win, the candidate
 *       also needs a vote from a member of Q. As in point 1, that member cannot have voted in the
 *       later term before storing the barrier. After storing the barrier, the member rejects the
 *       candidate, whose log is less up to date than its own.
 * </ol>
 */
public final class Rejoin {

  private Rejoin() {}

  /**
   * Handles a rejoin request and replies with the index of the barrier. A new barrier is appended
   * unless an earlier barrier for this voter is still uncommitted.
   */
  public static void onRequest(CoreState state, NodeId from) {
    Leader leader = state.leaderState();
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
