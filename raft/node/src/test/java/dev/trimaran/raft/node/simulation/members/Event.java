package dev.trimaran.raft.node.simulation.members;

/** Situations that a set of seeds must reach for its coverage to be sufficient. */
public enum Event {
  ADDED,
  REPLACED,
  PROMOTED,
  REMOVED,
  CHANGE_DURING_CHANGE,
  CHANGE_DURING_REJOIN,
  ELECTED_IN_JOINT_CONSENSUS,
  LEADER_LEAVES,
  REMOVED_NODE_RETURNED,
  WIPED,
  DAMAGED,
  DISCARDED_FILES
}
