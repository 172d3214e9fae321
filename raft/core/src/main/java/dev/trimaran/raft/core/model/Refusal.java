package dev.trimaran.raft.core.model;

/** The reason why a request was rejected. A rejected request was not appended to the log. */
public enum Refusal {
  /**
   * This node does not know of a leader, or the node that received the request is not the leader.
   */
  NO_LEADER,
  /** The leader has reached its limit of uncommitted data. */
  OVERLOADED,
  /** The leader is transferring its leadership. */
  TRANSFERRING,
  /**
   * A leadership transfer did not finish within an election timeout, or its target cannot become
   * leader.
   */
  TRANSFER_FAILED
}
