package dev.trimaran.raft.core.membership;

/**
 * Known bugs in membership changes that a test can switch on, to prove that the test suite detects
 * them. This type is internal, and no flag or configuration file can enable a bug.
 */
public enum MembershipBug {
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
  REJOINING_COUNTS_AS_OUTGOING
}
