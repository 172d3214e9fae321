package dev.trimaran.cache.node.model;

/** Specifies when the append-only log is synced to disk ({@code appendfsync}). */
public enum SyncPolicy {
  /** Syncs before replying to a write. */
  ALWAYS,
  /** Syncs once per second. A power failure can lose up to about two seconds of writes. */
  EVERYSEC,
  /** Leaves syncing to the operating system. */
  NO
}
