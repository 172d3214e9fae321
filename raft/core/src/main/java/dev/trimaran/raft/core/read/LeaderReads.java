package dev.trimaran.raft.core.read;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.planted.BuggyState;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.ReadRounds;
import dev.trimaran.raft.core.role.ReadRounds.Read;
import dev.trimaran.raft.core.state.CoreState;
import java.util.List;

/**
 * The leader's side of the ReadIndex protocol (dissertation, section 6.4). The leader records its
 * commit index as the read index and sends a numbered round of heartbeats. Each follower echoes the
 * round number in its response. Once a quorum has echoed the number, this node knows that it is
 * still the leader. The reads may then be served as soon as all entries up to the read index have
 * been applied.
 */
public final class LeaderReads {

  private LeaderReads() {}

  /** Handles a follower's request for a read index. */
  public static void onRequest(CoreState state, NodeId from, Message.ReadIndexRequest request) {
    Leader leader = state.leaderState();
    if (leader == null) {
      var respond = new Message.ReadIndexResponse(state.term(), request.context(), -1);
      state.out().send(from, respond);
      return;
    }
    leader.reads().add(new Read(from, request.context()));
  }

  /**
   * Starts a heartbeat round for the waiting reads, unless a round is in progress. Called after
   * each input has been handled.
   */
  public static void flush(CoreState state) {
    Leader leader = state.leaderState();
    if (leader == null || !leader.reads().canStart() || !isCommitIndexCurrent(state, leader)) {
      return;
    }
    leader.reads().start(state.log().knownCommit());
    if (needsRound(state, leader)) {
      leader.requestHeartbeat();
    } else {
      respond(state, leader.reads());
    }
  }

  /** A new leader's commit index may be out of date until it commits an entry of its own term. */
  private static boolean isCommitIndexCurrent(CoreState state, Leader leader) {
    if (state instanceof BuggyState buggy && buggy.readsBeforeOwnTermCommit()) {
      return true;
    }
    return state.log().knownCommit() >= leader.termStartIndex();
  }

  /** Unless the leader is the only voter, the others may have replaced it without its knowledge. */
  private static boolean needsRound(CoreState state, Leader leader) {
    if (state instanceof BuggyState buggy && buggy.readsWithoutRound(leader)) {
      return false;
    }
    return !state.quorum().isSoleVoter(state.self());
  }

  /**
   * Records that a follower has echoed a round number. Once a quorum has echoed the current round,
   * completes the reads of that round.
   */
  public static void onEcho(CoreState state, NodeId from, long context) {
    Leader leader = state.leaderState();
    if (leader != null && leader.reads().recordEcho(from, context)) {
      completeIfConfirmed(state, leader);
    }
  }

  /** Completes the reads of the current round, if any, once a quorum has echoed the round. */
  public static void completeIfConfirmed(CoreState state, Leader leader) {
    ReadRounds reads = leader.reads();
    boolean confirmed =
        state
            .quorum()
            .isReachedBy(node ->
                node.equals(state.self())
                    || (reads.hasEchoed(node) && leader.countsTowardQuorum(node)));
    if (confirmed) {
      respond(state, reads);
    }
  }

  private static void respond(CoreState state, ReadRounds reads) {
    long index = reads.index();
    List<Read> round = reads.takeRound();
    for (Read read : round) {
      if (read.origin().equals(state.self())) {
        state.out().emit(new Effect.ReadReady(read.id(), index));
      } else {
        var message = new Message.ReadIndexResponse(state.term(), read.id(), index);
        state.out().send(read.origin(), message);
      }
    }
  }
}
