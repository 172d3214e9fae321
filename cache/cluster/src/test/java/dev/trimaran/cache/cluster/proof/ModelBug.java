package dev.trimaran.cache.cluster.proof;

/** Each bug leaves out one rule that looks like a detail. */
enum ModelBug {
  NONE,
  /** The primary asks for a set before a quorum of it has all that was acknowledged. */
  CHANGE_ASKED_TOO_EARLY,
  /** The controller is content with one answer to its fence. */
  TOO_FEW_FENCED,
  /** Any fenced member takes over, not the most advanced. */
  ANY_MEMBER_TAKES_OVER,
  /** A member acknowledges the fence but continues in the old epoch. */
  FENCED_MEMBER_ACKNOWLEDGES,
  /** Only the old set counts for acknowledgements while a change is open. */
  WRITES_COUNT_THE_OLD_SET,
  /** A replica takes the frames of a resync that is over. */
  LATE_RESYNC_IS_TAKEN,
  /** The primary counts acknowledgements by node, not by incarnation number. */
  COUNTED_BY_NODE,
  /** A new primary acknowledges before its barrier is on a quorum. */
  NO_WAIT_FOR_THE_BARRIER,
  /** Only the old set counts for READ QUORUM while a change is open. */
  READS_COUNT_THE_OLD_SET,
  /** A primary that has requested a handover resumes after a timeout. */
  HANDOVER_TIMES_OUT,
  /** The primary resyncs a member without dropping it first. */
  RESYNC_IN_PLACE
}
