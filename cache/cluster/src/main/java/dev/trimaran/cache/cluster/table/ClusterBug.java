package dev.trimaran.cache.cluster.table;

/** Bugs that a test can enable, to prove that the simulation finds them. */
public enum ClusterBug {
  /** The ID that {@code $} stands for counts before a quorum has the stream's last entry. */
  POSITION_BEFORE_QUORUM,
  /** {@code WAIT} counts the replicas of a new primary, which may lack the client's write. */
  WAIT_IGNORES_FAILOVER,
  /** A new in-sync replica set is proposed before a quorum of it has every acknowledged write. */
  SET_CHANGED_TOO_EARLY,
  /**
   * While a change of the in-sync replica set is pending, a write needs a quorum of the old set
   * only.
   */
  ONLY_OLD_SET_ACKNOWLEDGES,
  /** While a change is pending, a read at level QUORUM needs a quorum of the old set only. */
  ONLY_OLD_SET_CONFIRMS,
  /** A replica is resynced while it is still in the in-sync replica set. */
  RESYNC_INSIDE_THE_SET,
  /** A new primary serves before its barrier is on a quorum. */
  NO_BARRIER,
  /** A primary that has proposed a handover resumes serving after a timeout. */
  HANDOVER_RESUMES,
  /** The replicas of a node that was stopped on purpose are recreated at once. */
  NO_RESTART_GRACE,
  /** A node accepts a replica that does not fit below its memory limit. */
  REPLICA_WITHOUT_ROOM,
  /** A node keeps its replacement replicas when memory runs short. */
  REPLACEMENT_NEVER_RELEASED,
  /** A resync sends an effect without the entry that it changes. */
  EFFECT_WITHOUT_ITS_ENTRY,
  /** A replica starts a resync that does not belong to its current comparison. */
  LATE_RESYNC,
  /** A replica applies units between computing its checksums and the start of its resync. */
  UNIT_AFTER_CHECKSUMS,
  /** Every slice of a large value has the value's version, so a partial value looks complete. */
  SLICE_HAS_FINAL_VERSION,
  /** A resync sends the effects on a key whose value it has not sent yet. */
  EFFECT_ON_DEFERRED_KEY,
  /** Writers are never held, so the transfer of a large key restarts with every write. */
  BUSY_KEY_DOES_NOT_HOLD_WRITERS,
  /** The reply to a write that has changed nothing does not wait. */
  NO_CHANGE_DOES_NOT_WAIT,
  /** A primary's lease starts when it reads the answer to a probe, not when it sent the probe. */
  LEASE_FROM_THE_ANSWER,
  /** A shard reopens while an unreachable in-sync replica may still be serving. */
  OPENED_WHILE_SILENT,
  /** A starting node serves clients before it has the users and the password of its cluster. */
  SERVES_BEFORE_USERS_ARE_KNOWN,
  /** A shard reopens after a timeout although an absent node may have its only copy. */
  ONLY_COPY_GIVEN_UP,
  /** One in-sync replica that kept running counts as up to date, even if the set has three. */
  ONE_SURVIVOR_IS_ENOUGH,
  /** The short wait for absent nodes expires while the failover waits for something else. */
  WAIT_COUNTS_FROM_THE_START,
  /** A replica from a snapshot or an unsynced log counts as having every acknowledged write. */
  FILES_COUNT_AS_CURRENT,
  /** A node ignores that another node hashes its keys with a different seed. */
  HASH_SEEDS_ASSUMED_EQUAL,
  /** A returning node lets a resync overwrite data that the cluster has given up. */
  ABANDONED_DATA_ERASED,
  /** A replica expires keys by its own clock, and evicts keys. */
  REPLICA_REMOVES,
  /** A restore keeps outdated replicas along with the newest ones. */
  RESTORE_KEEPS_OUTDATED,
  /** A restore does not wait for the snapshots of other nodes. */
  RESTORE_DOES_NOT_WAIT,
  /** A node reads the frames of a converted cluster before it has divided its own replica. */
  SHARDED_FRAMES_READ_TOO_EARLY,

  /** A request that waits during a conversion runs on shard 0, wherever its keys are. */
  REQUEST_KEEPS_ITS_SHARD,

  /** A member acknowledges although it was fenced. */
  FENCED_ACKNOWLEDGES,
  /** A failover chooses any fenced replica instead of the most advanced one. */
  ANY_MEMBER_TAKES_OVER,
  /** Any rumor that a member is alive revives it, regardless of the incarnation number. */
  STALE_ALIVE_REVIVES
}
