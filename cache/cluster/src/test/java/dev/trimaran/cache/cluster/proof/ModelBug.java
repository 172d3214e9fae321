package dev.trimaran.cache.cluster.proof;

/** Each bug disables one rule that may look unnecessary. */
enum ModelBug {
  NONE,
  /** The primary proposes a set before a quorum of that set has every acknowledged write. */
  CHANGE_ASKED_TOO_EARLY,
  /** The controller appoints a primary after fencing only one member. */
  TOO_FEW_FENCED,
  /** Any fenced member takes over, not the most advanced. */
  ANY_MEMBER_TAKES_OVER,
  /** A member acknowledges the fence but continues in the old epoch. */
  FENCED_MEMBER_ACKNOWLEDGES,
  /** Only the old set counts for acknowledgements while a change is pending. */
  WRITES_COUNT_THE_OLD_SET,
  /** A replica accepts the frames of an outdated resync. */
  LATE_RESYNC_IS_TAKEN,
  /** The primary counts acknowledgements by node, not by incarnation number. */
  COUNTED_BY_NODE,
  /** A new primary acknowledges before its barrier is on a quorum. */
  NO_WAIT_FOR_THE_BARRIER,
  /** Only the old set counts for READ QUORUM while a change is pending. */
  READS_COUNT_THE_OLD_SET,
  /** A primary that has requested a handover resumes after a timeout. */
  HANDOVER_TIMES_OUT,
  /** The primary resyncs a member without dropping it first. */
  RESYNC_IN_PLACE
}
