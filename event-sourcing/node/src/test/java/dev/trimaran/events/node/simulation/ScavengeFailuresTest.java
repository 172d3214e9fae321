package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandResult.Written;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests scavenges with crashes, disk failures, retried appends and retention limits. */
@Tag("slow")
class ScavengeFailuresTest {

  private static final int SEEDS = 4;
  private static final String STREAM = "orders-1";

  /** The number of events that are in full segments when the scavenge starts. */
  private static final int OLD = 300;

  /** The number of additional events that fill all earlier segments. */
  private static final int FILL = 70;

  private final EventCluster cluster = EventCluster.started(1);

  private static List<Long> range(long from, long to) {
    return LongStream.range(from, to).boxed().toList();
  }

  /** Leaves ten events of a stream visible, and all its other events in full segments. */
  private void tenOfMany() {
    cluster.write(STREAM, 0, OLD);
    cluster.write(EventCluster.metadata(STREAM, 0, "{\"$maxCount\":10,\"own\":\"words\"}"));
    cluster.write("other-1", 0, FILL);
  }

  private static StreamPage read(EventNode node, String stream, long from, Direction direction) {
    try {
      return node.reader().readStream(stream, from, direction, 1000, 1 << 20);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static List<Long> revisions(StreamPage page) {
    return page.events().stream().map(RecordedEvent::revision).toList();
  }

  @Test
  void everyNodeRemovesTheSameEventsAndKeepsPositions() {
    tenOfMany();
    long before = cluster.logBytes(cluster.follower());
    Scavenging.Run run = cluster.scavenge();
    cluster.awaitScavenged(run);
    for (EventNode node : cluster.nodes.values()) {
      assertThat(EventCluster.positions(node, STREAM)).isEqualTo(range(OLD - 10, OLD));
      assertThat(EventCluster.positions(node, "other-1")).isEqualTo(range(OLD + 1, OLD + 1 + FILL));
      assertThat(node.scavenging().status().savedBytes()).isGreaterThan(OLD * 700);
    }
    assertThat(cluster.logBytes(cluster.follower())).isLessThan(before - OLD * 700);
    CommandResult next = cluster.write(EventCluster.event(STREAM, OLD));
    assertThat(next)
        .isInstanceOfSatisfying(
            Written.class,
            written ->
                assertThat(written.written())
                    .containsExactly(new StreamRevisions(STREAM, OLD, OLD)));
  }

  @Test
  void aSecondStartReturnsTheRunningScavengeWhichIsRecordedOnce() throws IOException {
    tenOfMany();
    Scavenging.Run run = cluster.scavenge();
    Scavenging.Run again = cluster.get(cluster.leader().scavenging().startAsync());
    assertThat(again).isEqualTo(new Scavenging.Run(run.id(), false));
    cluster.awaitScavenged(run);
    String history = "$scavenges-" + run.id();
    cluster.await(() -> EventCluster.positions(cluster.leader(), history).size() == 6);
    List<String> types =
        read(cluster.leader(), history, 0, Direction.FORWARDS).events().stream()
            .map(RecordedEvent::type)
            .sorted()
            .toList();
    assertThat(types.subList(0, 3)).containsOnly("$scavengeCompleted");
    assertThat(types.subList(3, 6)).containsOnly("$scavengeStarted");
    assertThat(cluster.leader().reader().state("$scavenges").revision()).isEqualTo(5);
    assertThat(cluster.scavenge().id()).isNotEqualTo(run.id());
  }

  @Test
  void theNextScavengeCompletesTheWorkOfAStoppedScavenge() {
    tenOfMany();
    EventCluster.IDS.forEach(
        id -> cluster.simulation.disk(id).settings(DiskSettings.HEALTHY.slower(100)));
    Scavenging.Run run = cluster.scavenge();
    assertThat(cluster.get(cluster.leader().scavenging().stopAsync("another"))).isFalse();
    assertThat(cluster.get(cluster.leader().scavenging().stopAsync(run.id()))).isTrue();
    cluster.await(() ->
        cluster.nodes.values().stream()
            .allMatch(node -> node.scavenging().status().state() == ScavengeStatus.State.STOPPED));
    assertThat(cluster.get(cluster.leader().scavenging().stopAsync(run.id()))).isFalse();
    assertThat(EventCluster.positions(cluster.leader(), STREAM)).hasSizeGreaterThan(100);
    EventCluster.IDS.forEach(id -> cluster.simulation.disk(id).settings(DiskSettings.HEALTHY));
    cluster.awaitScavenged(cluster.scavenge());
    assertThat(EventCluster.positions(cluster.leader(), STREAM)).isEqualTo(range(OLD - 10, OLD));
  }

  static LongStream seeds() {
    return Seeds.range(SEEDS);
  }

  /**
   * After a crash at any point, segments are intact, the scavenge resumes, and live events survive.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void aScavengeCompletesDespiteRepeatedCrashes(long seed) {
    var crashing = EventCluster.started(seed);
    crashing.write(STREAM, 0, OLD);
    crashing.write(EventCluster.metadata(STREAM, 0, "{\"$tb\":290}"));
    crashing.write("other-1", 0, FILL);
    NodeId victim = crashing.follower();
    crashing.simulation.disk(victim).settings(DiskSettings.HEALTHY.slower(20));
    Scavenging.Run run = crashing.scavenge();
    int crashes = 0;
    while (crashes < 40 && !EventCluster.isDone(crashing.node(victim), run.id())) {
      crashing.simulation.run(Duration.ofMillis(1 + crashing.simulation.randomness().nextInt(60)));
      if (!EventCluster.isDone(crashing.node(victim), run.id())) {
        crashing.crash(victim);
        crashing.start(victim);
        crashes++;
      }
    }
    // With other seeds, the scavenge may complete before the third crash.
    if (seed <= SEEDS) {
      assertThat(crashes).isGreaterThan(2);
    }
    crashing.awaitScavenged(run);
    for (EventNode node : crashing.nodes.values()) {
      assertThat(EventCluster.positions(node, STREAM)).isEqualTo(range(290, OLD));
      assertThat(EventCluster.positions(node, "other-1")).hasSize(FILL);
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void anErasureReachesTheActiveSegmentOfEveryNodeDespiteCrashes(long seed) {
    var crashing = EventCluster.started(seed);
    crashing.write(STREAM, 0, 3);
    var marker =
        new ProposedEvent(
            new EventId(2, 0),
            "ended",
            ContentType.JSON,
            new byte[0],
            new byte[0],
            List.of("trimaran:erasure"));
    crashing.write(
        new EventCommand.Append(
            0, List.of(new StreamAppend(STREAM, ExpectedRevision.ANY, List.of(marker))), null));
    crashing.write(EventCluster.metadata(STREAM, 0, "{\"$tb\":3}"));
    NodeId victim = crashing.follower();
    crashing.simulation.disk(victim).settings(DiskSettings.HEALTHY.slower(20));
    Scavenging.Run run = crashing.scavenge();
    for (int i = 0; i < 10; i++) {
      crashing.simulation.run(Duration.ofMillis(1 + crashing.simulation.randomness().nextInt(300)));
      crashing.crash(victim);
      crashing.start(victim);
    }
    crashing.awaitScavenged(run);
    for (EventNode node : crashing.nodes.values()) {
      assertThat(EventCluster.positions(node, STREAM)).containsExactly(3L);
    }
  }

  @Test
  void everyNodeHidesTheSelectedEventsThatAreStillInItsLog() throws IOException {
    cluster.write(STREAM, 0, 5);
    cluster.write(EventCluster.metadata(STREAM, 0, "{\"$maxCount\":2}"));
    cluster.awaitScavenged(cluster.scavenge());
    cluster.write(EventCluster.metadata(STREAM, 1, "{}"));
    NodeId restarted = cluster.follower();
    cluster.crash(restarted);
    cluster.await(cluster::settled);

    for (EventNode node : cluster.nodes.values()) {
      assertThat(EventCluster.positions(node, STREAM)).hasSize(5);
      assertThat(revisions(read(node, STREAM, 0, Direction.FORWARDS))).containsExactly(3L, 4L);
      assertThat(revisions(read(node, STREAM, 4, Direction.BACKWARDS))).containsExactly(4L, 3L);
      assertThat(node.reader().event(STREAM, 2)).isNull();
      assertThat(Follower.all(node).getFirst().position()).isEqualTo(3);
      assertThat(node.links().readLinks("$ce-orders", 0, Direction.FORWARDS, 9, 1 << 20).links())
          .hasSize(2);
    }
  }

  @Test
  void aScavengeDoesNotWaitForTheTimerOfThePreviousOne() {
    cluster.awaitScavenged(cluster.scavenge());
    Scavenging.Run second = cluster.scavenge();
    cluster.simulation.run(Duration.ofMillis(200));
    assertThat(EventCluster.isDone(cluster.leader(), second.id())).isTrue();
  }

  /**
   * A node that missed two scavenges removes the same events, although the limits were since
   * relaxed.
   */
  @Test
  void restartedAndReplacedNodesRemoveTheSameEvents() {
    NodeId away = cluster.follower();
    NodeId lost =
        EventCluster.IDS.stream()
            .filter(id -> !id.equals(away) && !id.equals(cluster.leader().raft().view().self()))
            .findFirst()
            .orElseThrow();
    cluster.crash(away);
    tenOfMany();
    Scavenging.Run first = cluster.scavenge();
    cluster.await(() -> EventCluster.isDone(cluster.leader(), first.id()));
    cluster.write(EventCluster.metadata(STREAM, 1, "{\"$maxCount\":200}"));
    Scavenging.Run second = cluster.scavenge();
    cluster.await(() -> EventCluster.isDone(cluster.leader(), second.id()));
    cluster.start(away);
    cluster.awaitScavenged(second);
    cluster.replace(lost);
    cluster.write("other-1", FILL, 2 * FILL);
    cluster.awaitScavenged(second);
    for (EventNode node : cluster.nodes.values()) {
      assertThat(EventCluster.positions(node, STREAM)).isEqualTo(range(OLD - 10, OLD));
    }
  }

  @Test
  void recognizesARetriedAppendAfterAScavenge() throws IOException {
    tenOfMany();
    cluster.awaitScavenged(cluster.scavenge());
    CommandResult repeated = new Written(List.of(new StreamRevisions(STREAM, 5, 5)), 5, true);
    assertThat(cluster.write(EventCluster.event(STREAM, 5))).isEqualTo(repeated);

    // Without its checkpoints, a node replays the scavenged log from the first entry.
    for (NodeId id : EventCluster.IDS) {
      cluster.crash(id);
      cluster.simulation.disk(id).paths().stream()
          .filter(path -> path.endsWith(".idx"))
          .findFirst()
          .ifPresent(path ->
              cluster
                  .simulation
                  .disk(id)
                  .flipBit(path, cluster.simulation.disk(id).size(path) - 20, 3));
    }
    cluster.startAll();
    assertThat(cluster.write(EventCluster.event(STREAM, 5))).isEqualTo(repeated);
    assertThat(cluster.leader().reader().state(STREAM))
        .isEqualTo(new StreamState(StreamState.Kind.LIVE, OLD - 1));
    assertThat(cluster.leader().heads().head(STREAM).metadata().maxCount()).isEqualTo(10);
  }

  @Test
  void streamsReadTheSameBeforeAndAfterAScavenge() throws IOException {
    tenOfMany();
    cluster.write("gone-1", 500, 540);
    cluster.write(EventCluster.metadata("gone-1", 2, "{\"$tb\":9223372036854775807}"));
    cluster.write("ended-1", 600, 640);
    cluster.write(
        new EventCommand.Tombstone(0, "ended-1", ExpectedRevision.ANY, new EventId(2, 1)));
    cluster.write("other-1", FILL, 2 * FILL);
    cluster.awaitScavenged(cluster.scavenge());
    EventNode node = cluster.node(cluster.follower());
    assertThat(revisions(read(node, STREAM, 0, Direction.FORWARDS)))
        .isEqualTo(range(OLD - 10, OLD));
    assertThat(revisions(read(node, STREAM, Long.MAX_VALUE, Direction.BACKWARDS)))
        .isEqualTo(range(OLD - 10, OLD).reversed());
    StreamPage metadata = read(node, "$$" + STREAM, Long.MAX_VALUE, Direction.BACKWARDS);
    assertThat(new String(metadata.events().getFirst().event().data())).contains("words");
    assertThat(EventCluster.positions(node, "gone-1")).isEmpty();
    assertThat(EventCluster.positions(node, "$$gone-1")).hasSize(1);
    assertThat(EventCluster.positions(node, "ended-1")).as("the tombstone").hasSize(1);
    assertThat(node.reader().state("gone-1").kind()).isEqualTo(StreamState.Kind.SOFT_DELETED);
    cluster.write("gone-1", 700, 702);
    assertThat(revisions(read(cluster.leader(), "gone-1", 0, Direction.FORWARDS)))
        .containsExactly(40L, 41L);
  }

  @Test
  void aFullDiskPausesAScavengeUntilSpaceIsFree() {
    tenOfMany();
    NodeId full = cluster.follower();
    cluster.simulation.disk(full).settings(DiskSettings.HEALTHY.withCapacity(0));
    Scavenging.Run run = cluster.scavenge();
    cluster.await(() -> !cluster.node(full).scavenging().status().problem().isEmpty());
    assertThat(cluster.node(full).scavenging().status().problem()).contains("Free space");
    assertThat(EventCluster.positions(cluster.node(full), STREAM)).hasSize(OLD);
    cluster.simulation.disk(full).settings(DiskSettings.HEALTHY);
    cluster.awaitScavenged(run);
    assertThat(EventCluster.positions(cluster.node(full), STREAM)).hasSize(10);
  }

  @Test
  void aFailedFsyncDuringAScavengeStopsTheNode() {
    tenOfMany();
    EventNode victim = cluster.node(cluster.follower());
    NodeId id = victim.raft().view().self();
    Scavenging.Run run = cluster.scavenge();
    cluster.simulation.disk(id).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    cluster.await(() -> victim.raft().stopped().isDone());
    assertThat(victim.raft().stopped()).isCompletedExceptionally();
    cluster.heal();
    cluster.awaitScavenged(run);
    assertThat(EventCluster.positions(cluster.node(id), STREAM)).isEqualTo(range(OLD - 10, OLD));
  }
}
