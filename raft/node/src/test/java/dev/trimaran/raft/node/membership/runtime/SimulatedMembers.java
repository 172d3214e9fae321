package dev.trimaran.raft.node.membership.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.PlantedNode;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.membership.rules.Reconciler;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.raft.node.wire.Bundle;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A simulated cluster whose nodes run the member list and several other groups. */
final class SimulatedMembers {

  static final Set<Long> GROUPS = Set.of(1L, 2L);
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  final Simulation simulation;
  final MemberList founders;
  final Map<NodeId, Membership> members = new TreeMap<>();

  /** The addresses that each node has passed to its network since its last start. */
  final Map<NodeId, Map<NodeId, List<String>>> addresses = new HashMap<>();

  /** The nodes that receive no frames of the list's group, and so keep a stale list. */
  final Set<NodeId> cutOffFromList = new HashSet<>();

  private final Map<NodeId, RaftGroups> hosts = new TreeMap<>();
  private final Set<PlantedBug> bugs;

  SimulatedMembers(Simulation simulation, int size, PlantedBug... bugs) {
    this.bugs = Set.of(bugs);
    this.simulation = simulation;
    this.founders =
        MemberList.founding(
            IntStream.rangeClosed(1, size)
                .mapToObj(n -> ClusterMember.founder(id(n), "n" + n, List.of("n" + n + ":2380")))
                .toList());
  }

  /** Returns a running cluster in which every founder has reported its release. */
  static SimulatedMembers started(Simulation simulation, int size, PlantedBug... bugs) {
    var cluster = new SimulatedMembers(simulation, size, bugs);
    cluster.founders.voters().forEach(cluster::start);
    cluster.runUntil(() ->
        cluster.members.values().stream()
            .allMatch(node -> node.list().members().stream().allMatch(ClusterMember::hasStarted)));
    return cluster;
  }

  static NodeId id(int number) {
    return new NodeId(number);
  }

  static NewMember newMember(int number) {
    return NewMember.of("n" + number, "n" + number + ":2380").withId(id(number));
  }

  Membership on(int number) {
    return Objects.requireNonNull(members.get(id(number)));
  }

  RaftNodeConfig config(NodeId id) {
    RaftLimits limits = RaftLimits.DEFAULT;
    return RaftNodeConfig.of(id, 7, founders.voters())
        .withRaft(
            Duration.ofMillis(50),
            new RaftLimits(
                10,
                2,
                limits.maxBatchBytes(),
                limits.maxBatchEntries(),
                limits.maxInflightMessages(),
                limits.maxInflightBytes(),
                limits.maxUncommittedBytes(),
                limits.snapshotChunkBytes()))
        .withLimits(
            new NodeLimits(
                4096, 64, 64, 1024, 1024, 4096, Duration.ofSeconds(5), Duration.ofSeconds(1)))
        .withWal(new WalConfig(64 << 10, 16 << 10, 0, 0))
        .withSnapshots(new SnapshotPolicy(10, 1 << 20, 2));
  }

  void start(NodeId id) {
    start(id, GROUPS, founders);
  }

  void start(NodeId id, Set<Long> groups, MemberList known) {
    RaftGroups host = open(id);
    try {
      Membership membership =
          Membership.start(
              host,
              MembershipConfig.of(config(id), known)
                  .withName("n" + id.value())
                  .withGroups(groups)
                  .withGroupNames(Map.of(1L, "kv", 2L, "events", 3L, "subjects")));
      members.put(id, membership);
      for (long group : new TreeSet<>(groups)) {
        RaftNodeConfig config = config(id).withGroup(group);
        if (GROUPS.contains(group)) {
          startGroup(host, config);
        } else {
          membership.configure(config).thenAccept(listed -> startGroup(host, listed));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a node without the member list, as an application does before it adopts one. */
  void startWithoutList(NodeId id) {
    RaftGroups host = open(id);
    new TreeSet<>(GROUPS).forEach(group -> startGroup(host, config(id).withGroup(group)));
  }

  private RaftGroups open(NodeId id) {
    World world = simulation.world(id);
    Network network = new ObservedNetwork(id, world.network());
    RaftGroups host =
        PlantedNode.openGroups(
            new World(world.clock(), world.randomness(), world.disk(), network, world.loops()),
            Duration.ofMillis(100),
            bugs);
    hosts.put(id, host);
    return host;
  }

  private static void startGroup(RaftGroups host, RaftNodeConfig config) {
    try {
      host.start(config, new EmptyMachine());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void crash(NodeId id) {
    simulation.crash(id);
    hosts.remove(id);
    members.remove(id);
    addresses.remove(id);
  }

  RaftNode node(NodeId id, long group) {
    return Objects.requireNonNull(Objects.requireNonNull(hosts.get(id)).node(group));
  }

  List<RaftNode> nodes(long group) {
    return hosts.values().stream().map(host -> host.node(group)).filter(Objects::nonNull).toList();
  }

  /** Returns the leader with the highest term. */
  Optional<RaftNode> leader(long group) {
    return nodes(group).stream()
        .filter(node -> node.view().role() == Role.LEADER)
        .max((a, b) -> Long.compare(a.view().term(), b.view().term()));
  }

  /** Returns whether the leader of every group has the configuration that the list calls for. */
  boolean follows(MemberList list) {
    return list.isSettled()
        && list.requiredGroups().stream()
            .allMatch(group ->
                leader(group)
                    .map(RaftNode::view)
                    .map(View::configuration)
                    .equals(Optional.of(Reconciler.target(list))));
  }

  /** Waits until the list and all groups have exactly the given voters, and no learners. */
  void awaitVoters(int... numbers) {
    Set<NodeId> voters = new TreeSet<>(IntStream.of(numbers).mapToObj(NodeId::new).toList());
    runUntil(() -> {
      MemberList list = on(numbers[0]).list();
      return list.voters().equals(voters) && list.learners().isEmpty() && follows(list);
    });
  }

  void runUntil(BooleanSupplier condition) {
    boolean reached = simulation.runUntil(condition, TIMEOUT);
    assertThat(simulation.failures().all()).isEmpty();
    assertThat(reached).as(this::describe).isTrue();
  }

  <T> T get(CompletableFuture<T> future) {
    runUntil(future::isDone);
    return future.join();
  }

  MembershipException failure(CompletableFuture<?> future) {
    runUntil(future::isDone);
    return (MembershipException) future.exceptionNow();
  }

  private String describe() {
    StringBuilder text = new StringBuilder("timed out");
    members.forEach((id, membership) -> text.append("\n" + id + ": " + membership.list()));
    for (long group : List.of(1L, 2L, MemberList.GROUP)) {
      nodes(group).forEach(node -> text.append("\ngroup " + group + ": " + node.view()));
    }
    return text.toString();
  }

  private final class ObservedNetwork implements Network {
    private final NodeId self;
    private final Network network;

    ObservedNetwork(NodeId self, Network network) {
      this.self = self;
      this.network = network;
    }

    @Override
    public void open(Receiver receiver) {
      network.open(receiver);
    }

    @Override
    public boolean send(NodeId to, ByteBuffer... parts) {
      if (!cutOffFromList.contains(to)) {
        return network.send(to, parts);
      }
      ByteBuffer frame =
          ByteBuffer.allocate(List.of(parts).stream().mapToInt(ByteBuffer::remaining).sum());
      List.of(parts).forEach(part -> frame.put(part.duplicate()));
      frame.flip();
      try {
        for (ByteBuffer inner : Bundle.isBundle(frame) ? Bundle.split(frame) : List.of(frame)) {
          if (Bundle.group(inner) != MemberList.GROUP) {
            network.send(to, inner);
          }
        }
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
      return true;
    }

    @Override
    public void updatePeers(Map<NodeId, List<String>> peers, Set<NodeId> removed) {
      addresses.put(self, peers);
      network.updatePeers(peers, removed);
    }

    @Override
    public void close() {
      network.close();
    }
  }

  private static final class EmptyMachine implements StateMachine {
    @Override
    public Result apply(long index, long term, byte[] command) {
      return decodeResult(command);
    }

    @Override
    public Result decodeResult(byte[] encoded) {
      return () -> new byte[0];
    }

    @Override
    public Snapshot snapshot() {
      return new Snapshot() {
        @Override
        public byte[] next() {
          return new byte[0];
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public void restore(InputStream snapshot) {}
  }
}
