package dev.trimaran.raft.core.election;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.role.Candidate;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.PreCandidate;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.PendingTransfer;
import dev.trimaran.raft.core.state.Transitions;

/**
 * Counts clock ticks for three timers: the election timeout, the leadership transfer timeout, and
 * the interval at which the leader checks that a quorum is still responding (check-quorum).
 */
public final class Timeouts {

  private Timeouts() {}

  public static void tick(CoreState state) {
    PendingTransfer transfer = state.transfer();
    if (transfer != null && transfer.tick(state.limits().electionTicks())) {
      Transitions.endTransfer(state, transfer, Refusal.TRANSFER_FAILED);
    }
    switch (state.role()) {
      case Follower follower -> campaignIf(state, follower.timer().tick());
      case PreCandidate pre -> campaignIf(state, pre.timer().tick());
      case Candidate candidate -> campaignIf(state, candidate.timer().tick());
      case Leader leader -> checkQuorum(state, leader);
    }
  }

  /** Returns how many of the next ticks only advance timers. */
  public static int idleTicks(CoreState state) {
    if (state.transfer() != null) {
      return 0;
    }
    return switch (state.role()) {
      case Follower follower -> follower.idleTicks(state.limits().electionTicks());
      case Leader leader -> leader.idleTicks(state.limits());
      case PreCandidate _ -> 0;
      case Candidate _ -> 0;
    };
  }

  private static void campaignIf(CoreState state, boolean timedOut) {
    if (timedOut) {
      Campaign.startPreVote(state);
    }
  }

  /**
   * Steps down if no quorum has responded within an election timeout. A partitioned leader cannot
   * commit anything, and would otherwise keep its clients waiting (dissertation, section 6.2).
   */
  private static void checkQuorum(CoreState state, Leader leader) {
    if (!leader.tickQuorum(state.limits().electionTicks())) {
      return;
    }
    if (!state.quorum().isReachedBy(node -> isActive(state, leader, node))) {
      Transitions.follow(state, null);
      return;
    }
    leader.followers().values().forEach(Progress::clearActive);
  }

  private static boolean isActive(CoreState state, Leader leader, NodeId node) {
    Progress progress = leader.follower(node);
    return node.equals(state.self())
        || (progress != null && progress.isActive() && leader.countsTowardQuorum(node));
  }

  /** Shortens the election timeout of a node that has never seen an election. */
  public static void shortenFirst(CoreState state) {
    if (state.term() == 0 && state.role() instanceof Follower follower) {
      follower.timer().shorten(state.randomShortTimeout());
    }
  }

  /**
   * Handles a lost connection to a peer. If the peer is the leader, this node shortens its election
   * timeout. A lost connection does not prove that the peer has failed, but an unnecessary election
   * is safe.
   */
  public static void onUnreachable(CoreState state, NodeId peer) {
    switch (state.role()) {
      case Follower follower -> {
        if (peer.equals(follower.leader())) {
          follower.suspectLeader(state.randomShortTimeout());
        }
      }
      case Leader leader -> {
        Progress progress = leader.follower(peer);
        if (progress != null) {
          progress.connectionLost();
        }
      }
      case PreCandidate _ -> {}
      case Candidate _ -> {}
    }
  }
}
