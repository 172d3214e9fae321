package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.quorum.Quorum;
import dev.trimaran.raft.core.quorum.VoteResult;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node during a pre-vote (dissertation, section 9.6). Before incrementing its term,
 * the node asks the voters whether it could win an election. Without this check, a node that cannot
 * win would still raise the term, which would force a healthy leader to step down.
 */
public final class PreCandidate implements RoleState {

  private final Map<NodeId, Boolean> votes = new HashMap<>();
  private final ElectionTimer timer;

  public PreCandidate(int timeout) {
    this.timer = new ElectionTimer(timeout);
  }

  @Override
  public Role role() {
    return Role.PRE_CANDIDATE;
  }

  @Override
  public @Nullable NodeId leader() {
    return null;
  }

  public ElectionTimer timer() {
    return timer;
  }

  /**
   * Counts a pre-vote and returns the state of the election. Only a voter's first response counts.
   */
  public VoteResult count(NodeId voter, boolean granted, Quorum quorum) {
    votes.putIfAbsent(voter, granted);
    return quorum.tally(votes);
  }
}
