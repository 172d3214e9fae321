package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.Durations;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.node.member.MemberFile;
import dev.trimaran.raft.node.member.MemberRecord;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.shared.SharedNetwork;
import dev.trimaran.raft.node.shared.Subdirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Several Raft groups on one node. They share one connection to each other node, and send their
 * idle heartbeats together. Each group has its own loops and its own directory on the disk: group 1
 * has the root, as a single group does, so that more groups can be added later. Any other has
 * {@code group-<id>}, with the id in 16 hex digits.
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

  /** The group whose files are in the root of the disk. */
  private static final long FIRST_GROUP = 1;

  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  private final World world;
  private final SharedNetwork network;
  private final Loops.Loop loop;
  private final Map<Long, RaftNode> nodes = new TreeMap<>();

  private BiFunction<Long, ConsensusFactory, ConsensusFactory> decorator = (_, given) -> given;

  private RaftGroups(World world, SharedNetwork network, Loops.Loop loop) {
    this.world = world;
    this.network = network;
    this.loop = loop;
  }

  /** Takes the network of {@code world}; heartbeats wait for each other up to 100 ms. */
  public static RaftGroups open(World world) {
    return open(world, HEARTBEAT);
  }

  /**
   * As the other.
   *
   * @param interval how long an idle heartbeat may wait for those of other groups; not more than a
   *     leader takes between two of them, or its followers come nearer to an election
   */
  public static RaftGroups open(World world, Duration interval) {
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
    return new RaftGroups(world, network, loop);
  }

  /**
   * Starts this node's member of a group, with the state in its directory.
   *
   * @throws IOException as {@link RaftNode#start}
   */
  public RaftNode start(RaftNodeConfig config, StateMachine machine) throws IOException {
    return start(config, machine, RaftCore::new);
  }

  /**
   * Gives each group that starts from now on another consensus than it asks for: the same within a
   * {@link dev.trimaran.raft.node.trace.Trace}, for example.
   *
   * @param next takes the group's id and the factory that it asks for
   */
  public synchronized void decorate(BiFunction<Long, ConsensusFactory, ConsensusFactory> next) {
    decorator = next;
  }

  /** As the other, with a consensus of your own. */
  public synchronized RaftNode start(
      RaftNodeConfig config, StateMachine machine, ConsensusFactory consensus) throws IOException {
    RaftNode before = nodes.get(config.group());
    Checks.argument(
        before == null || before.stopped().isDone(), "the group is already running on this node");
    ConsensusFactory decorated = decorator.apply(config.group(), consensus);
    RaftNode node =
        new RunningNode(
            NodeRuntime.start(worldOf(config.group()), config, machine, decorated, Set.of()));
    nodes.put(config.group(), node);
    return node;
  }

  /**
   * Imports the log of another cluster for a group that has never run on this node. Call it before
   * {@link #start}. Import the same log on every node of the group, or at least on a majority:
   * otherwise the nodes without it could agree on another log.
   *
   * @return completes with the index of the last entry when all is durable
   * @throws IOException when the directory has a log of this group, or cannot be used
   */
  public static CompletableFuture<Long> importLog(
      World world, RaftNodeConfig config, StateMachine machine, EntrySource source)
      throws IOException {
    World own =
        new World(
            world.clock(),
            world.randomness(),
            diskOf(world.disk(), config.group()),
            world.network(),
            world.loops());
    return LogImport.start(own, config, machine, source);
  }

  /**
   * The log of a group whose only node does not run, for {@link #importLog}.
   *
   * @param config with that node as the only voter, and a log that is kept
   * @throws IOException when the directory is damaged, another node's, or of a node with peers
   */
  public static EntrySource exportLog(Disk disk, RaftNodeConfig config) throws IOException {
    return new LogExport(diskOf(disk, config.group()), config);
  }

  /**
   * Whether this node votes in a group, according to its files. If so, its directory is not lost,
   * and a group without files in it is a new one. Blocks; for use before the group is started.
   *
   * @throws IOException when the files cannot be read or belong to another node
   */
  public static boolean takesPart(World world, RaftNodeConfig config) throws IOException {
    try {
      MemberRecord found = MemberFile.read(diskOf(world.disk(), config.group()), config.identity());
      return found != null && found.state().takesPart();
    } catch (DamagedFileException e) {
      return true; // the directory is there, and the node repairs this file when it starts
    }
  }

  /** The running node of a group, null when it was not started here. */
  public synchronized @Nullable RaftNode node(long group) {
    return nodes.get(group);
  }

  /** Closes all nodes, each as {@link RaftNode#close} does, then the network. */
  @Override
  public synchronized void close() {
    nodes.values().forEach(RaftNode::shutdown);
    nodes.values().forEach(RaftNode::close);
    loop.stop();
    network.close();
  }

  private World worldOf(long group) {
    return new World(
        world.clock(),
        world.randomness(),
        diskOf(world.disk(), group),
        network.of(group),
        world.loops());
  }

  private static Disk diskOf(Disk disk, long group) {
    return group == FIRST_GROUP ? disk : new Subdirectory(disk, directoryOf(group));
  }

  /** The directory of any group but the first. */
  static String directoryOf(long group) {
    return String.format(Locale.ROOT, "group-%016x", group);
  }
}
