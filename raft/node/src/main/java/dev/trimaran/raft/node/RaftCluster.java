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
 * A whole group in one process, for the tests of applications that embed a node. The caller
 * supplies the worlds, real or simulated.
 *
 * <pre>{@code
 * var simulation = new Simulation(seed);
 * var cluster = new RaftCluster<>(config, simulation::world, MyMachine::new);
 * cluster.startAll();
 * simulation.runUntil(() -> cluster.leader().isPresent(), Duration.ofSeconds(10));
 * }</pre>
 *
 * @param <M> the state machine
 */
public final class RaftCluster<M extends StateMachine> {

  private record Member<M>(RunningNode node, M machine) {}

  private final RaftNodeConfig config;
  private final Function<NodeId, World> worlds;
  private final Supplier<M> machines;
  private final Map<NodeId, Member<M>> members = new TreeMap<>();

  /**
   * @param config for every node; each gets its own {@code self}
   * @param worlds returns the world of a node, at each of its starts
   * @param machines returns an empty machine for each start
   */
  public RaftCluster(RaftNodeConfig config, Function<NodeId, World> worlds, Supplier<M> machines) {
    this.config = config;
    this.worlds = worlds;
    this.machines = machines;
  }

  /** Starts every voter that does not run. */
  public void startAll() throws IOException {
    for (NodeId id : config.voters().stream().sorted().toList()) {
      if (!members.containsKey(id)) {
        start(id);
      }
    }
  }

  /** Starts one node, for the first time or with the state on its disk. */
  public RaftNode start(NodeId id) throws IOException {
    Checks.argument(!members.containsKey(id), "the node is already running");
    M machine = machines.get();
    RunningNode node = (RunningNode) RaftNode.start(worlds.apply(id), config.withSelf(id), machine);
    members.put(id, new Member<>(node, machine));
    return node;
  }

  /**
   * Ends a node as a crash would: it does not transfer leadership, and requests in flight get no
   * outcome. Its world keeps all data. To lose unsynced data as well, also call the crash of the
   * simulation.
   */
  public void kill(NodeId id) {
    Member<M> member = members.remove(id);
    if (member != null) {
      member.node().abort();
    }
  }

  /** The running nodes, by id. */
  public List<RaftNode> nodes() {
    return members.values().stream().map(member -> (RaftNode) member.node()).toList();
  }

  /** A running node. */
  public RaftNode node(NodeId id) {
    return member(id).node();
  }

  /** The machine of a running node. */
  public M machine(NodeId id) {
    return member(id).machine();
  }

  /** The leader of the latest term that any running node knows. */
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
