package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Role;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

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
 * @param <M> the state machine type
 */
public final class RaftCluster<M extends StateMachine> {

  private record Member<M>(RunningNode node, M machine) {}

  private final RaftNodeConfig config;
  private final Function<NodeId, World> worlds;
  private final Supplier<M> machines;
  private final Map<NodeId, Member<M>> members = new TreeMap<>();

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

  /** Starts every voter that is not running. */
  public void startAll() throws IOException {
    for (NodeId id : config.voters().stream().sorted().toList()) {
      if (!members.containsKey(id)) {
        start(id);
      }
    }
  }

  /** Starts or restarts one node from the state on its disk. */
  public RaftNode start(NodeId id) throws IOException {
    Checks.argument(!members.containsKey(id), "the node is already running");
    M machine = machines.get();
    RunningNode node = (RunningNode) RaftNode.start(worlds.apply(id), config.withSelf(id), machine);
    members.put(id, new Member<>(node, machine));
    return node;
  }

  /**
   * Stops a node abruptly, as in a crash. The node does not transfer leadership, and the outcome of
   * pending requests is unknown. The node's disk keeps all data. To make the disk lose its unsynced
   * data, also call {@code Simulation.crash}.
   */
  public void kill(NodeId id) {
    Member<M> member = members.remove(id);
    if (member != null) {
      member.node().abort();
    }
  }

  /** Returns the running nodes, ordered by ID. */
  public List<RaftNode> nodes() {
    return members.values().stream().map(member -> (RaftNode) member.node()).toList();
  }

  /** Returns the running node with the given ID. */
  public RaftNode node(NodeId id) {
    return member(id).node();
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

  private Member<M> member(NodeId id) {
    Member<M> member = members.get(id);
    if (member == null) {
      throw new IllegalArgumentException("node " + id + " is not running");
    }
    return member;
  }
}
