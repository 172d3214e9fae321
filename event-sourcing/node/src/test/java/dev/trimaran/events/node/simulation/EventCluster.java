package dev.trimaran.events.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.EventNodeConfig;
import dev.trimaran.events.node.PlantedEventNode;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Three event store nodes in one simulation, with small segments, frequent checkpoints, and an
 * index in which most streams collide.
 */
final class EventCluster {

  static final List<NodeId> IDS = List.of(new NodeId(1), new NodeId(2), new NodeId(3));

  private static final NodeLimits LIMITS =
      new NodeLimits(
          32_000, 1000, 1000, 5000, 1000, 4096, Duration.ofSeconds(2), Duration.ofSeconds(2));

  final Simulation simulation;
  final Map<NodeId, EventNode> nodes = new TreeMap<>();
  private final Set<PlantedBug> bugs;
  private final EventNodeConfig config;

  EventCluster(Simulation simulation, Set<PlantedBug> bugs) {
    this(simulation, bugs, 7);
  }

  EventCluster(Simulation simulation, Set<PlantedBug> bugs, long clusterId) {
    this(simulation, bugs, clusterId, new WalConfig(64 << 10, 16 << 10, 1, 0));
  }

  EventCluster(Simulation simulation, Set<PlantedBug> bugs, long clusterId, WalConfig wal) {
    this.simulation = simulation;
    this.bugs = bugs;
    RaftNodeConfig raft =
        RaftNodeConfig.of(IDS.getFirst(), clusterId, Set.copyOf(IDS))
            .withGroup(EventNodeConfig.GROUP)
            .withRetention(Retention.KEEP)
            .withRaft(
                Duration.ofMillis(20), new RaftLimits(50, 5, 4000, 16, 8, 16_000, 1 << 20, 1000))
            .withLimits(LIMITS)
            .withWal(wal)
            .withSnapshots(new SnapshotPolicy(25, Long.MAX_VALUE, 5));
    this.config =
        new EventNodeConfig(
            raft,
            new EventLimits(4000, 20_000, 20, 1000, 8, 5000),
            () -> new SipHash(3, 4),
            new IndexConfig(9, 64, 16 << 10, 4, 2000, name -> name.length() % 3, 2048),
            new ScavengeConfig(0, Duration.ofMillis(500), "here:2113"));
  }

  /** Returns a running cluster without planted bugs. */
  static EventCluster started(long seed) {
    var cluster = new EventCluster(new Simulation(seed), Set.of());
    cluster.startAll();
    return cluster;
  }

  void startAll() {
    IDS.forEach(this::start);
  }

  void start(NodeId id) {
    start(id, false);
  }

  /** Starts a node that is not running, including a node that a fault has stopped. */
  void start(NodeId id, boolean rejoin) {
    EventNode before = nodes.get(id);
    if (before != null && before.raft().stopped().isDone()) {
      assertThat(before.raft().stopped().exceptionNow())
          .as("only an injected fault stops a node")
          .hasStackTraceContaining("injected");
      simulation.disk(id).settings(DiskSettings.HEALTHY);
      crash(id);
    } else if (before != null) {
      return;
    }
    RaftGroups groups = RaftGroups.open(simulation.world(id));
    EventNodeConfig own =
        new EventNodeConfig(
            config.raft().withSelf(id).withRejoin(rejoin),
            config.limits(),
            config.hash(),
            config.index(),
            config.scavenge());
    try {
      EventNode node = PlantedEventNode.start(groups, simulation.world(id), own, bugs);
      nodes.put(id, node);
      // A repair would hide a bug that leaves the log unreadable after a crash.
      assertThat(node.raft().healing().metrics().rejoining()).as("discarded files").isFalse();
    } catch (IOException e) {
      // A replay writes the table, and so can meet a failing disk.
      if (!String.valueOf(e.getMessage()).contains("injected")) {
        throw new UncheckedIOException(e);
      }
      simulation.disk(id).settings(DiskSettings.HEALTHY);
      crash(id);
      start(id, rejoin);
    }
  }

  void crash(NodeId id) {
    simulation.crash(id);
    nodes.remove(id);
  }

  /** Returns the nodes that no fault has stopped. */
  List<EventNode> running() {
    return nodes.values().stream().filter(node -> !node.raft().stopped().isDone()).toList();
  }

  /** Returns a leader other than the given nodes, without waiting for one. */
  @Nullable EventNode currentLeader(NodeId... except) {
    for (EventNode node : running()) {
      View view = node.raft().view();
      if (view.role() == Role.LEADER && !List.of(except).contains(view.self())) {
        return node;
      }
    }
    return null;
  }

  /** Occasionally injects a fault. */
  void disturb(Randomness random) {
    NodeId victim = IDS.get(random.nextInt(IDS.size()));
    switch (random.nextInt(17)) {
      case 0, 1 -> crash(victim);
      case 2 -> {
        EventNode leader = currentLeader();
        if (leader != null) {
          crash(leader.raft().view().self());
        }
      }
      case 3 -> simulation.network().isolate(victim);
      case 4 -> {
        IDS.forEach(this::crash);
        startAll();
      }
      case 5 ->
          simulation.disk(victim).settings(DiskSettings.HEALTHY.slower(1 + random.nextInt(200)));
      case 6 -> simulation.randomClockJump(victim);
      case 7 -> {
        crash(victim);
        rot(victim);
      }
      case 8 -> simulation.disk(victim).settings(DiskSettings.HEALTHY.withFailures(0, 0.3));
      case 9 -> simulation.network().heal();
      default -> startAll();
    }
  }

  /** Requests a scavenge from some node, without waiting for the result. */
  void scavenge(Randomness random) {
    List<EventNode> running = running();
    if (!running.isEmpty()) {
      var _ = running.get(random.nextInt(running.size())).scavenging().startAsync();
    }
  }

  /** Removes an index file of a stopped node, which must then replay its log. */
  private void rot(NodeId id) {
    List<String> files =
        simulation.disk(id).paths().stream().filter(path -> path.endsWith(".idx")).toList();
    if (!files.isEmpty()) {
      Map<String, byte[]> rest = simulation.disk(id).copy();
      rest.remove(files.getFirst());
      simulation.disk(id).restore(rest);
    }
  }

  /** Wipes a node's directory, and starts the node as a replacement. */
  void replace(NodeId id) {
    crash(id);
    simulation.disk(id).wipe();
    start(id, true);
  }

  /** Removes all faults. */
  void heal() {
    simulation.network().heal();
    simulation.network().settings(LinkSettings.CALM);
    IDS.forEach(id -> simulation.disk(id).settings(DiskSettings.HEALTHY));
    startAll();
  }

  /** All nodes are running, including any that stopped late, and have applied the same entries. */
  boolean settled() {
    startAll();
    return currentLeader() != null
        && nodes.values().stream()
            .allMatch(node -> node.raft().applied() == node.raft().view().lastIndex())
        && nodes.values().stream().mapToLong(node -> node.raft().applied()).distinct().count() == 1;
  }

  /** Describes each node on its own line, for the message of a failed check. */
  String status() {
    return nodes.values().stream()
        .map(node -> "\n" + node.raft().view() + ", applied " + node.raft().applied())
        .collect(joining());
  }

  // ---- scripted steps, which run the simulation until they are complete

  void await(BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, Duration.ofSeconds(60))).isTrue();
    assertThat(simulation.failures().all()).isEmpty();
  }

  <T> T get(CompletableFuture<T> future) {
    await(future::isDone);
    return future.join();
  }

  /** Waits for a leader that accepts writes. */
  EventNode leader() {
    await(() -> currentLeader() != null);
    return Objects.requireNonNull(currentLeader());
  }

  EventNode node(NodeId id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  NodeId follower() {
    NodeId leader = leader().raft().view().self();
    return IDS.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  /** Returns a command that appends an event of 1000 bytes. */
  static EventCommand event(String stream, long id) {
    return event(stream, id, 1000);
  }

  static EventCommand event(String stream, long id, int bytes) {
    return append(stream, new EventId(0, id), "happened", new byte[bytes]);
  }

  static EventCommand metadata(String stream, long id, String json) {
    return append("$$" + stream, new EventId(1, id), "$metadata", json.getBytes(UTF_8));
  }

  private static EventCommand append(String stream, EventId id, String type, byte[] data) {
    var event = new ProposedEvent(id, type, ContentType.JSON, data, new byte[0], List.of());
    return new EventCommand.Append(
        0, List.of(new StreamAppend(stream, ExpectedRevision.ANY, List.of(event))), null);
  }

  CommandResult write(EventCommand command) {
    return get(leader().writer().write(command));
  }

  /** Writes events with IDs in the given half-open range. */
  void write(String stream, long from, long to) {
    for (long id = from; id < to; id++) {
      write(event(stream, id));
    }
  }

  Scavenging.Run scavenge() {
    Scavenging.Run run = get(leader().scavenging().startAsync());
    assertThat(run.started()).isTrue();
    return run;
  }

  /** Whether a node has scavenged its log up to the latest scavenge point. */
  static boolean isDone(EventNode node, String run) {
    ScavengeStatus status = node.scavenging().status();
    return status.id().equals(run) && status.state() == ScavengeStatus.State.COMPLETED;
  }

  void awaitScavenged(Scavenging.Run run) {
    await(() ->
        nodes.size() == IDS.size()
            && nodes.values().stream().allMatch(node -> isDone(node, run.id())));
  }

  /** Returns the positions of a stream's events whose data is still in a node's log. */
  static List<Long> positions(EventNode node, String stream) {
    WholeLog log = WholeLog.of(node);
    return log.events().stream()
        .filter(event -> event.stream().equals(stream) && !log.gone().contains(event.position()))
        .map(RecordedEvent::position)
        .toList();
  }

  /** Returns the total size of a node's log files. */
  long logBytes(NodeId id) {
    return simulation.disk(id).paths().stream()
        .filter(path -> path.endsWith(".wal"))
        .mapToLong(path -> simulation.disk(id).size(path))
        .sum();
  }

  /** Whether a scavenge wrote the event. */
  static boolean isOfScavenges(RecordedEvent event) {
    return event.stream().startsWith("$scavenges") || event.stream().equals(ScavengePoint.STREAM);
  }
}
