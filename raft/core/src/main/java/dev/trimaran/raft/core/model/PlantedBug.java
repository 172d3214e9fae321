package dev.trimaran.raft.core.model;

/**
 * Known Raft implementation bugs that can be switched on deliberately. Tests enable a bug to prove
 * that the test suite detects it. A bug can be enabled only by passing it to a constructor, never
 * through a configuration file or flag. Section numbers refer to the Raft paper.
 */
public enum PlantedBug {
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
  /**
   * A snapshot is installed without resetting the log. This bug is implemented in the node module,
   * not in the core.
   */
  SNAPSHOT_WITHOUT_LOG_RESET,
  /**
   * Writes are acknowledged before they are synced to disk. This bug is implemented in the node
   * module, not in the core.
   */
  ACKNOWLEDGE_BEFORE_FSYNC
}
