package dev.trimaran.raft.core.engine;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.election.Campaign;
import dev.trimaran.raft.core.election.Votes;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.planted.BuggyState;
import dev.trimaran.raft.core.read.FollowerReads;
import dev.trimaran.raft.core.read.LeaderReads;
import dev.trimaran.raft.core.replication.AppendHandler;
import dev.trimaran.raft.core.replication.ProposalHandler;
import dev.trimaran.raft.core.replication.Rejoin;
import dev.trimaran.raft.core.replication.Replication;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.snapshot.SnapshotReceiving;
import dev.trimaran.raft.core.snapshot.SnapshotSending;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.Transitions;

/**
 * Routes each message to its handler. If the message has a higher term, this node first adopts that
 * term and becomes a follower (Raft paper, figure 2, "Rules for Servers").
 */
final class Dispatch {

  private Dispatch() {}

  static void message(CoreState state, NodeId from, Message message) {
    if (message instanceof Message.VoteRequest request && Votes.shouldIgnore(state, request)) {
      return;
    }
    if (message.term() > state.term() && !isPreVote(message)) {
      Transitions.enterTerm(state, message.term());
    }
    boolean current = message.term() == state.term();
    switch (message) {
      case Message.VoteRequest m -> Votes.onRequest(state, from, m);
      case Message.VoteResponse m -> onVoteResponse(state, from, m);
      case Message.AppendRequest m -> onAppendRequest(state, from, m);
      case Message.AppendResponse m when current -> onAppendResponse(state, from, m);
      case Message.SnapshotChunk m -> chunk(state, from, m);
      case Message.SnapshotResponse m when current -> SnapshotSending.onResponse(state, from, m);
      case Message.TimeoutNow _ when current -> onTimeoutNow(state);
      case Message.ForwardedProposals m -> ProposalHandler.forwarded(state, from, m);
      case Message.ProposalsRefused m -> ProposalHandler.onRejected(state, m);
      case Message.ReadIndexRequest m -> LeaderReads.onRequest(state, from, m);
      case Message.ReadIndexResponse m -> FollowerReads.onResponse(state, m);
      case Message.RejoinRequest _ -> Rejoin.onRequest(state, from);
      case Message.RejoinResponse _ -> {
        // The core ignores this message. Admission, in the node module, handles it.
      }
      // The remaining messages are from an earlier term.
      case Message.AppendResponse _ -> {}
      case Message.SnapshotResponse _ -> {}
      case Message.TimeoutNow _ -> {}
    }
  }

  /**
   * Returns whether the message is a pre-vote request or a response that grants a pre-vote. Such a
   * message carries the term of an election that has not started yet, so the receiver must not
   * adopt that term.
   */
  private static boolean isPreVote(Message message) {
    return (message instanceof Message.VoteRequest request && request.pre())
        || (message instanceof Message.VoteResponse vote && vote.pre() && vote.granted());
  }

  private static void onVoteResponse(CoreState state, NodeId from, Message.VoteResponse vote) {
    Rejoin.onVoteResponse(state, from);
    if (Votes.onResponse(state, from, vote)) {
      Replication.becomeLeader(state);
    }
  }

  private static void onAppendRequest(CoreState state, NodeId from, Message.AppendRequest request) {
    if (request.term() < state.term()) {
      AppendHandler.rejectStale(state, from, request);
      return;
    }
    onLeaderMessage(state, from);
    AppendHandler.onRequest(
        state, from, state instanceof BuggyState buggy ? buggy.beforeAppend(request) : request);
  }

  private static void onAppendResponse(
      CoreState state, NodeId from, Message.AppendResponse response) {
    Replication.onResponse(state, from, response);
    LeaderReads.onEcho(state, from, response.readContext());
  }

  private static void chunk(CoreState state, NodeId from, Message.SnapshotChunk chunk) {
    if (chunk.term() < state.term()) {
      long index = chunk.meta().index();
      state.out().send(from, new Message.SnapshotResponse(state.term(), index, 0, false));
      return;
    }
    onLeaderMessage(state, from);
    SnapshotReceiving.onChunk(state, from, chunk);
  }

  private static void onTimeoutNow(CoreState state) {
    if (state.role() instanceof Follower) {
      Campaign.startTransferElection(state);
    }
  }

  /**
   * Handles a message from the leader of the current term. This node becomes a follower of that
   * leader and resets its election timer.
   */
  private static void onLeaderMessage(CoreState state, NodeId from) {
    switch (state.role()) {
      case Follower follower when from.equals(follower.leader()) ->
          follower.heardFromLeader(state.randomTimeout());
      case Follower follower -> {
        Checks.that(follower.leader() == null, "a term must have at most one leader");
        Transitions.follow(state, from);
      }
      case PreCandidate _ -> Transitions.follow(state, from);
      case Candidate _ -> Transitions.follow(state, from);
      case Leader _ -> Checks.that(false, "a term must have at most one leader");
    }
  }
}
