package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.quorum.Quorum;
import dev.trimaran.raft.core.quorum.VoteResult;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state of a node that is seeking election in the current term (Raft paper, section 5.2). */
public final class Candidate implements RoleState {

  private final Map<NodeId, Boolean> votes = new HashMap<>();
  private final ElectionTimer timer;

  public Candidate(int timeout) {
    this.timer = new ElectionTimer(timeout);
  }

  @Override
  public Role role() {
    return Role.CANDIDATE;
  }

  @Override
  public @Nullable NodeId leader() {
    return null;
  }

  public ElectionTimer timer() {
    return timer;
  }

  /** Counts a vote and returns the state of the election. Only a voter's first response counts. */
  public VoteResult count(NodeId voter, boolean granted, Quorum quorum) {
    votes.putIfAbsent(voter, granted);
    return quorum.tally(votes);
  }
}
