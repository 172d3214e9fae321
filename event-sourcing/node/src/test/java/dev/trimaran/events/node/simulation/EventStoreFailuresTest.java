package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.Written;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Scripted scenarios with leader failures, network partitions and disk failures. */
class EventStoreFailuresTest {

  private static final String STREAM = "orders-1";

  private final EventCluster cluster = EventCluster.started(1);
  private final Simulation simulation = cluster.simulation;

  private static EventCommand append(ExpectedRevision expected, long... ids) {
    List<ProposedEvent> events =
        Arrays.stream(ids)
            .mapToObj(id ->
                new ProposedEvent(
                    new EventId(0, id),
                    "placed",
                    ContentType.BINARY,
                    new byte[0],
                    new byte[0],
                    List.of()))
            .toList();
    return new EventCommand.Append(0, List.of(new StreamAppend(STREAM, expected, events)), null);
  }

  private CommandResult write(EventNode node, EventCommand command) {
    return cluster.get(node.writer().write(command));
  }

  /** Returns a leader among the nodes that are not partitioned. */
  private EventNode leader(NodeId... except) {
    cluster.await(() -> leading(except) != null);
    return Objects.requireNonNull(leading(except));
  }

  private @Nullable EventNode leading(NodeId... except) {
    EventNode found = cluster.currentLeader(except);
    return found == null || found.raft().view().committed() == 0 ? null : found;
  }

  private static List<Long> ids(EventNode node) {
    return Follower.all(node).stream()
        .map(RecordedEvent::event)
        .map(event -> event.id().low())
        .toList();
  }

  private void converge() {
    cluster.heal();
    cluster.await(cluster::settled);
    cluster.await(() ->
        cluster.nodes.values().stream().map(EventStoreFailuresTest::ids).distinct().count() == 1);
  }

  /** The leader accepts an append and crashes before it responds. The client then retries. */
  @Test
  void anAppendRetriedOnTheNewLeaderIsWrittenOnce() {
    EventNode old = leader();
    write(old, append(ExpectedRevision.NO_STREAM, 1));
    EventCommand command = append(ExpectedRevision.exactly(0), 2, 3);
    old.writer().write(command);
    long entry = old.raft().view().lastIndex() + 1;
    cluster.await(() ->
        cluster.nodes.values().stream()
            .anyMatch(node -> node != old && node.raft().view().durable() >= entry));
    cluster.crash(old.raft().view().self());

    EventNode next = leader();
    CommandResult result = write(next, command);
    assertThat(result)
        .isEqualTo(new Written(List.of(new CommandResult.StreamRevisions(STREAM, 1, 2)), 2, true));
    converge();
    assertThat(ids(next)).containsExactly(1L, 2L, 3L);
  }

  /** Events that a leader accepted without a majority never become visible on any node. */
  @Test
  void theUncommittedTailOfAPartitionedLeaderIsNeverRead() {
    EventNode old = leader();
    NodeId cutOff = old.raft().view().self();
    write(old, append(ExpectedRevision.NO_STREAM, 1));
    simulation.network().isolate(cutOff);
    for (long id = 10; id < 20; id++) {
      old.writer().write(append(ExpectedRevision.exactly(0), id));
    }
    EventNode next = leader(cutOff);
    assertThat(write(next, append(ExpectedRevision.exactly(0), 2))).isInstanceOf(Written.class);
    assertThat(old.raft().view().lastIndex()).isGreaterThan(old.raft().view().committed());
    assertThat(ids(old)).containsExactly(1L);
    converge();
    assertThat(ids(old)).containsExactly(1L, 2L);
  }

  /** A node must not start on the data directory of another cluster. */
  @Test
  void theLogOfAnotherClusterIsRefused() {
    EventNode leader = leader();
    write(leader, append(ExpectedRevision.ANY, 1));
    EventCluster.IDS.forEach(cluster::crash);
    EventCluster other = new EventCluster(simulation, Set.of(), 8);
    assertThatThrownBy(() -> other.start(EventCluster.IDS.getFirst()))
        .isInstanceOf(UncheckedIOException.class)
        .hasCauseInstanceOf(WrongDirectoryException.class);
  }

  /** A linearizable read succeeds only after the partition heals. */
  @Test
  void aPartitionedFollowerServesStaleReadsButNotLinearizableReads() {
    EventNode leader = leader();
    EventNode stale =
        cluster.nodes.values().stream().filter(node -> node != leader).findFirst().orElseThrow();
    write(leader, append(ExpectedRevision.NO_STREAM, 1));
    cluster.await(() -> ids(stale).size() == 1);
    simulation.network().isolate(stale.raft().view().self());
    write(leader, append(ExpectedRevision.exactly(0), 2));

    assertThat(ids(stale)).containsExactly(1L);
    CompletableFuture<Long> latest = stale.raft().readIndex();
    simulation.run(Duration.ofSeconds(6));
    assertThat(latest).isCompletedExceptionally();
    assertThatThrownBy(latest::join).hasCauseInstanceOf(RaftException.class);

    simulation.network().heal();
    CompletableFuture<Long> healed = stale.raft().readIndex();
    cluster.await(healed::isDone);
    assertThat(ids(stale)).containsExactly(1L, 2L);
  }

  /** The new leader returns the events that the crashed leader acknowledged. */
  @Test
  void aClientReadsItsOwnWritesAfterAFailover() throws IOException {
    EventNode old = leader();
    write(old, append(ExpectedRevision.NO_STREAM, 1));
    cluster.crash(old.raft().view().self());
    EventNode next = leader();
    CompletableFuture<Long> latest = next.raft().readIndex();
    cluster.await(latest::isDone);
    assertThat(ids(next)).containsExactly(1L);
    assertThat(next.reader().state(STREAM).revision()).isZero();
  }

  /** The node recovers its events and its index from the logs of the other nodes. */
  @Test
  void aNodeThatLostItsDirectoryRecoversEveryEvent() throws IOException {
    EventNode leader = leader();
    for (long id = 0; id < 300; id++) {
      write(leader, append(ExpectedRevision.ANY, id));
    }
    NodeId lost =
        cluster.nodes.keySet().stream()
            .filter(id -> !id.equals(leader.raft().view().self()))
            .findFirst()
            .orElseThrow();
    cluster.replace(lost);
    write(leader, append(ExpectedRevision.exactly(299), 300));
    converge();
    EventNode again = Objects.requireNonNull(cluster.nodes.get(lost));
    assertThat(ids(again)).hasSize(301).isEqualTo(ids(leader));
    assertThat(again.reader().state(STREAM).revision()).isEqualTo(300);
  }

  /** After a failed fsync, the node must not serve further requests. */
  @Test
  void aFailedFsyncOfTheLogStopsTheNode() {
    EventNode old = leader();
    NodeId id = old.raft().view().self();
    write(old, append(ExpectedRevision.NO_STREAM, 1));
    simulation.disk(id).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    EventCommand command = append(ExpectedRevision.exactly(0), 2);
    CompletableFuture<CommandResult> future = old.writer().write(command);
    cluster.await(() -> old.raft().stopped().isDone());
    assertThat(old.raft().stopped()).isCompletedExceptionally();
    assertThat(future).isCompletedExceptionally();
    assertThatThrownBy(() -> old.reader().awaitBeyond(100, Duration.ofSeconds(1)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("stopped");
    EventNode next = leader(id);
    assertThat(write(next, command)).isInstanceOf(Written.class);
    converge();
    assertThat(ids(next)).containsExactly(1L, 2L);
  }
}
