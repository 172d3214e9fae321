package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import java.util.List;

/**
 * Handles proposals. The leader appends or rejects them, and followers forward them to the leader.
 */
public final class ProposalHandler {

  private ProposalHandler() {}

  /** Handles proposals from this node's clients. */
  public static void onProposed(CoreState state, List<Proposal> proposals) {
    NodeId leader = state.role().leader();
    if (state.leaderState() == null && leader != null) {
      var forward = new Message.ForwardedProposals(state.term(), proposals);
      state.out().send(leader, forward);
      return;
    }
    appendOrReject(state, state.self(), proposals);
  }

  /** Handles proposals that another node has forwarded. */
  public static void forwarded(CoreState state, NodeId from, Message.ForwardedProposals forwarded) {
    appendOrReject(state, from, forwarded.proposals());
  }

  /** Handles the rejection of proposals that this node forwarded. */
  public static void onRejected(CoreState state, Message.ProposalsRefused onRejected) {
    var effect =
        new Effect.ProposalsRefused(onRejected.ids(), onRejected.why(), onRejected.leader());
    state.out().emit(effect);
  }

  private static void appendOrReject(CoreState state, NodeId origin, List<Proposal> proposals) {
    Leader leader = state.leaderState();
    if (leader == null) {
      reject(state, origin, proposals, Refusal.NO_LEADER);
      return;
    }
    if (state.transfer() != null) {
      reject(state, origin, proposals, Refusal.TRANSFERRING);
      return;
    }
    int appendedCount = 0;
    for (Proposal proposal : proposals) {
      int bytes = proposal.data().length;
      long total = leader.uncommittedBytes() + bytes;
      // If no data is uncommitted, accept a proposal of any size. Without this exception, a
      // proposal that is larger than the limit could never succeed.
      if (total > state.limits().maxUncommittedBytes() && leader.uncommittedBytes() > 0) {
        break;
      }
      leader.addUncommittedBytes(bytes);
      long index = state.log().lastIndex() + 1;
      state.append(new Entry(index, state.term(), EntryKind.COMMAND, proposal.data()));
      appendedCount++;
    }
    if (appendedCount < proposals.size()) {
      reject(state, origin, proposals.subList(appendedCount, proposals.size()), Refusal.OVERLOADED);
    }
  }

  private static void reject(
      CoreState state, NodeId origin, List<Proposal> proposals, Refusal reason) {
    List<Long> ids = proposals.stream().map(Proposal::id).toList();
    NodeId leader = state.role().leader();
    if (origin.equals(state.self())) {
      state.out().emit(new Effect.ProposalsRefused(ids, reason, leader));
    } else {
      state.out().send(origin, new Message.ProposalsRefused(state.term(), ids, reason, leader));
    }
  }
}
