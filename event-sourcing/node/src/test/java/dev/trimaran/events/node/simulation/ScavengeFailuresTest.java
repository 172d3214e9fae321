package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.CommandResult.StreamRevisions;
import dev.trimaran.events.core.model.CommandResult.Written;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamState;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.model.EventReader.StreamPage;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.events.node.model.Scavenging;
import dev.trimaran.simulation.DiskSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Row 24 of the failure catalogue, and what rows 7, 9 and 19 say of scavenges. */
class ScavengeFailuresTest {

  private static final String STREAM = "orders-1";

  /** Events that are in segments which are full by then. */
  private static final int OLD = 300;

  /** As many again, so that all before are in full segments. */
  private static final int FILL = 70;

  private final ClusterStory story = new ClusterStory(1);

  private static List<Long> range(long from, long to) {
    return LongStream.range(from, to).boxed().toList();
  }

  /** Ten of the events of a stream may be seen, and all others are in full segments. */
  private void tenOfMany() {
    story.write(STREAM, 0, OLD);
    story.write(ClusterStory.metadata(STREAM, 0, "{\"$maxCount\":10,\"own\":\"words\"}"));
    story.write("other-1", 0, FILL);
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
  void row24TheSameGoesEverywhereAndPositionsStay() {
    tenOfMany();
    long before = story.logBytes(story.follower());
    Scavenging.Run run = story.scavenge();
    story.awaitScavenged(run);
    for (EventNode node : story.cluster.nodes.values()) {
      assertThat(ClusterStory.positions(node, STREAM)).isEqualTo(range(OLD - 10, OLD));
      assertThat(ClusterStory.positions(node, "other-1")).isEqualTo(range(OLD + 1, OLD + 1 + FILL));
      assertThat(node.scavenging().status().savedBytes()).isGreaterThan(OLD * 700);
    }
    assertThat(story.logBytes(story.follower())).isLessThan(before - OLD * 700);
    CommandResult next = story.write(ClusterStory.event(STREAM, OLD));
    assertThat(next)
        .isInstanceOfSatisfying(
            Written.class,
            written ->
                assertThat(written.written())
                    .containsExactly(new StreamRevisions(STREAM, OLD, OLD)));
  }

  @Test
  void row24ASecondCallTellsOfTheFirstAndItsEndIsInTheHistory() {
    tenOfMany();
    Scavenging.Run run = story.scavenge();
    Scavenging.Run again = story.get(story.leader().scavenging().startAsync());
    assertThat(again).isEqualTo(new Scavenging.Run(run.id(), false));
    story.awaitScavenged(run);
    String history = "$scavenges-" + run.id();
    story.await(() -> story.leader().reader().state(history).revision() == 5);
    List<String> types =
        read(story.leader(), history, 0, Direction.FORWARDS).events().stream()
            .map(RecordedEvent::type)
            .sorted()
            .toList();
    assertThat(types.subList(0, 3)).containsOnly("$scavengeCompleted");
    assertThat(types.subList(3, 6)).containsOnly("$scavengeStarted");
    assertThat(story.leader().reader().state("$scavenges").revision()).isEqualTo(5);
    assertThat(story.scavenge().id()).isNotEqualTo(run.id());
  }

  @Test
  void row24AStoppedRunLeavesTheRestToTheNext() {
    tenOfMany();
    EventCluster.IDS.forEach(
        id -> story.simulation.disk(id).settings(DiskSettings.HEALTHY.slower(100)));
    Scavenging.Run run = story.scavenge();
    assertThat(story.get(story.leader().scavenging().stopAsync("another"))).isFalse();
    assertThat(story.get(story.leader().scavenging().stopAsync(run.id()))).isTrue();
    story.await(() ->
        story.cluster.nodes.values().stream()
            .allMatch(node -> node.scavenging().status().state() == ScavengeStatus.State.STOPPED));
    assertThat(story.get(story.leader().scavenging().stopAsync(run.id()))).isFalse();
    assertThat(ClusterStory.positions(story.leader(), STREAM)).hasSizeGreaterThan(100);
    EventCluster.IDS.forEach(id -> story.simulation.disk(id).settings(DiskSettings.HEALTHY));
    story.awaitScavenged(story.scavenge());
    assertThat(ClusterStory.positions(story.leader(), STREAM)).isEqualTo(range(OLD - 10, OLD));
  }

  /** A crash at any moment of a run: segments are whole, the run goes on, nothing else is lost. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void row24ACrashInEachPhase(long seed) {
    var crashing = new ClusterStory(seed);
    crashing.write(STREAM, 0, OLD);
    crashing.write(ClusterStory.metadata(STREAM, 0, "{\"$tb\":290}"));
    crashing.write("other-1", 0, FILL);
    NodeId victim = crashing.follower();
    crashing.simulation.disk(victim).settings(DiskSettings.HEALTHY.slower(20));
    Scavenging.Run run = crashing.scavenge();
    int crashes = 0;
    while (!ClusterStory.isDone(crashing.node(victim), run.id())) {
      crashing.simulation.run(Duration.ofMillis(1 + crashing.simulation.randomness().nextInt(60)));
      if (crashes < 40 && !ClusterStory.isDone(crashing.node(victim), run.id())) {
        crashing.cluster.crash(victim);
        crashing.cluster.start(victim);
        crashes++;
      }
    }
    assertThat(crashes).isGreaterThan(2);
    crashing.awaitScavenged(run);
    for (EventNode node : crashing.cluster.nodes.values()) {
      assertThat(ClusterStory.positions(node, STREAM)).isEqualTo(range(290, OLD));
      assertThat(ClusterStory.positions(node, "other-1")).hasSize(FILL);
    }
  }

  /** Who was away for two scavenges takes away what both took, though the limits are wider now. */
  @Test
  void row24ANodeThatWasAwayTakesAwayTheSame() {
    NodeId away = story.follower();
    NodeId lost =
        EventCluster.IDS.stream()
            .filter(id -> !id.equals(away) && !id.equals(story.leader().raft().view().self()))
            .findFirst()
            .orElseThrow();
    story.cluster.crash(away);
    tenOfMany();
    Scavenging.Run first = story.scavenge();
    story.await(() -> ClusterStory.isDone(story.leader(), first.id()));
    story.write(ClusterStory.metadata(STREAM, 1, "{\"$maxCount\":200}"));
    Scavenging.Run second = story.scavenge();
    story.await(() -> ClusterStory.isDone(story.leader(), second.id()));
    story.cluster.start(away);
    story.awaitScavenged(second);
    story.cluster.replace(lost);
    story.write("other-1", FILL, 2 * FILL);
    story.awaitScavenged(second);
    for (EventNode node : story.cluster.nodes.values()) {
      assertThat(ClusterStory.positions(node, STREAM)).isEqualTo(range(OLD - 10, OLD));
    }
  }

  @Test
  void row7WhatIsSentAgainAfterAScavengeIsStillKnown() {
    tenOfMany();
    story.awaitScavenged(story.scavenge());
    CommandResult repeated = new Written(List.of(new StreamRevisions(STREAM, 5, 5)), 5, true);
    assertThat(story.write(ClusterStory.event(STREAM, 5))).isEqualTo(repeated);

    // Without its checkpoints a node decides on the scavenged log from the first entry on.
    for (NodeId id : EventCluster.IDS) {
      story.cluster.crash(id);
      story.simulation.disk(id).paths().stream()
          .filter(path -> path.endsWith(".idx"))
          .findFirst()
          .ifPresent(path ->
              story
                  .simulation
                  .disk(id)
                  .flipBit(path, story.simulation.disk(id).size(path) - 20, 3));
    }
    story.cluster.startAll();
    assertThat(story.write(ClusterStory.event(STREAM, 5))).isEqualTo(repeated);
    assertThat(story.leader().reader().state(STREAM))
        .isEqualTo(new StreamState(StreamState.Kind.LIVE, OLD - 1));
    assertThat(story.leader().heads().head(STREAM).metadata().maxCount()).isEqualTo(10);
  }

  @Test
  void row9StreamsReadTheSameBeforeAndAfterAScavenge() {
    tenOfMany();
    story.write("gone-1", 500, 540);
    story.write(ClusterStory.metadata("gone-1", 2, "{\"$tb\":9223372036854775807}"));
    story.write("ended-1", 600, 640);
    story.write(new EventCommand.Tombstone(0, "ended-1", ExpectedRevision.ANY, new EventId(2, 1)));
    story.write("other-1", FILL, 2 * FILL);
    story.awaitScavenged(story.scavenge());
    EventNode node = story.node(story.follower());
    assertThat(revisions(read(node, STREAM, 0, Direction.FORWARDS)))
        .isEqualTo(range(OLD - 10, OLD));
    assertThat(revisions(read(node, STREAM, Long.MAX_VALUE, Direction.BACKWARDS)))
        .isEqualTo(range(OLD - 10, OLD).reversed());
    StreamPage metadata = read(node, "$$" + STREAM, Long.MAX_VALUE, Direction.BACKWARDS);
    assertThat(new String(metadata.events().getFirst().event().data())).contains("words");
    assertThat(ClusterStory.positions(node, "gone-1")).isEmpty();
    assertThat(ClusterStory.positions(node, "$$gone-1")).hasSize(1);
    assertThat(ClusterStory.positions(node, "ended-1")).as("the tombstone").hasSize(1);
    assertThat(node.reader().state("gone-1").kind()).isEqualTo(StreamState.Kind.SOFT_DELETED);
    story.write("gone-1", 700, 702);
    assertThat(revisions(read(story.leader(), "gone-1", 0, Direction.FORWARDS)))
        .containsExactly(40L, 41L);
  }

  @Test
  void row19AFullDiskMakesARunWaitAndNothingElse() {
    tenOfMany();
    NodeId full = story.follower();
    story.simulation.disk(full).settings(DiskSettings.HEALTHY.withCapacity(0));
    Scavenging.Run run = story.scavenge();
    story.await(() -> !story.node(full).scavenging().status().problem().isEmpty());
    assertThat(story.node(full).scavenging().status().problem()).contains("Free space");
    assertThat(ClusterStory.positions(story.node(full), STREAM)).hasSize(OLD);
    story.simulation.disk(full).settings(DiskSettings.HEALTHY);
    story.awaitScavenged(run);
    assertThat(ClusterStory.positions(story.node(full), STREAM)).hasSize(10);
  }

  @Test
  void row19ANodeThatCannotForceARewrittenSegmentStops() {
    tenOfMany();
    EventNode victim = story.node(story.follower());
    NodeId id = victim.raft().view().self();
    Scavenging.Run run = story.scavenge();
    story.simulation.disk(id).settings(DiskSettings.HEALTHY.withFailures(0, 1));
    story.await(() -> victim.raft().stopped().isDone());
    assertThat(victim.raft().stopped()).isCompletedExceptionally();
    story.cluster.heal();
    story.awaitScavenged(run);
    assertThat(ClusterStory.positions(story.node(id), STREAM)).isEqualTo(range(OLD - 10, OLD));
  }
}
