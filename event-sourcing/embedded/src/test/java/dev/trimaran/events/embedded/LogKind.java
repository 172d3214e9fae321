package dev.trimaran.events.embedded;

/** The kinds of log that {@link LogFixture} opens. */
public enum LogKind {
  MEMORY,
  POSTGRES,

  /** One node of the real server, with a master key. */
  EMBEDDED,

  /** The client of a cluster without a master key. {@code -Dremote.nodes=3} adds followers. */
  REMOTE
}
