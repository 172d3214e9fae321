package dev.trimaran.raft.core.state;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.role.ReadRounds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The role transitions (Raft paper, figure 4). Before a node leaves a role, it rejects the reads
 * that it can no longer serve.
 */
public final class Transitions {

  private Transitions() {}

  /**
   * Becomes a follower after receiving a message with a higher term. The node has not voted in the
   * new term and does not know its leader yet.
   */
  public static void enterTerm(CoreState state, long term) {
    rejectPendingReads(state);
    state.enterTerm(term);
    state.role(new Follower(null, state.randomTimeout()));
  }

  /**
   * Becomes a follower in the current term. {@code leader} is null if the leader is unknown. The
   * node keeps its vote, because clearing the vote would allow a second vote in the same term.
   */
  public static void follow(CoreState state, @Nullable NodeId leader) {
    rejectPendingReads(state);
    state.role(new Follower(leader, state.randomTimeout()));
    finishTransferIfLeaderKnown(state);
  }

  public static void toPreCandidate(CoreState state) {
    rejectPendingReads(state);
    int reduction = state.limits().electionTicks() / 2;
    state.role(new PreCandidate(state.randomTimeout() - reduction));
  }

  public static void toCandidate(CoreState state) {
    rejectPendingReads(state);
    state.enterTerm(state.term() + 1);
    state.voteFor(state.self());
    state.role(new Candidate(state.randomTimeout()));
  }

  public static Leader toLeader(CoreState state) {
    Checks.that(state.role() instanceof Candidate, "only a candidate may become leader");
    state.incomingSnapshot().end();
    long last = state.log().lastIndex();
    var leader = new Leader(state.self(), last + 1);
    if (!state.isConfigurationCommitted()) {
      // Members that the uncommitted configuration removes should still learn of their removal.
      leader.configure(state.membership().previous(), last + 1, state.limits());
    }
    leader.configure(state.membership().current(), last + 1, state.limits());
    state.role(leader);
    finishTransferIfLeaderKnown(state);
    return leader;
  }

  /**
   * Finishes a pending transfer once a leader is known. The transfer succeeded if that leader is
   * the target.
   */
  private static void finishTransferIfLeaderKnown(CoreState state) {
    PendingTransfer transfer = state.transfer();
    NodeId leader = state.role().leader();
    if (transfer != null && leader != null) {
      Refusal failure = leader.equals(transfer.target()) ? null : Refusal.TRANSFER_FAILED;
      endTransfer(state, transfer, failure);
    }
  }

  public static void endTransfer(
      CoreState state, PendingTransfer transfer, @Nullable Refusal failure) {
    if (transfer.isRequested()) {
      state.out().emit(new Effect.TransferEnded(transfer.id(), failure));
    }
    state.transfer(null);
  }

  /** Rejects the pending reads of the old role. */
  private static void rejectPendingReads(CoreState state) {
    switch (state.role()) {
      case Follower follower -> rejectReads(state, follower.reads().takeAll());
      case Leader leader -> {
        for (ReadRounds.Read read : leader.reads().takeAll()) {
          if (read.origin().equals(state.self())) {
            rejectReads(state, List.of(read.id()));
          } else {
            var response = new Message.ReadIndexResponse(state.term(), read.id(), -1);
            state.out().send(read.origin(), response);
          }
        }
      }
      case PreCandidate _ -> {}
      case Candidate _ -> {}
    }
  }

  public static void rejectReads(CoreState state, List<Long> reads) {
    for (long id : reads) {
      state.out().emit(new Effect.ReadRefused(id, Refusal.NO_LEADER));
    }
  }
}
