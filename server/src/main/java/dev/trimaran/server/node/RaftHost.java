package dev.trimaran.server.node;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.trace.Trace;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.metrics.PeerMetrics;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources that all Raft groups of a server share: the data directory, the connections to the
 * other members, and the protocol timing. Group 1 replicates the key-value store, and group 2
 * replicates the event store. Group 3 replicates the keys that encrypt personal data. Group 4
 * replicates the cache's cluster table, which records which nodes store which keys.
 */
public final class RaftHost implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The names of the groups in traces. */
  private static final List<String> GROUP_NAMES = List.of("kv", "events", "subjects", "ring");

  /**
   * The maximum number of trace lines per second that each group records for routine messages. This
   * is enough to record every message under a light load.
   */
  private static final int LINES_PER_SECOND = 200;

  /**
   * Limits the memory used by the log entries since the last snapshot. A snapshot is taken when
   * they reach the heap size divided by this number.
   */
  private static final int LOG_HEAP_DIVISOR = 16;

  private final Topology topology;
  private final RealWorld world;
  private final PeerMetrics peers;
  private final RaftGroups groups;
  private final ServerConfig.Raft raft;
  private final boolean rejoin;

  private RaftHost(Topology topology, RealWorld world, ServerConfig config, Instruments instruments)
      throws IOException {
    this.topology = topology;
    this.world = world;
    this.raft = config.raft();
    this.rejoin =
        config.cluster().start() == ServerConfig.Start.REJOIN && !hasRaftState(topology, world);
    ServerConfig.Consensus consensusConfig = raft.consensus().orElse(null);
    ConsensusFactory custom =
        consensusConfig == null ? null : CustomConsensus.load(consensusConfig);
    World real = world.world();
    this.peers = new PeerMetrics(networkWith(instruments.faults()), topology.peers().keySet());
    World counted = new World(real.clock(), real.randomness(), real.disk(), peers, real.loops());
    this.groups = RaftGroups.open(counted, shortestHeartbeat(config));
    LOG.info(
        "{} is node {}; depending on its roles, it runs the Raft groups 1 (key-value store), 2"
            + " (event store), 3 (encryption keys) and 4 (cache cluster)",
        topology.name(topology.self()),
        topology.self());
    groups.decorate((group, builtIn) -> {
      ConsensusFactory chosen = group == 1 && custom != null ? custom : builtIn;
      Consumer<String> lines = instruments.trace();
      return lines == null ? chosen : traced(chosen, GROUP_NAMES.get(group.intValue() - 1), lines);
    });
  }

  private Network networkWith(LinkFaults faults) {
    Network real = world.world().network();
    return faults == LinkFaults.NONE ? real : new FaultyNetwork(real, faults, topology::name);
  }

  private ConsensusFactory traced(ConsensusFactory factory, String group, Consumer<String> lines) {
    long ticksPerSecond = Duration.ofSeconds(1).dividedBy(nodeConfig().tick());
    int routine = (int) Math.max(1, LINES_PER_SECOND / Math.max(1, ticksPerSecond));
    var source = new Trace.Source(group, topology::name, Instruments::micros, routine);
    return (self, initial, limits, restored, randomness) ->
        new Trace(
            factory.create(self, initial, limits, restored, randomness), restored, source, lines);
  }

  /**
   * Returns the shortest heartbeat interval of any group. The heartbeats of idle groups are sent
   * together in one batch, so the batch must be sent often enough for the group with the shortest
   * interval.
   */
  private static Duration shortestHeartbeat(ServerConfig config) {
    Duration stores = config.raft().heartbeat();
    return config
        .cache()
        .ring()
        .map(ring -> RaftTable.heartbeat(ring.node().rules()))
        .filter(table -> table.compareTo(stores) < 0)
        .orElse(stores);
  }

  /**
   * Opens the data directory and the TCP port for peers.
   *
   * @throws IOException if either cannot be opened; the message suggests a remedy
   */
  public static RaftHost open(ServerConfig config) throws IOException {
    return open(config, Instruments.NONE);
  }

  /** Same as {@link #open(ServerConfig)}, but with tracing and fault injection. */
  public static RaftHost open(ServerConfig config, Instruments instruments) throws IOException {
    DataDirectory.requireComplete(config.member().dataDir());
    return openForRestore(config, instruments);
  }

  /** Opens the host without rejecting a directory that is still being restored. */
  static RaftHost openForRestore(ServerConfig config, Instruments instruments) throws IOException {
    return open(Topology.of(config), config, instruments);
  }

  /**
   * Opens the host, taking the members' IDs and addresses from {@code topology} instead of {@code
   * config}.
   */
  static RaftHost open(Topology topology, ServerConfig config, Instruments instruments)
      throws IOException {
    Path directory = config.member().dataDir();
    if (config.cluster().start() == ServerConfig.Start.EXISTING
        && DataDirectory.isEmptyExcept(config.cache().directory(), directory)) {
      throw new IOException(
          "the data directory "
              + directory
              + " is empty, but --initial-cluster-state is existing. Check --data-dir, and that its"
              + " volume is mounted. If this member has lost its data and the other members are"
              + " running, start it with --initial-cluster-state rejoin. Use"
              + " --initial-cluster-state new only to create a cluster without any data; members"
              + " cannot be added to an existing cluster");
    }
    RealWorld world = openWorld(config, topology);
    try {
      return new RaftHost(topology, world, config, instruments);
    } catch (IOException | RuntimeException e) {
      world.close();
      throw e;
    }
  }

  private static RealWorld openWorld(ServerConfig config, Topology topology) throws IOException {
    try {
      return RealWorld.open(
          new RealWorldConfig(
              topology.self(),
              topology.clusterId(),
              config.member().dataDir(),
              config.member().peerListen().resolve(),
              topology.peers()));
    } catch (BindException e) {
      // The member ID is derived from the advertised address, which defaults to the listen address.
      // Changing only --listen-peer would therefore change the ID, and the message warns about
      // that.
      throw new IOException(
          e.getMessage()
              + "; is another server running there? Free the port, or choose another address with"
              + " --listen-peer. A node that already has data must keep its advertised peer address"
              + " (--advertise-peer "
              + topology.selfSpec().peers().getFirst()
              + ")",
          e);
    }
  }

  /**
   * Returns whether the data directory contains this node's state for at least one group. If it
   * does, the node has not lost its data.
   */
  private static boolean hasRaftState(Topology topology, RealWorld world) throws IOException {
    RaftNodeConfig any =
        RaftNodeConfig.of(topology.self(), topology.clusterId(), topology.voters());
    for (int group = 1; group <= GROUP_NAMES.size(); group++) {
      if (RaftGroups.participates(world.world(), any.withGroup(group))) {
        return true;
      }
    }
    return false;
  }

  Topology topology() {
    return topology;
  }

  World world() {
    return world.world();
  }

  PeerMetrics peers() {
    return peers;
  }

  RaftGroups groups() {
    return groups;
  }

  /**
   * Returns the configuration of the key-value store's Raft group (group 1). The other groups
   * derive their configurations from it.
   */
  RaftNodeConfig nodeConfig() {
    return nodeConfig(raft.heartbeat(), raft.election());
  }

  /**
   * Returns the same configuration as {@link #nodeConfig()}, but with the given heartbeat interval
   * and election timeout.
   */
  RaftNodeConfig nodeConfig(Duration heartbeat, Duration election) {
    RaftLimits defaults = RaftLimits.DEFAULT;
    Duration tick = heartbeat.dividedBy(defaults.heartbeatTicks());
    RaftLimits limits =
        new RaftLimits(
            (int) election.dividedBy(tick),
            defaults.heartbeatTicks(),
            defaults.maxBatchBytes(),
            defaults.maxBatchEntries(),
            defaults.maxInflightMessages(),
            defaults.maxInflightBytes(),
            defaults.maxUncommittedBytes(),
            defaults.snapshotChunkBytes());
    SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;
    long logBytes = Runtime.getRuntime().maxMemory() / LOG_HEAP_DIVISOR;
    return RaftNodeConfig.of(topology.self(), topology.clusterId(), topology.voters())
        .withRaft(tick, limits)
        .withRejoin(rejoin)
        .withSnapshots(
            new SnapshotPolicy(
                raft.snapshotCount(),
                Math.min(snapshots.everyLogBytes(), logBytes),
                snapshots.retainedEntries()));
  }

  /** Closes the Raft groups, and then the files and connections. */
  @Override
  public void close() {
    groups.close();
    world.close();
  }
}
