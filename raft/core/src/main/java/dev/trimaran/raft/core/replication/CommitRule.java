package dev.trimaran.raft.core.replication;

import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.planted.BuggyState;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The commit rule (Raft paper, figure 2 and sections 5.3 and 5.4.2). A leader commits the entry at
 * index N, and with it all earlier entries, if
 *
 * <ol>
 *   <li>a quorum has stored the entry,
 *   <li>the entry is from the leader's own term, and
 *   <li>N is greater than the commit index.
 * </ol>
 *
 * <p>Condition 2 is needed because an entry of an earlier term can still be overwritten even after
 * a majority has stored it (figure 8).
 */
public final class CommitRule {

  private CommitRule() {}

  /**
   * Advances the commit index if possible. Called when a follower's match index or the leader's
   * durable index has advanced.
   */
  public static void advance(CoreState state) {
    Leader leader = state.leaderState();
    if (leader == null) {
      return;
    }
    long index = committableIndex(state, leader);
    if (state instanceof BuggyState buggy) { // only in tests and the course's bug hunts
      index = buggy.committableIndex(leader, index);
    }
    if (index > state.log().knownCommit()) { // condition 3
      state.log().commitTo(index);
      leader.onCommitted(index);
    }
    releaseUncommittedBytes(state.log(), leader);
  }

  /** Returns the highest index that meets conditions 1 and 2, or 0 if there is none. */
  private static long committableIndex(CoreState state, Leader leader) {
    long durable = state.log().durable();
    long storedByQuorum = state.quorum().reachedIndex(node -> leader.match(node, durable));
    boolean ownTerm = storedByQuorum >= leader.termStartIndex();
    return ownTerm ? storedByQuorum : 0;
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
}
