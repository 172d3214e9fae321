package dev.trimaran.raft.core.read;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.ForwardedReads;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.role.ReadRounds.Read;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.Transitions;

/**
 * Handles linearizable reads on the node that received them from the client. A follower asks the
 * leader for the read index, which is the log index that must be applied before the read may be
 * served.
 */
public final class FollowerReads {

  private FollowerReads() {}

  public static void onReadRequested(CoreState state, long id) {
    switch (state.role()) {
      case Leader leader -> leader.reads().add(new Read(state.self(), id));
      case Follower follower -> {
        if (follower.leader() == null) {
          state.out().emit(new Effect.ReadRefused(id, Refusal.NO_LEADER));
        } else {
          follower.reads().add(id);
        }
      }
      case PreCandidate _ -> state.out().emit(new Effect.ReadRefused(id, Refusal.NO_LEADER));
      case Candidate _ -> state.out().emit(new Effect.ReadRefused(id, Refusal.NO_LEADER));
    }
  }

  /**
   * Asks the leader for a read index for the next batch of reads. The request carries a unique
   * number (the context), which the leader copies into its response so that the two can be matched.
   * This method is called after each input has been handled.
   */
  public static void flush(CoreState state) {
    if (!(state.role() instanceof Follower follower) || !follower.reads().canForward()) {
      return;
    }
    NodeId leader = follower.leader();
    if (leader != null) {
      long context = state.nextReadContext();
      follower.reads().forward(context);
      state.out().send(leader, new Message.ReadIndexRequest(state.term(), context));
    }
  }

  public static void onResponse(CoreState state, Message.ReadIndexResponse response) {
    if (!(state.role() instanceof Follower follower)
        || !follower.reads().isForwarded(response.context())) {
      return; // a response to an earlier request
    }
    ForwardedReads reads = follower.reads();
    if (response.index() < 0) {
      Transitions.rejectReads(state, reads.takeForwarded());
      return;
    }
    for (long id : reads.takeForwarded()) {
      state.out().emit(new Effect.ReadReady(id, response.index()));
    }
  }

  /** Rejects the forwarded reads if the leader has not responded within an election timeout. */
  public static void tick(CoreState state) {
    if (state.role() instanceof Follower follower
        && follower.reads().tick(state.limits().electionTicks())) {
      Transitions.rejectReads(state, follower.reads().takeForwarded());
    }
  }
}
