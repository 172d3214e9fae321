package dev.trimaran.server.host;

import dev.trimaran.base.hosting.Release;
import dev.trimaran.base.memory.AccountedLoops;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.kv.api.members.PeerUrls;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.trace.Trace;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.server.agreement.Agreement;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.ClusterFile;
import dev.trimaran.server.identity.IdentityKeeper;
import dev.trimaran.server.identity.IdentityResolver;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.identity.Profile;
import dev.trimaran.server.member.MemberAccess;
import dev.trimaran.server.member.MemberListings;
import dev.trimaran.server.member.MemberService;
import dev.trimaran.server.metrics.PeerMetrics;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.BindException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resources that all Raft groups of a server share: the data directory, the connections to the
 * other members, and the protocol timing. Group 1 replicates the key-value store, and group 2
 * replicates the event store. Group 3 replicates the keys that encrypt personal data. Group 4
 * replicates the cache's cluster table, which records which nodes store which keys. Group 5
 * replicates the member list, which the other groups follow.
 */
public final class RaftHost implements AutoCloseable {

  /** The message of the failure with which {@link #abort} stops the groups. */
  public static final String ABORTED = "the node was killed";

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** The names of the groups in traces. */
  private static final List<String> GROUP_NAMES = List.of("kv", "events", "subjects", "ring");

  /**
   * The maximum number of trace lines per second that each group records for routine messages. This
   * is enough to record every message under a light load.
   */
  private static final int LINES_PER_SECOND = 200;

  private final Topology topology;
  private final RealWorld world;
  private final ServerTls tls;
  private final IdentityKeeper keeper;
  private final HostedGroups hosted;
  private final Agreement agreement;
  private final PeerMetrics peers;
  private final RaftGroups groups;
  private final ServerConfig.Raft raft;

  /** The first voters and rejoin setting of each group that the roles run. */
  private final Map<Long, RaftNodeConfig> configured = new HashMap<>();

  /** The member list's runtime, or null if the host was opened for a restore. */
  private @Nullable Membership members;

  private final Set<ServerConfig.Role> roles;
  private final PeerUrls peerUrls;
  private final MemberAccess memberAccess;
  private final Instruments instruments;
  private final MemoryAccount memory;
  private @Nullable MemberService memberService;

  private RaftHost(
      NodeIdentity identity,
      RealWorld world,
      ServerConfig config,
      ServerTls tls,
      Instruments instruments)
      throws IOException {
    this.world = world;
    this.tls = tls;
    this.instruments = instruments;
    this.memory = NodeMemory.account(config);
    this.raft = config.raft();
    this.roles = config.roles();
    this.peerUrls =
        config
            .security()
            .peers()
            .map(peer -> peer.isOptional() ? PeerUrls.TLS_OPTIONAL : PeerUrls.TLS_REQUIRED)
            .orElse(PeerUrls.CLEAR_TEXT);
    this.memberAccess = MemberAccess.of(config);
    this.keeper = new IdentityKeeper(config.member().dataDir(), identity);
    this.topology = new Topology(keeper::identity, config);
    World real = world.world();
    this.hosted = new HostedGroups(config, identity, real.disk());
    if (hosted.foundsCache()) {
      config.cache().ring().ifPresent(ServerConfig.Ring::requireValidForNewCluster);
    }
    ServerConfig.Consensus consensusConfig = raft.consensus().orElse(null);
    ConsensusFactory custom =
        consensusConfig == null ? null : CustomConsensus.load(consensusConfig);
    this.peers = new PeerMetrics(networkWith(instruments.faults()));
    Network network = new FallbackAddresses(peers, identity, config.cluster().members());
    this.agreement =
        new Agreement(config, tls, keeper::identity, !hosted.hasFiles(), hosted.foundsCache());
    world.answerInquiries(this::answer);
    world.countClearTextConnections(tls.clearConnections(ServerTls.Port.PEER));
    World counted =
        new World(
            real.clock(),
            real.randomness(),
            instruments.disks().apply(real.disk()),
            network,
            new AccountedLoops(real.loops(), memory));
    this.groups = RaftGroups.open(counted, shortestHeartbeat(config));
    groups.scrub(config.raft().scrub());
    groups.decorate((group, builtIn) -> {
      ConsensusFactory chosen =
          group == HostedGroups.KV && custom != null ? custom : withEarlyElection(builtIn);
      Consumer<String> lines = instruments.trace();
      return lines == null || group == MemberList.GROUP
          ? chosen
          : traced(chosen, GROUP_NAMES.get(group.intValue() - 1), lines);
    });
  }

  private ByteBuffer answer(String question) {
    return question.equals(Profile.QUESTION) ? agreement.answer() : keeper.answer(question);
  }

  /** Saves a new cluster from waiting a whole election timeout for its first leader. */
  private static ConsensusFactory withEarlyElection(ConsensusFactory factory) {
    return (self, initial, limits, restored, randomness) -> {
      Consensus consensus = factory.create(self, initial, limits, restored, randomness);
      if (consensus instanceof RaftCore core) {
        core.shortenFirstElectionTimeout();
      }
      return consensus;
    };
  }

  /** Stores this node's identity, starts the member list, and prepares the roles' groups. */
  private void startMembership() throws IOException {
    LOG.info(
        "{} is node {} of cluster {}; depending on its roles, it runs the Raft groups 1 (key-value"
            + " store), 2 (event store), 3 (encryption keys) and 4 (cache cluster), and always 5"
            + " (member list)",
        topology.name(topology.self()),
        topology.self(),
        Long.toHexString(topology.clusterId()));
    // The identity must be durable before a log carries its IDs, which the flags may not yield.
    if (hosted.hasFiles()) {
      keeper.trySave();
    } else {
      keeper.save();
    }
    Membership started = hosted.startList(groups, nodeConfig(MemberList.GROUP));
    members = started;
    started.publish(MemberListings.RELEASE, Release.version());
    started.onChange(keeper::update);
    for (long group : hosted.ids()) {
      configured.put(group, hosted.configure(group, started));
    }
    // After a crash, a group with files that the stored list lacks would start with the founders.
    keeper.update(started.list());
    if (hosted.hasFilesForAll()) {
      keeper.trySave();
    } else {
      keeper.save();
    }
  }

  private Network networkWith(LinkFaults faults) {
    Network real = world.world().network();
    return faults == LinkFaults.NONE ? real : new FaultyNetwork(real, faults, topology::name);
  }

  private ConsensusFactory traced(ConsensusFactory factory, String group, Consumer<String> lines) {
    long ticksPerSecond = Duration.ofSeconds(1).dividedBy(nodeConfig().tick());
    int routine = (int) Math.max(1, LINES_PER_SECOND / Math.max(1, ticksPerSecond));
    var source =
        new Trace.Source(group, topology::name, Instruments::micros, routine, nodeConfig().tick());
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
        .map(ring -> CacheTableSettings.heartbeat(ring.node().rules()))
        .filter(table -> table.compareTo(stores) < 0)
        .orElse(stores);
  }

  /**
   * Opens the data directory and the TCP port for peers, and starts the member list. A node that is
   * to join a cluster blocks here until it has been added.
   *
   * @throws NodeRemovedException if this node has been removed from its cluster
   * @throws IOException if the node cannot start; the message suggests a remedy
   */
  public static RaftHost open(ServerConfig config, ServerTls tls, Instruments instruments)
      throws IOException {
    Path directory = config.member().dataDir();
    DataDirectory.requireComplete(directory);
    try {
      NodeIdentity identity = IdentityResolver.resolve(config, tls, StartupProbes::reportWait);
      StartupProbes.reportWait("");
      Agreement.requireNoSplit(config, tls, identity);
      return open(identity, config, tls, instruments);
    } catch (NodeRemovedException e) {
      new ClusterFile(directory).setRemoved(true);
      throw e;
    }
  }

  /** Opens the host with an identity that the caller has already checked. */
  static RaftHost open(
      NodeIdentity identity, ServerConfig config, ServerTls tls, Instruments instruments)
      throws IOException {
    RaftHost host = openWithoutList(identity, config, tls, instruments);
    try {
      host.startMembership();
      return host;
    } catch (IOException | RuntimeException e) {
      host.close();
      throw e;
    }
  }

  /**
   * Opens a directory that is being restored, without a member list and without contacting peers.
   * The identity comes from {@code member/cluster} if the restore has written that file, and
   * otherwise from the flags.
   */
  public static RaftHost openForRestore(ServerConfig config) throws IOException {
    NodeIdentity identity =
        new ClusterFile(config.member().dataDir())
            .read()
            .orElseGet(() -> NodeIdentity.fromFlags(config));
    return openWithoutList(identity, config, ServerTls.load(config), Instruments.NONE);
  }

  private static RaftHost openWithoutList(
      NodeIdentity identity, ServerConfig config, ServerTls tls, Instruments instruments)
      throws IOException {
    RealWorld world = openWorld(config, tls, identity);
    try {
      return new RaftHost(identity, world, config, tls, instruments);
    } catch (IOException | RuntimeException e) {
      world.close();
      throw e;
    }
  }

  private static RealWorld openWorld(ServerConfig config, ServerTls tls, NodeIdentity identity)
      throws IOException {
    try {
      return RealWorld.open(
          new RealWorldConfig(
              identity.self(),
              identity.clusterId(),
              config.member().dataDir(),
              config.member().peerListen().resolve(),
              Map.of()),
          tls.peers().orElse(null));
    } catch (BindException e) {
      throw new IOException(
          e.getMessage()
              + "; is another server running there? Free the port, or choose another address with"
              + " --listen-peer. The other members keep using this node's advertised peer address"
              + " (--advertise-peer "
              + identity.member().addresses().getFirst()
              + ") until 'trimaran member update' changes it",
          e);
    }
  }

  /**
   * Blocks until this node's settings allow it to start its roles.
   *
   * @throws IOException if the node disagrees with its cluster; the message suggests a remedy
   */
  public void awaitAgreement() throws IOException {
    agreement.await(members(), StartupProbes::reportWait);
    StartupProbes.reportWait("");
  }

  public Agreement agreement() {
    return agreement;
  }

  /** Returns the failure that has stopped one of the groups, if there is one. */
  public Optional<Throwable> failure() {
    for (long group = 1; group <= MemberList.GROUP; group++) {
      RaftNode node = groups.node(group);
      if (node != null && node.stopped().isCompletedExceptionally()) {
        return Optional.of(node.stopped().exceptionNow());
      }
    }
    return Optional.empty();
  }

  /** Returns the runtime of the member list, which adds and removes members. */
  public Membership members() {
    return Objects.requireNonNull(
        members, "a host that was opened for a restore has no member list");
  }

  /** Returns the gRPC member service, which the ports of all roles share. */
  public synchronized MemberService memberService() {
    if (memberService == null) {
      var listings =
          new MemberListings(members(), topology.clusterId(), topology.self(), roles, peerUrls);
      memberService = new MemberService(members(), listings, memberAccess);
    }
    return memberService;
  }

  /**
   * Returns a future that completes when this node has been removed from its cluster, and that
   * fails if the member list's group has failed or the node disagrees with its cluster. The removal
   * is recorded on disk first.
   */
  public CompletableFuture<Void> ended() {
    CompletableFuture<Void> ended = members().removed().thenRun(keeper::markRemoved);
    for (CompletableFuture<Void> cause : List.of(members().stopped(), agreement.rejected())) {
      var _ =
          cause.exceptionally(failure -> {
            ended.completeExceptionally(failure);
            return null;
          });
    }
    return ended;
  }

  /**
   * Rewrites {@code member/cluster} if a copy is damaged. Blocks, and may be called on any thread.
   *
   * @return whether a copy was damaged
   */
  public boolean repairClusterFile() throws IOException {
    return keeper.repair();
  }

  /** Returns this node's member of the key-value store's group. */
  public RaftNode storeGroup() {
    return Objects.requireNonNull(groups.node(HostedGroups.KV), "the node has no key-value store");
  }

  /** Returns this node's member of the event store's group. */
  public RaftNode eventGroup() {
    return Objects.requireNonNull(groups.node(HostedGroups.EVENTS), "the node has no event store");
  }

  /** Stops all groups as a crash would, without a leadership transfer. Call {@link #close} next. */
  public void abort() {
    var cause = new IllegalStateException(ABORTED);
    for (long group = 1; group <= MemberList.GROUP; group++) {
      RaftNode node = groups.node(group);
      if (node != null) {
        node.fail(cause);
      }
    }
  }

  public List<ServerServiceDefinition> instrument(List<ServerServiceDefinition> services) {
    return services.stream().map(instruments.services()).toList();
  }

  public PeerUrls peerUrls() {
    return peerUrls;
  }

  public ServerTls tls() {
    return tls;
  }

  public Topology topology() {
    return topology;
  }

  public World world() {
    return world.world();
  }

  public MemoryAccount memory() {
    return memory;
  }

  public PeerMetrics peers() {
    return peers;
  }

  public RaftGroups groups() {
    return groups;
  }

  /** Returns the configuration of the key-value store's Raft group (group 1). */
  public RaftNodeConfig nodeConfig() {
    return nodeConfig(HostedGroups.KV);
  }

  /**
   * Returns the configuration of one of the {@link HostedGroups}. Do not derive it from another
   * group's configuration, because the groups may have different first voters.
   */
  public RaftNodeConfig nodeConfig(long group) {
    return nodeConfig(group, raft.heartbeat(), raft.election());
  }

  /** Returns the configuration of the cache's table (group 4), which has its own timeouts. */
  public RaftNodeConfig cacheTableConfig(ClusterRules rules) {
    return nodeConfig(
            HostedGroups.CACHE_TABLE,
            CacheTableSettings.heartbeat(rules),
            CacheTableSettings.electionTimeout(rules))
        .withGroup(HostedGroups.CACHE_TABLE)
        .withWal(CacheTableSettings.WAL_CONFIG)
        .withSnapshots(CacheTableSettings.SNAPSHOTS);
  }

  private RaftNodeConfig nodeConfig(long group, Duration heartbeat, Duration election) {
    RaftLimits defaults = RaftLimits.DEFAULT;
    long workBytes = memory.plan().workBytes();
    Duration tick = heartbeat.dividedBy(defaults.heartbeatTicks());
    RaftLimits limits =
        new RaftLimits(
            (int) election.dividedBy(tick),
            defaults.heartbeatTicks(),
            defaults.maxBatchBytes(),
            defaults.maxBatchEntries(),
            defaults.maxInflightMessages(),
            Math.clamp(
                Part.RAFT_WINDOW.of(workBytes),
                defaults.maxBatchBytes(),
                defaults.maxInflightBytes()),
            defaults.maxUncommittedBytes(),
            defaults.snapshotChunkBytes());
    SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;
    long logBytes = Part.RAFT_SNAPSHOT_TRIGGER.of(memory.plan().heapBytes());
    RaftNodeConfig base = configured.getOrDefault(group, hosted.founded(group));
    WalConfig wal = base.wal();
    int batchBytes = (int) Math.min(Part.RAFT_WRITE_BATCH.of(workBytes), wal.maxBatchBytes());
    return base.withRaft(tick, limits)
        .withWal(
            new WalConfig(wal.segmentBytes(), batchBytes, wal.spareSegments(), wal.lowWaterBytes()))
        .withSnapshots(
            new SnapshotPolicy(
                raft.snapshotCount(),
                Math.min(snapshots.everyLogBytes(), logBytes),
                snapshots.retainedEntries()));
  }

  /**
   * Starts to stop the member list's group, without waiting. Its leadership transfer then overlaps
   * with those of the roles' groups, instead of adding to the time that a shutdown takes.
   */
  public void beginClose() {
    RaftNode list = groups.node(MemberList.GROUP);
    if (list != null) {
      list.shutdown();
    }
  }

  /** Closes the Raft groups, and then the files and connections. */
  @Override
  public void close() {
    agreement.close();
    groups.close();
    keeper.close();
    world.close();
  }
}
