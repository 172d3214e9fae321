package dev.trimaran.raft.core.election;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.quorum.VoteResult;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.Transitions;

/**
 * The candidate's side of an election (Raft paper, section 5.2). An election starts with a
 * pre-vote, in which the node checks that it could win before it increments its term (Ongaro's
 * dissertation, section 9.6).
 */
public final class Campaign {

  private Campaign() {}

  /**
   * Starts a pre-vote after an election timeout. A node that is not a voter, or that is installing
   * a snapshot, waits for another timeout instead.
   */
  public static void startPreVote(CoreState state) {
    if (!mayCampaign(state)) {
      Transitions.follow(state, null);
      return;
    }
    requestPreVotes(state);
  }

  /**
   * Starts a pre-vote on a node that is not a voter, after it has rejected a candidate whose log
   * ends in an earlier term. An uncommitted promotion in that log can make the candidate depend on
   * this node's vote, while its longer log keeps the other voters from winning. Only this node can
   * then win and overwrite the promotion.
   */
  static void unblockElection(CoreState state, Message.VoteRequest rejected) {
    if (rejected.term() > state.term()
        && rejected.lastTerm() < state.log().lastTerm()
        && state.role() instanceof Follower
        && !mayCampaign(state)
        && !state.incomingSnapshot().isInstalling()) {
      requestPreVotes(state);
    }
  }

  private static void requestPreVotes(CoreState state) {
    Transitions.toPreCandidate(state);
    var pre = (PreCandidate) state.role();
    if (pre.count(state.self(), true, state.quorum()) == VoteResult.WON) {
      startElection(state, false);
      return;
    }
    requestVotes(state, state.term() + 1, true, false);
  }

  /**
   * Starts an election at the leader's request (dissertation, section 3.10). The pre-vote is
   * skipped, because the other nodes are still in contact with the leader and would reject a
   * pre-vote request.
   */
  public static void startTransferElection(CoreState state) {
    if (mayCampaign(state)) {
      startElection(state, true);
    }
  }

  static void startElection(CoreState state, boolean transfer) {
    Transitions.toCandidate(state);
    // The node's vote for itself must be durable before it is counted or other votes are requested.
    // Otherwise the node could crash, restart and vote again in the same term.
    var ownVote = new Message.VoteResponse(state.term(), false, true);
    state.sendWhenDurable(state.self(), ownVote);
    requestVotes(state, state.term(), false, transfer);
  }

  /**
   * Returns whether this node may stand for election. A former voter may do so while its demotion
   * is uncommitted. The new voters may lack that entry and still need this node's vote, which they
   * cannot get with a shorter log. Only this node can then win, although its own vote does not
   * count (dissertation, section 4.2.2).
   */
  private static boolean mayCampaign(CoreState state) {
    boolean voter = state.membership().current().isVoter(state.self());
    return (voter || state.wasVoterBeforeUncommittedChange())
        && !state.incomingSnapshot().isInstalling();
  }

  private static void requestVotes(CoreState state, long term, boolean pre, boolean transfer) {
    var log = state.log();
    var voteRequest = new Message.VoteRequest(term, pre, transfer, log.lastIndex(), log.lastTerm());
    for (NodeId voter : state.membership().current().members()) {
      if (voter.equals(state.self()) || !state.membership().current().isVoter(voter)) {
        continue;
      }
      if (pre) {
        state.out().send(voter, voteRequest);
      } else {
        state.sendWhenDurable(voter, voteRequest);
      }
    }
  }
}
