package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.kept.LogExport;
import dev.trimaran.raft.node.kept.LogImport;
import dev.trimaran.raft.node.model.ScrubPolicy;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.raft.node.recovery.GroupRecovery;
import dev.trimaran.raft.node.recovery.Survivor;
import dev.trimaran.raft.node.shared.SharedNetwork;
import dev.trimaran.raft.node.shared.Subdirectory;
import dev.trimaran.raft.node.startup.StoredGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs several Raft groups on one node. The groups share one connection to each peer, and the
 * heartbeats of idle groups are sent together.
 *
 * <p>Each group has its own event loops and its own directory. Group 1 stores its files directly in
 * the data directory. A node started with {@link RaftNode#start} uses the same layout, so it can
 * later be restarted with additional groups. Every other group uses the subdirectory {@code
 * group-<id>}, where the ID has 16 hex digits.
 *
 * <pre>{@code
 * try (var groups = RaftGroups.open(world)) {
 *   RaftNode kv = groups.start(config, machine);
 *   RaftNode events = groups.start(config.withGroup(2).withRetention(KEEP), other);
 * }
 * }</pre>
 */
public final class RaftGroups implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

  private static final Duration DEFAULT_HEARTBEAT_DELAY = Duration.ofMillis(100);

  private final World world;
  private final SharedNetwork network;
  private final Loops.Loop loop;
  private final Set<PlantedBug> bugs;
  private final Map<Long, RaftNode> nodes = new ConcurrentSkipListMap<>();

  private BiFunction<Long, ConsensusFactory, ConsensusFactory> decorator = (_, factory) -> factory;

  private ScrubPolicy scrubPolicy = ScrubPolicy.DEFAULT;

  private RaftGroups(World world, SharedNetwork network, Loops.Loop loop, Set<PlantedBug> bugs) {
    this.world = world;
    this.network = network;
    this.loop = loop;
    this.bugs = bugs;
  }

  /**
   * Opens the network of {@code world} so that several groups can share it. The heartbeats of idle
   * groups are delayed by up to 100 ms so that they can be sent together.
   */
  public static RaftGroups open(World world) {
    return open(world, DEFAULT_HEARTBEAT_DELAY);
  }

  /**
   * Opens the network of {@code world} so that several groups can share it, with a custom heartbeat
   * delay.
   *
   * @param interval the maximum time for which an idle group's heartbeat is delayed so that it can
   *     be sent with the heartbeats of other groups. It should not exceed the time between two
   *     heartbeats, because a longer delay increases the risk of an unnecessary election.
   */
  public static RaftGroups open(World world, Duration interval) {
    return open(world, interval, Set.of());
  }

  static RaftGroups open(World world, Duration interval, Set<PlantedBug> bugs) {
    Checks.argument(interval.isPositive(), "interval must be positive");
    SharedNetwork network = new SharedNetwork(world.network(), Durations.nanos(interval));
    Loops.Loop loop =
        world
            .loops()
            .start(
                "heartbeats",
                network,
                cause -> {
                  LOG.error(
                      "closing the network shared by all Raft groups because of a failure", cause);
                  network.close();
                });
    try {
      network.open(loop);
    } catch (RuntimeException e) {
      loop.stop();
      throw e;
    }
    return new RaftGroups(world, network, loop, bugs);
  }

  /**
   * Starts a Raft group on this node, recovering its state from the group's directory.
   *
   * @throws IOException in the same cases as {@link RaftNode#start}
   */
  public RaftNode start(RaftNodeConfig config, StateMachine machine) throws IOException {
    return start(config, machine, RaftCore::new);
  }

  /**
   * Sets a decorator for the consensus implementation of every group that is started after this
   * call. For example, the decorator can wrap the implementation in a {@link
   * dev.trimaran.raft.node.trace.Trace}.
   *
   * @param next a function that receives a group's ID and the factory passed to {@link #start}, and
   *     returns the factory to use instead
   */
  public synchronized void decorate(BiFunction<Long, ConsensusFactory, ConsensusFactory> next) {
    decorator = next;
  }

  /**
   * Sets the schedule of the scrub, which verifies files in the background, for every group that is
   * started after this call.
   */
  public synchronized void scrub(ScrubPolicy policy) {
    scrubPolicy = policy;
  }

  /** Starts a Raft group on this node with a custom consensus implementation. */
  public synchronized RaftNode start(
      RaftNodeConfig config, StateMachine machine, ConsensusFactory consensus) throws IOException {
    RaftNode previous = nodes.get(config.group());
    Checks.argument(
        previous == null || previous.stopped().isDone(),
        "the group is already running on this node");
    ConsensusFactory decorated = decorator.apply(config.group(), consensus);
    RaftNode node = RunningNode.start(worldOf(config.group()), config, machine, decorated, bugs);
    if (!scrubPolicy.equals(ScrubPolicy.DEFAULT)) {
      node.healing().schedule(scrubPolicy);
    }
    nodes.put(config.group(), node);
    return node;
  }

  /**
   * Imports another cluster's log for a group that has never run on this node. Call this method
   * before {@link #start}. Import the same log on every node of the group, or at least on a
   * majority. Otherwise the nodes without the imported log could elect a leader and commit a
   * different log.
   *
   * @return a future that completes with the index of the last entry once everything is durable
   * @throws IOException if the directory already contains a log for this group or cannot be used
   */
  public static CompletableFuture<Long> importLog(
      World world, RaftNodeConfig config, StateMachine machine, EntrySource source)
      throws IOException {
    return LogImport.start(
        offlineWorld(world, config), config.settings(), new MachineAdapter(machine), source::next);
  }

  /**
   * Creates a group whose initial state is the current state of {@code machine}, for example a
   * state that was loaded from a backup. Call this method before {@link #start}. Members that are
   * added later receive the state from this node.
   *
   * @param config a configuration with this node as the only voter and {@code Retention.COMPACT}
   * @return a future that completes once the state is durable
   * @throws IOException if the directory already contains a log for this group or cannot be used
   */
  public static CompletableFuture<Void> importState(
      World world, RaftNodeConfig config, StateMachine machine) throws IOException {
    Checks.argument(
        config.voters().equals(Set.of(config.self())) && config.retention() == Retention.COMPACT,
        "a state can be imported only by the only voter of a group with Retention.COMPACT");
    return LogImport.startWithoutLog(
            offlineWorld(world, config), config.settings(), new MachineAdapter(machine))
        .thenAccept(_ -> {});
  }

  /**
   * Loads the state of a stopped node into {@code machine}, for use with {@link #importState}. As
   * after {@link #recover}, the state includes uncommitted entries, and lacks the entries that
   * never reached this node. This method blocks and changes no file.
   *
   * @param config the node's configuration, which must have {@code Retention.COMPACT}
   * @return the description that {@link #inspect} returns
   * @throws IOException if the files are damaged or belong to another node
   */
  public static StoredLog exportState(World world, RaftNodeConfig config, StateMachine machine)
      throws IOException {
    Checks.argument(
        config.retention() == Retention.COMPACT, "use exportLog for a group with Retention.KEEP");
    World offline = offlineWorld(world, config);
    Survivor survivor = Survivor.read(offline, config.settings());
    survivor.applyTo(new MachineAdapter(machine), offline.disk());
    return survivor.describe();
  }

  /**
   * Describes the log of a stopped node, in order to choose the survivor for {@link #recover}. This
   * method blocks and changes nothing.
   *
   * @throws IOException if the files are damaged or belong to another node
   */
  public static StoredLog inspect(World world, RaftNodeConfig config) throws IOException {
    return Survivor.read(offlineWorld(world, config), config.settings()).describe();
  }

  /**
   * Makes a stopped node the only voter of its group, after a majority of the voters has been lost
   * for good. <b>Committed entries that never reached this node are lost</b>, and uncommitted
   * entries in its log become committed. Stop all other nodes first, and recover only one node.
   *
   * <p>Afterwards, start the node with the same configuration as before, and add new members with
   * new IDs. A former member that reaches the node stops with a {@link
   * dev.trimaran.raft.node.model.RemovedByRecoveryException}. A group without files becomes an
   * empty group. If the future does not complete normally, call this method again.
   *
   * <p>Call this method for each group of the survivor. It does not check whether a majority is
   * running. An application that uses {@link Membership} also recovers the group {@code
   * membershipConfig.listGroup()}, and passes {@code list.recoveredBy(self)} to {@code
   * MembershipConfig.of} at the next start. {@link Membership#list} returns that list without a
   * quorum.
   *
   * @param config the configuration with which the node normally starts
   * @param commands commands to apply after all existing entries and before any new proposal, for
   *     example to advance counters past the values that the lost entries may have issued. A
   *     repeated recovery may apply them again.
   * @return a future that completes once the change is durable
   * @throws IOException if the files are damaged or belong to another node
   */
  public static CompletableFuture<Void> recover(
      World world, RaftNodeConfig config, List<byte[]> commands) throws IOException {
    return GroupRecovery.start(offlineWorld(world, config), config.settings(), commands);
  }

  private static World offlineWorld(World world, RaftNodeConfig config) {
    return new World(
        world.clock(),
        world.randomness(),
        Subdirectory.forGroup(world.disk(), config.group()),
        world.network(),
        world.loops());
  }

  /**
   * Opens the log of a stopped single-node group, for use with {@link #importLog}.
   *
   * @param config a configuration with that node as the only voter and {@code Retention.KEEP}
   * @throws IOException if the directory is damaged, belongs to another node, or belongs to a node
   *     with peers
   */
  public static EntrySource exportLog(Disk disk, RaftNodeConfig config) throws IOException {
    return new LogExport(Subdirectory.forGroup(disk, config.group()), config.settings())::next;
  }

  /**
   * Returns whether the files on disk show that this node is a voting member of the group in {@code
   * config}. This method blocks and is meant to be called before the group is started.
   *
   * <p>Use the result to decide why another group has no files on this node. If this method returns
   * true, the data directory has not been lost, so the other group must be new.
   *
   * @throws IOException if the files cannot be read or belong to another node
   */
  public static boolean participates(World world, RaftNodeConfig config) throws IOException {
    return StoredGroups.participates(world.disk(), config.settings().identity());
  }

  /**
   * Returns the {@link RaftNode} that runs the given group here, or null if the group has not been
   * started.
   */
  public @Nullable RaftNode node(long group) {
    return nodes.get(group);
  }

  /** Closes all groups with {@link RaftNode#close}, and then closes the network. */
  @Override
  public synchronized void close() {
    nodes.values().forEach(RaftNode::shutdown);
    nodes.values().forEach(RaftNode::close);
    loop.stop();
    network.close();
  }

  /** Stops all groups and the network without waiting. To peers, this looks like a crash. */
  void abort() {
    nodes.values().forEach(node -> ((RunningNode) node).abort());
    loop.stop();
    network.close();
  }

  Set<PlantedBug> bugs() {
    return bugs;
  }

  World worldOf(long group) {
    return new World(
        world.clock(),
        world.randomness(),
        Subdirectory.forGroup(world.disk(), group),
        network.forGroup(group),
        world.loops());
  }
}
