package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.requests.CommandCodec;
import dev.trimaran.raft.node.settings.NodeSettings;
import dev.trimaran.raft.node.wal.WalConfig;
import java.time.Duration;
import java.util.Set;

/**
 * The configuration of a node. Start with {@link #of} and adjust the result with the {@code with}
 * methods.
 *
 * @param self the ID of this node
 * @param clusterId the ID of the cluster; the node rejects files and peers from other clusters
 * @param group the ID of the Raft group within the cluster
 * @param voters the first voters of the group, which must be the same on every node, including
 *     nodes that are added later. Once the members have changed, the log determines the voters.
 * @param tick the unit of time for the protocol's timeouts
 * @param raft the protocol's size limits and its timeouts, which are measured in ticks
 * @param wal the size limits of the write-ahead log
 * @param snapshots the policy for taking snapshots
 * @param limits the limits on requests and memory
 * @param retention whether entries covered by a snapshot are deleted or kept. This setting must be
 *     the same on every node and cannot be changed later.
 * @param rejoin whether this voter has lost its data directory and is starting with an empty one.
 *     If true, the node does not vote until it has caught up with the leader. The setting has no
 *     effect once the node has caught up.
 */
public record RaftNodeConfig(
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
    boolean rejoin) {

  public RaftNodeConfig {
    voters = Set.copyOf(voters);
    Checks.argument(!voters.isEmpty(), "a group must have at least one voter");
    Checks.argument(tick.isPositive(), "tick must be positive");
    Checks.argument(
        limits.maxCommandBytes() + CommandCodec.HEADER_BYTES <= wal.maxEntryBytes(),
        "a command of maxCommandBytes must fit in one log segment: raise segmentBytes");
  }

  /**
   * Returns a configuration for group 1 with default settings. A tick is 20 ms, which gives an
   * election timeout of 1 to 2 seconds.
   */
  public static RaftNodeConfig of(NodeId self, long clusterId, Set<NodeId> voters) {
    return new RaftNodeConfig(
        self,
        clusterId,
        1,
        voters,
        Duration.ofMillis(20),
        RaftLimits.DEFAULT,
        WalConfig.DEFAULT,
        SnapshotPolicy.DEFAULT,
        NodeLimits.DEFAULT,
        Retention.COMPACT,
        false);
  }

  /** Returns these settings in the form that the internal packages read. */
  NodeSettings settings() {
    return settings(Set.of());
  }

  NodeSettings settings(Set<PlantedBug> bugs) {
    return new NodeSettings(
        self, clusterId, group, voters, tick, raft, wal, snapshots, limits, retention, rejoin,
        bugs);
  }

  /** Returns a copy with the given node ID. */
  public RaftNodeConfig withSelf(NodeId other) {
    return new RaftNodeConfig(
        other, clusterId, group, voters, tick, raft, wal, snapshots, limits, retention, rejoin);
  }

  /** Returns a copy with the given first voters. */
  public RaftNodeConfig withVoters(Set<NodeId> first) {
    return new RaftNodeConfig(
        self, clusterId, group, first, tick, raft, wal, snapshots, limits, retention, rejoin);
  }

  /** Returns a copy with the given group ID. */
  public RaftNodeConfig withGroup(long newGroup) {
    return new RaftNodeConfig(
        self, clusterId, newGroup, voters, tick, raft, wal, snapshots, limits, retention, rejoin);
  }

  /** Returns a copy with the given tick length and protocol limits. */
  public RaftNodeConfig withRaft(Duration newTick, RaftLimits newRaft) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, newTick, newRaft, wal, snapshots, limits, retention,
        rejoin);
  }

  /** Returns a copy with the given write-ahead log settings. */
  public RaftNodeConfig withWal(WalConfig newWal) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, tick, raft, newWal, snapshots, limits, retention, rejoin);
  }

  /** Returns a copy with the given snapshot policy. */
  public RaftNodeConfig withSnapshots(SnapshotPolicy policy) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, tick, raft, wal, policy, limits, retention, rejoin);
  }

  /** Returns a copy with the given request limits. */
  public RaftNodeConfig withLimits(NodeLimits newLimits) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, tick, raft, wal, snapshots, newLimits, retention, rejoin);
  }

  /** Returns a copy with the given log retention. */
  public RaftNodeConfig withRetention(Retention newRetention) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, tick, raft, wal, snapshots, limits, newRetention, rejoin);
  }

  /**
   * Returns a copy with the given {@link #rejoin} setting, for a voter that has lost its data
   * directory.
   */
  public RaftNodeConfig withRejoin(boolean newRejoin) {
    return new RaftNodeConfig(
        self, clusterId, group, voters, tick, raft, wal, snapshots, limits, retention, newRejoin);
  }
}
