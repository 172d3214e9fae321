package dev.trimaran.raft.core.model;

/**
 * Known Raft implementation bugs that can be switched on deliberately. Tests enable a bug to prove
 * that the test suite detects it. A bug can be enabled only by passing it to a constructor, never
 * through a configuration file or flag. Section numbers refer to the Raft paper.
 */
public enum PlantedBug {
  // Elections, replication and reads, in the core

  /** A message is sent before the term, vote or entries that it depends on are durable. */
  REPLY_BEFORE_PERSIST,
  /** The vote is cleared when a node becomes a follower within the same term. */
  VOTE_CLEARED_ON_STEP_DOWN,
  /** Entries of earlier terms are committed by counting replicas (section 5.4.2, figure 8). */
  COMMIT_EARLIER_TERM_BY_COUNTING,
  /** Votes are granted without checking the candidate's log (section 5.4.1). */
  VOTE_WITHOUT_LOG_CHECK,
  /** AppendEntries skips the consistency check and always truncates the log. */
  APPEND_WITHOUT_LOG_CHECK,
  /** The leader answers reads without hearing from a quorum. */
  READ_WITHOUT_QUORUM,
  /** The leader serves reads before it has committed an entry from its own term. */
  READ_BEFORE_OWN_TERM_COMMIT,
  /**
   * The leader serves reads without confirming its leadership, relying on a lease that is measured
   * by its own clock.
   */
  LEASE_READ_BY_LOCAL_TICKS,

  // Storage, in the node

  /** A snapshot is installed without resetting the log. */
  SNAPSHOT_WITHOUT_LOG_RESET,
  /** Writes are acknowledged before they are synced to disk. */
  ACKNOWLEDGE_BEFORE_FSYNC,

  // Membership changes, in the core

  /** The voters change in one step, without joint consensus. */
  NO_JOINT_STEP,
  /** A configuration takes effect when it is committed instead of when it is appended. */
  IN_FORCE_AT_COMMIT,
  /** A configuration stays in effect after its entry has been truncated. */
  SURVIVES_TRUNCATION,
  /** A configuration stays in effect after a snapshot from the leader has replaced the log. */
  SURVIVES_SNAPSHOT,
  /** A leader that is no longer a voter counts its own log toward a commit. */
  LEAVING_LEADER_COUNTS_ITSELF,
  /** A voter stops standing for election as soon as it has appended its own demotion. */
  DEMOTED_VOTER_NEVER_STANDS,
  /** A rejoining node counts toward the majority of the old voters during joint consensus. */
  REJOINING_COUNTS_AS_OUTGOING,

  // The member list and healing, in the node

  /** The reconciler acts on its local copy of the member list, without a linearizable read. */
  STALE_LIST,
  /** After a damaged checkpoint, the voters are taken from the flags instead of from the log. */
  VOTERS_FROM_FLAGS,
  /** Damaged files are moved away before the node has durably recorded that it is rejoining. */
  FILES_MOVED_BEFORE_REJOINING
}
