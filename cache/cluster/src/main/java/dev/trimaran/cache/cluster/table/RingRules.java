package dev.trimaran.cache.cluster.table;

import java.util.Set;

/**
 * How one node of a cluster behaves.
 *
 * @param minCopies the smallest in-sync set that acknowledges QUORUM and ALL
 * @param timeoutMs after which a silent node is replaced; a primary that no copy has answered for
 *     twice as long stops answering
 * @param moveBytesPerSecond the most that resyncs send
 * @param backlogBytes of the latest effects, which every holder keeps
 * @param bugs none, but in tests
 */
public record RingRules(
    int minCopies,
    long timeoutMs,
    long moveBytesPerSecond,
    long backlogBytes,
    Set<ClusterBug> bugs) {

  public static final RingRules USUAL = new RingRules(1, 1000, 64L << 20, 64L << 20, Set.of());

  /** The time between two pings, and between two probes of a stream. */
  public long heartbeatMs() {
    return timeoutMs / 5;
  }

  /** How long a request waits for a primary, and a reply for its copies. */
  public long patienceMs() {
    return 5 * timeoutMs;
  }

  public boolean has(ClusterBug bug) {
    return bugs.contains(bug);
  }
}
