package dev.trimaran.raft.core.election;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.quorum.VoteResult;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.Transitions;

/**
 * Grants and counts votes (Raft paper, figure 2, "RequestVote RPC", and sections 5.2 and 5.4.1).
 *
 * <p>A node votes at most once per term, and any two majorities overlap, so a term has at most one
 * leader. A node votes only for a candidate whose log is at least as up to date as its own: the
 * log's last entry has a later term, or the same term and at least the same index. A committed
 * entry is stored on a majority, so every leader has all committed entries.
 *
 * <p>{@link Campaign} is the candidate's side, which requests the votes.
 */
public final class Votes {

  private Votes() {}

  /**
   * Returns whether to ignore a vote request entirely, without even adopting its higher term. A
   * node ignores vote requests while it is in contact with a leader. In that situation, the
   * candidate has probably been cut off from a healthy leader, and an election would only disrupt
   * the group (dissertation, section 4.2.3).
   */
  public static boolean shouldIgnore(CoreState state, Message.VoteRequest request) {
    if (request.transfer() || request.term() <= state.term()) {
      return false;
    }
    return switch (state.role()) {
      case Follower follower -> follower.hasActiveLeader(state.limits().electionTicks());
      case Leader _ -> true; // if the leader has lost its quorum, it will soon step down anyway
      case PreCandidate _ -> false;
      case Candidate _ -> false;
    };
  }

  /**
   * Responds to a vote or pre-vote request. A node grants at most one vote per term, and only to a
   * candidate whose log is at least as up to date as the node's own log. A pre-vote changes no
   * state, so the response to a pre-vote is sent without waiting for a disk write.
   */
  public static void onRequest(CoreState state, NodeId from, Message.VoteRequest request) {
    if (request.pre()) {
      boolean granted = request.term() > state.term() && state.isCandidateUpToDate(request);
      long term = granted ? request.term() : state.term();
      state.out().send(from, new Message.VoteResponse(term, true, granted));
      if (!granted) {
        Campaign.unblockElection(state, request);
      }
      return;
    }
    boolean canVote = state.vote() == null || from.equals(state.vote());
    boolean granted =
        request.term() == state.term() && canVote && state.isCandidateUpToDate(request);
    if (!granted) {
      state.out().send(from, new Message.VoteResponse(state.term(), false, false));
      return;
    }
    state.voteFor(from);
    if (state.role() instanceof Follower follower) {
      follower.timer().restart(state.randomTimeout());
    }
    state.sendWhenDurable(from, new Message.VoteResponse(state.term(), false, true));
  }

  /** Counts a vote and returns whether this node has won the election. */
  public static boolean onResponse(CoreState state, NodeId from, Message.VoteResponse vote) {
    switch (state.role()) {
      case PreCandidate pre -> {
        boolean isForThisRound = !vote.granted() || vote.term() == state.term() + 1;
        if (vote.pre() && isForThisRound) {
          onPreVoteResult(state, pre.count(from, vote.granted(), state.quorum()));
        }
        return false;
      }
      case Candidate candidate -> {
        if (vote.pre() || vote.term() != state.term()) {
          return false;
        }
        VoteResult result = candidate.count(from, vote.granted(), state.quorum());
        if (result == VoteResult.LOST) {
          Transitions.follow(state, null);
        }
        return result == VoteResult.WON;
      }
      case Follower _ -> {
        return false;
      }
      case Leader _ -> {
        return false;
      }
    }
  }

  private static void onPreVoteResult(CoreState state, VoteResult result) {
    switch (result) {
      case WON -> Campaign.startElection(state, false);
      case LOST -> Transitions.follow(state, null);
      case PENDING -> {}
    }
  }
}
