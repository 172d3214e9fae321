package dev.trimaran.raft.core.model;

/** The mode in which a leader replicates to a follower. */
public enum ProgressState {
  /**
   * The leader is searching for the point where the logs match, and sends one request at a time.
   */
  PROBE,
  /** The logs match, and the leader pipelines requests. */
  REPLICATE,
  /** The follower needs entries that the leader has compacted, so the leader sends its snapshot. */
  SNAPSHOT
}
