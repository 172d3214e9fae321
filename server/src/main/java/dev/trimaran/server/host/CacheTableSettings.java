package dev.trimaran.server.host;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import java.time.Duration;

/** The settings of the Raft group that replicates the cache's cluster table. */
final class CacheTableSettings {

  private static final int HEARTBEATS_IN_FAILURE_TIMEOUT = 20;
  private static final int HEARTBEATS_PER_ELECTION_TIMEOUT = 6;

  /**
   * The configuration of this group's write-ahead log. The log keeps no reserve of free disk space,
   * so it accepts writes on a full disk for as long as its preallocated segments last. Without
   * these writes, a cache node could neither be replaced nor rejoin after a restart.
   */
  static final WalConfig WAL_CONFIG = new WalConfig(4 << 20, 1 << 20, 0, 0);

  static final SnapshotPolicy SNAPSHOTS = new SnapshotPolicy(1_000, 4 << 20, 100);

  private CacheTableSettings() {}

  /**
   * Returns the heartbeat interval of this group, which is 50 ms by default. A longer failure
   * timeout suggests a slow network, so the interval grows in proportion to that timeout.
   */
  static Duration heartbeat(ClusterRules rules) {
    long timeoutMs = Math.max(rules.timeoutMs(), ClusterRules.DEFAULT.timeoutMs());
    return Duration.ofMillis(timeoutMs / HEARTBEATS_IN_FAILURE_TIMEOUT);
  }

  static Duration electionTimeout(ClusterRules rules) {
    return heartbeat(rules).multipliedBy(HEARTBEATS_PER_ELECTION_TIMEOUT);
  }
}
