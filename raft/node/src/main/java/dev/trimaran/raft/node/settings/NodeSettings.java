package dev.trimaran.raft.node.settings;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.wal.WalConfig;
import java.time.Duration;
import java.util.Set;

/**
 * The settings of one node, as the internal packages read them. {@code RaftNodeConfig} validates
 * and documents the values.
 *
 * @param voters the first voters of the group; the log determines the current voters
 * @param bugs the planted bugs; empty except in tests
 */
public record NodeSettings(
    NodeId self,
    long clusterId,
    long group,
    Set<NodeId> voters,
    Duration tick,
    RaftLimits raft,
    WalConfig wal,
    SnapshotPolicy snapshots,
    NodeLimits limits,
    Retention retention,
    boolean rejoin,
    Set<PlantedBug> bugs) {

  /** Returns the cluster, group and node IDs, which are stored in each of this node's files. */
  public StorageIdentity identity() {
    return new StorageIdentity(clusterId, group, self);
  }

  /** Returns a logger that prefixes messages with the node and group. */
  public GroupLog logger() {
    return new GroupLog(identity());
  }
}
