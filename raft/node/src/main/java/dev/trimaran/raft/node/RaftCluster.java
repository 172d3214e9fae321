package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole Raft group in one process, for testing applications that embed a node. The caller
 * supplies each node's environment, which may be real or simulated.
 *
 * <pre>{@code
 * var simulation = new Simulation(seed);
 * var cluster = new RaftCluster<>(config, simulation::world, MyMachine::new);
 * cluster.startAll();
 * simulation.runUntil(() -> cluster.leader().isPresent(), Duration.ofSeconds(10));
 * }</pre>
 *
 * <p>A cluster created by {@link #withMembership} can also add and remove members.
 *
 * @param <M> the state machine type
 */
public final class RaftCluster<M extends StateMachine> {

  private record Member<M>(
      RaftNode node, M machine, @Nullable Membership membership, Runnable kill) {}

  private final RaftNodeConfig config;
  private final Function<NodeId, World> worlds;
  private final Supplier<M> machines;
  private final Map<NodeId, Member<M>> members = new TreeMap<>();

  /** The newest list that any node has seen, or null if the members are fixed. */
  private @Nullable MemberList list;

  /**
   * Creates a cluster without starting any nodes.
   *
   * @param config the configuration for all nodes; {@code self} is replaced for each node
   * @param worlds returns a node's environment each time the node starts
   * @param machines returns an empty state machine each time a node starts
   */
  public RaftCluster(RaftNodeConfig config, Function<NodeId, World> worlds, Supplier<M> machines) {
    this.config = config;
    this.worlds = worlds;
    this.machines = machines;
  }

  /**
   * Creates a cluster whose nodes also run a {@link Membership}, without starting any nodes. The
   * founders are the voters in {@code config}. The parameters are those of the constructor.
   *
   * <pre>{@code
   * var added = cluster.membership(id).add(NewMember.of("n4", "n4:2380"));
   * simulation.runUntil(added::isDone, Duration.ofSeconds(10));
   * cluster.startAll(); // starts the new member
   * }</pre>
   */
  public static <M extends StateMachine> RaftCluster<M> withMembership(
      RaftNodeConfig config, Function<NodeId, World> worlds, Supplier<M> machines) {
    RaftCluster<M> cluster = new RaftCluster<>(config, worlds, machines);
    cluster.list = cluster.founders();
    return cluster;
  }

  /** Starts every member that is not running, except for members that have been removed. */
  public void startAll() throws IOException {
    MemberList newest = newestList();
    Set<NodeId> ids = new TreeSet<>(newest == null ? config.voters() : newest.voters());
    ids.addAll(newest == null ? Set.of() : newest.learners());
    for (NodeId id : ids) {
      if (!members.containsKey(id)) {
        start(id);
      }
    }
  }

  /** Starts or restarts one node from the state on its disk. */
  public RaftNode start(NodeId id) throws IOException {
    Checks.argument(!members.containsKey(id), "the node is already running");
    M machine = machines.get();
    RaftNodeConfig own = config.withSelf(id);
    World world = worlds.apply(id);
    if (list == null) {
      RunningNode node = (RunningNode) RaftNode.start(world, own, machine);
      members.put(id, new Member<>(node, machine, null, node::abort));
      return node;
    }
    RaftGroups groups = RaftGroups.open(world);
    try {
      Membership membership = Membership.start(groups, MembershipConfig.of(own, founders()));
      RaftNode node = groups.start(own, machine);
      members.put(id, new Member<>(node, machine, membership, groups::abort));
      return node;
    } catch (IOException | RuntimeException e) {
      groups.abort();
      throw e;
    }
  }

  /**
   * Stops a node abruptly, as in a crash. The node does not transfer leadership, and the outcome of
   * pending requests is unknown. The node's disk keeps all data. To make the disk lose its unsynced
   * data, also call {@code Simulation.crash}.
   */
  public void kill(NodeId id) {
    list = newestList();
    Member<M> member = members.remove(id);
    if (member != null) {
      member.kill().run();
    }
  }

  /** Returns the running nodes, ordered by ID. */
  public List<RaftNode> nodes() {
    return members.values().stream().map(Member::node).toList();
  }

  /** Returns the running node with the given ID. */
  public RaftNode node(NodeId id) {
    return member(id).node();
  }

  /**
   * Returns the membership of a running node.
   *
   * @throws IllegalStateException if the cluster was not created by {@link #withMembership}
   */
  public Membership membership(NodeId id) {
    Membership membership = member(id).membership();
    if (membership == null) {
      throw new IllegalStateException(
          "this cluster has fixed members; create it with RaftCluster.withMembership");
    }
    return membership;
  }

  /** Returns the state machine of a running node. */
  public M machine(NodeId id) {
    return member(id).machine();
  }

  /**
   * Returns the ID of the current leader, or an empty result if there is none. A leader counts as
   * current only if no running node has a higher term.
   */
  public Optional<NodeId> leader() {
    long term =
        members.values().stream().mapToLong(member -> member.node().view().term()).max().orElse(0);
    return members.entrySet().stream()
        .filter(entry -> entry.getValue().node().view().term() == term)
        .filter(entry -> entry.getValue().node().view().role() == Role.LEADER)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The founders have no addresses, because the caller's environments connect them. */
  private MemberList founders() {
    return MemberList.founding(
        config.voters().stream()
            .sorted()
            .map(id -> ClusterMember.founder(id, "", List.of()))
            .toList());
  }

  private @Nullable MemberList newestList() {
    MemberList newest = list;
    for (Member<M> member : members.values()) {
      Membership membership = member.membership();
      if (membership != null
          && (newest == null || membership.list().version() > newest.version())) {
        newest = membership.list();
      }
    }
    return newest;
  }

  private Member<M> member(NodeId id) {
    Member<M> member = members.get(id);
    if (member == null) {
      throw new IllegalArgumentException("node " + id + " is not running");
    }
    return member;
  }
}
