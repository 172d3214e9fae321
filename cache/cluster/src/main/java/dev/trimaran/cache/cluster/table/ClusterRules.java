package dev.trimaran.cache.cluster.table;

import java.util.Set;

/**
 * The replication settings of one node.
 *
 * @param minCopies the smallest in-sync replica set that may acknowledge a write at level QUORUM or
 *     ALL
 * @param timeoutMs the failure timeout, after which an unresponsive node is replaced; a primary
 *     that no replica has answered for twice as long stops serving
 * @param moveBytesPerSecond the maximum rate at which resyncs send data
 * @param backlogBytes the size of the buffer of recent writes, which every node keeps
 * @param restartGraceMs how long to wait for a node that was stopped on purpose before its replicas
 *     are recreated on other nodes
 * @param bugs the planted bugs; empty except in tests
 */
public record ClusterRules(
    int minCopies,
    long timeoutMs,
    long moveBytesPerSecond,
    long backlogBytes,
    long restartGraceMs,
    Set<ClusterBug> bugs) {

  public static final long DEFAULT_RESTART_GRACE_MS = 60_000;

  public static final ClusterRules DEFAULT =
      new ClusterRules(1, 1000, 64L << 20, 64L << 20, Set.of());

  /** Creates settings with the default restart grace period. */
  public ClusterRules(
      int minCopies,
      long timeoutMs,
      long moveBytesPerSecond,
      long backlogBytes,
      Set<ClusterBug> bugs) {
    this(minCopies, timeoutMs, moveBytesPerSecond, backlogBytes, DEFAULT_RESTART_GRACE_MS, bugs);
  }

  /** The time between two pings, and between two probes of a stream. */
  public long heartbeatMs() {
    return timeoutMs / 5;
  }

  /** How long a request waits for a primary, and a reply for its replicas. */
  public long requestTimeoutMs() {
    return 5 * timeoutMs;
  }

  public boolean has(ClusterBug bug) {
    return bugs.contains(bug);
  }
}
