package dev.trimaran.raft.node.member;

/** The extent to which a node participates in its group, as recorded in its member file. */
public enum MemberState {
  /**
   * The directory is new, and a majority has not yet confirmed that the node is new too. The node
   * sends only handshakes.
   */
  NEWBORN,
  /**
   * The node lost its directory, and the operator has allowed it to rejoin. It receives the log but
   * does not vote.
   */
  REJOINING,
  /** The node participates fully. */
  MEMBER,
  /** The node participates fully, but some voters do not know its new storage ID yet. */
  REJOINED;

  /** Returns whether the node votes and can become leader. */
  public boolean participates() {
    return this == MEMBER || this == REJOINED;
  }
}
