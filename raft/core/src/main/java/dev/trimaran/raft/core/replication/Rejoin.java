package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The leader's side of the protocol that admits a member whose stored log and vote are missing or
 * incomplete. Such a member is said to be <em>rejoining</em>. It may have acknowledged entries or
 * cast a vote that it no longer remembers, so it cannot safely take part in Raft right away. A new
 * member enters in the same way, because an empty directory does not show whether it is the node's
 * first.
 *
 * <p>When the leader learns of the loss, it appends an empty entry called the <em>barrier</em>.
 * Until the other voters have committed the barrier, the leader does not count the rejoining member
 * toward any quorum, and toward neither half of a joint quorum. This applies to committing entries,
 * to confirming reads and to the leader's periodic quorum check.
 *
 * <p>The rejoining member, in turn, does not vote, does not start elections and acknowledges
 * entries only to the leader that appended its barrier. These restrictions end once the member has
 * stored the barrier and knows that the barrier is committed. Both must happen in the term T in
 * which the barrier was appended.
 *
 * <p>The safety argument does not depend on who the voters are, so it holds during membership
 * changes:
 *
 * <ol>
 *   <li>Until the barrier is committed, nothing that the member has sent since the data loss counts
 *       toward a quorum. The group behaves as if the member had crashed with its disk intact, and
 *       all of Raft's guarantees hold.
 *   <li>The barrier was appended after the data loss and is committed in term T. By Leader
 *       Completeness, every leader of a later term has the barrier. A candidate that received the
 *       member's forgotten vote for a later term had requested it before the barrier existed. That
 *       candidate lacks the barrier and cannot win, so a second vote in its term is harmless.
 *   <li>For the same reason, no leader of a later term existed before the data loss. Every
 *       forgotten acknowledgment therefore went to the leader of T or of an earlier term. If it
 *       helped or still helps to commit an entry, the leader of T has that entry before the
 *       barrier, and the member gets the entry back when it stores the log up to the barrier.
 * </ol>
 */
public final class Rejoin {

  private Rejoin() {}

  /**
   * Handles a rejoin request and replies with the index of the barrier. A new barrier is appended
   * unless an earlier barrier for this member is still uncommitted.
   */
  public static void onRequest(CoreState state, NodeId from) {
    Leader leader = state.leaderState();
    if (leader == null || leader.follower(from) == null) {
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

  /**
   * Asks each member that should have finished rejoining to confirm this. A membership change must
   * not rely on the member before then: if it still needed a barrier, and the new voters had no
   * majority without it, that barrier could never be committed.
   *
   * <p>The question is a pre-vote request for the current term. Every node rejects such a request
   * without changing its state, but a rejoining node does not respond at all.
   */
  static void requestConfirmations(CoreState state, Leader leader) {
    for (var follower : leader.followers().entrySet()) {
      if (follower.getValue().mayHaveRejoined()) {
        var question = new Message.VoteRequest(state.term(), true, false, 0, 0);
        state.out().send(follower.getKey(), question);
      }
    }
  }

  /** Treats a response to a vote request as proof that its sender is no longer rejoining. */
  public static void onVoteResponse(CoreState state, NodeId from) {
    Leader leader = state.leaderState();
    Progress progress = leader == null ? null : leader.follower(from);
    if (progress != null && progress.mayHaveRejoined()) {
      progress.finishRejoin();
    }
  }
}
