package dev.trimaran.events.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Three nodes that do one thing after the other, for tests that tell a story of a scavenge. */
final class ClusterStory {

  final Simulation simulation;
  final EventCluster cluster;

  ClusterStory(long seed) {
    simulation = new Simulation(seed);
    cluster = new EventCluster(simulation, Set.of());
    cluster.startAll();
  }

  void await(BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, Duration.ofSeconds(60))).isTrue();
    assertThat(simulation.failures().all()).isEmpty();
  }

  <T> T get(CompletableFuture<T> future) {
    await(future::isDone);
    return future.join();
  }

  /** A leader that may be written to. */
  EventNode leader() {
    await(() -> cluster.leader() != null);
    return Objects.requireNonNull(cluster.leader());
  }

  EventNode node(NodeId id) {
    return Objects.requireNonNull(cluster.nodes.get(id));
  }

  NodeId follower() {
    NodeId leader = leader().raft().view().self();
    return EventCluster.IDS.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
  }

  /** An event of 1000 bytes for a stream. */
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

  /** Writes events with ids from one to before another. */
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

  /** A node has gone through all of its log that lies before the latest point. */
  static boolean isDone(EventNode node, String run) {
    ScavengeStatus status = node.scavenging().status();
    return status.id().equals(run) && status.state() == ScavengeStatus.State.COMPLETED;
  }

  void awaitScavenged(Scavenging.Run run) {
    await(() ->
        cluster.nodes.size() == EventCluster.IDS.size()
            && cluster.nodes.values().stream().allMatch(node -> isDone(node, run.id())));
  }

  /** Positions of what a node shows of a stream in {@code $all}. */
  static List<Long> positions(EventNode node, String stream) {
    return Follower.all(node).stream()
        .filter(event -> event.stream().equals(stream))
        .map(RecordedEvent::position)
        .toList();
  }

  /** Bytes of the log of a node that belong to full segments. */
  long logBytes(NodeId id) {
    return simulation.disk(id).paths().stream()
        .filter(path -> path.endsWith(".wal"))
        .mapToLong(path -> simulation.disk(id).size(path))
        .sum();
  }

  /** Whether an event is one that scavenges themselves write. */
  static boolean isOfScavenges(RecordedEvent event) {
    return event.stream().startsWith("$scavenges") || event.stream().equals(ScavengePoint.STREAM);
  }
}
