package dev.trimaran.raft.node.storageid;

/** The extent to which a node participates in its group, as recorded in its member file. */
public enum MemberState {
  /**
   * The node's data directory is new. The node does not participate in Raft until its peers have
   * confirmed that it never ran with a different directory.
   */
  NEWBORN,
  /**
   * The node enters the group through a barrier, because it has lost data or because it joins after
   * the founding. It receives the log but does not vote.
   */
  REJOINING,
  /** The node participates fully. */
  MEMBER,
  /**
   * The node has rejoined and participates fully. However, some members have not yet recorded the
   * ID of its new data directory, so the node keeps announcing that ID.
   */
  REJOINED;

  /** Returns whether the node votes and can become leader. */
  public boolean participates() {
    return this == MEMBER || this == REJOINED;
  }
}
