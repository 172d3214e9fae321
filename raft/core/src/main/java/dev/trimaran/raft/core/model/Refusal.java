package dev.trimaran.raft.core.model;

/** The reason why a request was rejected. A rejected request was not appended to the log. */
public enum Refusal {
  /**
   * Either this node does not know who the leader is, or it forwarded the request to a node that is
   * not the leader.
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
