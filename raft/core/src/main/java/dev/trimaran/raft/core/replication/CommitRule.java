package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.quorum.Quorum;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.ToLongFunction;

/**
 * The commit rule (Raft paper, sections 5.3 and 5.4.2). A leader commits an entry of its own term
 * once a quorum has stored that entry. Doing so also commits all earlier entries. The leader never
 * commits an entry of an earlier term by counting replicas, because such an entry can still be
 * overwritten even after a majority has stored it (figure 8).
 */
public final class CommitRule {

  private CommitRule() {}

  /**
   * Advances the commit index if possible. Called when a follower's match index or the leader's
   * durable index has advanced.
   */
  public static void advance(CoreState state) {
    Leader leader = state.leaderState();
    if (leader != null) {
      commit(state, leader);
      releaseUncommittedBytes(state.log(), leader);
    }
  }

  /**
   * Subtracts the entries that are now committed and locally durable from the leader's count of
   * uncommitted bytes.
   */
  private static void releaseUncommittedBytes(RaftLog log, Leader leader) {
    for (long i = leader.releasedIndex() + 1; i <= log.committed(); i++) {
      leader.releaseEntry(i, log.entry(i).data().length);
    }
  }

  private static void commit(CoreState state, Leader leader) {
    RaftLog log = state.log();
    long durable = log.durable();
    long index = state.quorum().reachedIndex(node -> leader.match(node, durable));
    if (state.hasBug(PlantedBug.LEAVING_LEADER_COUNTS_ITSELF)
        || state.hasBug(PlantedBug.REJOINING_COUNTS_AS_OUTGOING)) {
      index = miscountedIndex(state, leader);
    }
    boolean ownTerm =
        index >= leader.termStartIndex()
            || state.hasBug(PlantedBug.COMMIT_EARLIER_TERM_BY_COUNTING);
    if (index <= log.knownCommit() || !ownTerm) {
      return;
    }
    log.commitTo(index);
    leader.onCommitted(index);
  }

  /** Returns the index that a quorum seems to have reached under a planted bug. */
  private static long miscountedIndex(CoreState state, Leader leader) {
    Configuration current = state.membership().current();
    long durable = state.log().durable();
    ToLongFunction<NodeId> match = node -> leader.match(node, durable);
    if (state.hasBug(PlantedBug.LEAVING_LEADER_COUNTS_ITSELF) && !leader.isVoter()) {
      NodeId slowest = Collections.min(current.voters(), Comparator.comparingLong(match));
      return state
          .quorum()
          .reachedIndex(node -> node.equals(slowest) ? durable : match.applyAsLong(node));
    }
    if (state.hasBug(PlantedBug.REJOINING_COUNTS_AS_OUTGOING) && current.joint()) {
      ToLongFunction<NodeId> unfiltered =
          node -> {
            Progress progress = leader.follower(node);
            return progress == null ? match.applyAsLong(node) : progress.match();
          };
      return Math.min(
          Quorum.of(Configuration.of(current.voters())).reachedIndex(match),
          Quorum.of(Configuration.of(current.outgoing())).reachedIndex(unfiltered));
    }
    return state.quorum().reachedIndex(match);
  }
}
