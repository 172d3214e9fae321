package dev.trimaran.raft.core.model;

/**
 * The role of a node (Raft paper, section 5.1). A pre-candidate checks whether it could win an
 * election before it increments its term (dissertation, section 9.6).
 */
public enum Role {
  FOLLOWER,
  PRE_CANDIDATE,
  CANDIDATE,
  LEADER
}
