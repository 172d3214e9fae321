package dev.trimaran.events.embedded;

/** The kinds of log that {@link LogFixture} opens. */
public enum LogKind {
  MEMORY,
  POSTGRES,

  /** One node of the real server, with a master key. */
  EMBEDDED,

  /** The client of a cluster with three nodes. The cluster has no master key, so cannot erase. */
  REMOTE
}
