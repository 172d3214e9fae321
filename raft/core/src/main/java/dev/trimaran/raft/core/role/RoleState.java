package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import org.jspecify.annotations.Nullable;

/** The role of a node, with the state that exists only in this role. */
public sealed interface RoleState permits Follower, PreCandidate, Candidate, Leader {

  Role role();

  /** Returns the leader of the current term, or null if it is unknown. */
  @Nullable NodeId leader();
}
