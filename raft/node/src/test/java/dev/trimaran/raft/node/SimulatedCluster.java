package dev.trimaran.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.storageid.MemberRecord;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One Raft group in a simulation. Its first voters are the nodes 1 to {@code size}. */
final class SimulatedCluster {

  private static final WalConfig SMALL_LOG = new WalConfig(64 << 10, 16 << 10, 1, 0);

  final Simulation simulation;
  final Map<NodeId, RunningNode> nodes = new TreeMap<>();
  final Map<NodeId, ListMachine> machines = new TreeMap<>();
  final List<NodeId> ids = new ArrayList<>();
  private final Set<PlantedBug> bugs = EnumSet.noneOf(PlantedBug.class);
  SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;
  RaftNodeConfig config;

  SimulatedCluster(long seed, int size) {
    this(new Simulation(seed), size);
  }

  SimulatedCluster(Simulation simulation, int size) {
    this.simulation = simulation;
    Set<NodeId> voters = new TreeSet<>();
    for (int i = 1; i <= size; i++) {
      voters.add(new NodeId(i));
    }
    ids.addAll(voters);
    config =
        RaftNodeConfig.of(ids.getFirst(), 7, voters)
            .withLimits(
                new dev.trimaran.raft.node.model.NodeLimits(
                    10_000,
                    1000,
                    1000,
                    10_000,
                    10_000,
                    10_000,
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(2)))
            .withWal(SMALL_LOG);
  }

  void plant(PlantedBug bug) {
    bugs.add(bug);
  }

  SimulatedCluster startAll() {
    ids.forEach(this::start);
    return this;
  }

  RunningNode start(NodeId id) {
    return start(id, false);
  }

  RunningNode start(NodeId id, boolean rejoin) {
    ListMachine machine = new ListMachine();
    try {
      ConsensusFactory factory =
          (self, initial, limits, restored, randomness) ->
              new RaftCore(self, initial, new Settings(limits, bugs), restored, randomness);
      RunningNode node =
          RunningNode.start(
              simulation.world(id),
              config.withSelf(id).withSnapshots(snapshots).withRejoin(rejoin),
              machine,
              factory,
              bugs);
      nodes.put(id, node);
      machines.put(id, machine);
      return node;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void crash(NodeId id) {
    simulation.crash(id);
    nodes.remove(id);
  }

  void kill(NodeId id) {
    simulation.kill(id);
    nodes.remove(id);
  }

  NodeId leader() {
    await(() -> currentLeader() != null);
    NodeId leader = currentLeader();
    assertThat(leader).isNotNull();
    return leader == null ? ids.getFirst() : leader;
  }

  private @Nullable NodeId currentLeader() {
    for (Map.Entry<NodeId, RunningNode> entry : nodes.entrySet()) {
      if (entry.getValue().view().role() == Role.LEADER) {
        long term = entry.getValue().view().term();
        if (nodes.values().stream().allMatch(node -> node.view().term() <= term)) {
          return entry.getKey();
        }
      }
    }
    return null;
  }

  /** Returns the first of the founders that is not excluded. */
  NodeId other(NodeId... excluded) {
    return ids.stream().filter(id -> !List.of(excluded).contains(id)).findFirst().orElseThrow();
  }

  RunningNode node(NodeId id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  List<String> commands(NodeId id) {
    return Objects.requireNonNull(machines.get(id)).commands();
  }

  CompletableFuture<StateMachine.Result> propose(NodeId at, String command) {
    return node(at).propose(command.getBytes(UTF_8));
  }

  /** Proposes and waits. */
  void put(NodeId at, String command) {
    CompletableFuture<StateMachine.Result> future = propose(at, command);
    await(future::isDone);
    assertThat(future).isCompleted();
  }

  void await(BooleanSupplier condition) {
    boolean held = simulation.runUntil(condition, Duration.ofSeconds(60));
    assertThat(simulation.failures().all()).as("failures, seed " + simulation.seed()).isEmpty();
    assertThat(held).as("in time, seed " + simulation.seed()).isTrue();
  }

  void awaitSame() {
    await(() -> {
      List<String> first = commands(nodes.keySet().iterator().next());
      return nodes.keySet().stream().allMatch(id -> commands(id).equals(first));
    });
  }

  static NodeId id(int node) {
    return new NodeId(node);
  }

  static Set<NodeId> ids(int... numbers) {
    return new TreeSet<>(Arrays.stream(numbers).mapToObj(NodeId::new).toList());
  }

  RunningNode node(int node) {
    return node(id(node));
  }

  void start(int... numbers) {
    ids(numbers).forEach(this::start);
  }

  void crash(int... numbers) {
    ids(numbers).forEach(this::crash);
  }

  void wipe(int... numbers) {
    crash(numbers);
    ids(numbers).forEach(node -> simulation.disk(node).wipe());
  }

  void run(int seconds) {
    simulation.run(Duration.ofSeconds(seconds));
  }

  void put(int node, String command) {
    put(id(node), command);
  }

  /** Starts the nodes, adds them as learners, and waits until they have been admitted. */
  void addLearners(int... numbers) {
    Configuration now = node(leader()).view().configuration();
    Set<NodeId> learners = ids(numbers);
    learners.stream().filter(node -> !nodes.containsKey(node)).forEach(this::start);
    learners.addAll(now.learners());
    change(new Configuration(now.voters(), Set.of(), learners));
    ids(numbers).forEach(this::awaitAdmission);
  }

  void awaitAdmission(NodeId node) {
    await(() -> isAdmitted(node));
    simulation.run(Duration.ofMillis(200));
  }

  /** Makes the given nodes the voters, and removes all other members. */
  void voters(int... numbers) {
    change(Configuration.of(ids(numbers)));
  }

  void change(Configuration target) {
    for (int attempt = 0; attempt < 50; attempt++) {
      RunningNode leader = node(leader());
      CompletableFuture<Void> changed = leader.changeMembers(leader.view(), target);
      await(changed::isDone);
      simulation.run(Duration.ofMillis(200));
      if (!changed.isCompletedExceptionally()) {
        return;
      }
    }
    throw new AssertionError("the members did not change to " + target);
  }

  boolean isAdmitted(NodeId node) {
    MemberRecord record = read(node);
    return record != null && record.state().participates();
  }

  /** Returns the content of a node's member file. */
  MemberRecord record(int node) {
    return Objects.requireNonNull(read(id(node)));
  }

  private @Nullable MemberRecord read(NodeId node) {
    var identity = new StorageIdentity(config.clusterId(), 1, node);
    try {
      return MemberFile.read(simulation.world(node).disk(), identity);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits until the node has stopped with an error, and returns the error. */
  Throwable awaitFailure(int node) {
    CompletableFuture<Void> stopped = node(node).stopped();
    await(stopped::isDone);
    assertThat(stopped).isCompletedExceptionally();
    crash(node);
    return stopped.exceptionNow();
  }
}
