package dev.trimaran.raft.core.model;

/** How a leader sends to a follower. */
public enum ProgressState {
  /** The leader does not know where the logs agree, and sends one request at a time. */
  PROBE,
  /** The logs agree, and the leader pipelines requests. */
  REPLICATE,
  /** The follower needs entries that the leader has compacted, and gets the snapshot. */
  SNAPSHOT
}
