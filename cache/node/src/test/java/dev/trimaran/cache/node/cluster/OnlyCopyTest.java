package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster never abandons or erases the only replica of a key without an operator's command. */
@Tag("slow")
final class OnlyCopyTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Durability SNAPSHOTS =
      new Durability(false, SyncPolicy.EVERYSEC, List.of(new SavePoint(3600, 1)));
  private static final SimulatedCluster.Shape LOGGED =
      new SimulatedCluster.Shape(1, 2, true, 0, ClusterRules.DEFAULT);

  /** A cluster with the key {@code k}, and the roles that its nodes had when it was written. */
  private static final class Story {
    final Scenario scenario;
    final SimulatedCluster cluster;
    final String primary;
    final String replica;
    final String other;

    Story(SimulatedCluster.Shape shape) {
      scenario = new Scenario(shape);
      cluster = scenario.cluster;
      primary = scenario.primary("k");
      replica = scenario.copy("k");
      other = scenario.other("k");
      assertThat(ask(primary, "SET k v")).isEqualTo("OK");
      scenario.run(500);
    }

    String ask(String node, String request) {
      return scenario.ask(scenario.at(node), request);
    }

    void start(long thenRunMs, String... nodes) {
      List.of(nodes).forEach(node -> cluster.start(node, 0));
      scenario.run(thenRunMs);
    }

    /** Kills all nodes, and restarts all but the primary, which then has the only replica. */
    Story withOnlyCopyAbsent(long thenRunMs) {
      NODES.forEach(cluster::kill);
      cluster.loseDirectory(replica);
      start(thenRunMs, replica, other);
      return this;
    }

    List<String> filesSetAside(String node) {
      return cluster.disk(node).paths().stream()
          .filter(path -> path.matches("abandoned-.*/cache-.*"))
          .toList();
    }
  }

  @Test
  void aShardWaitsForItsOnlyReplicaAndEveryNodeReportsIt() {
    Story story = new Story(LOGGED).withOnlyCopyAbsent(70_000);
    String command = "trimaran ring remove " + story.primary + " --lost";
    for (String node : List.of(story.replica, story.other)) {
      assertThat(story.ask(node, "INFO ring")).contains(command);
      assertThat(story.ask(node, "RING SHOW")).contains(command);
      assertThat(story.cluster.cache(node).node.view().obstacle()).contains(command);
    }
    assertThat(story.cluster.warnings()).anyMatch(line -> line.contains(command));
    assertThat(story.ask(story.other, "GET k")).startsWith("-CLUSTERDOWN");

    story.start(3000, story.primary);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("v");
    assertThat(story.ask(story.other, "INFO ring")).doesNotContain(command);
    assertThat(story.filesSetAside(story.primary)).isEmpty();
  }

  @Test
  void openingAShardWithoutItsOnlyReplicaLosesTheKey() {
    Story story = new Story(LOGGED.with(Set.of(ClusterBug.ONLY_COPY_GIVEN_UP)));
    assertThatThrownBy(() -> story.withOnlyCopyAbsent(7000))
        .hasMessageContaining("shard 0 opens empty while it is on the disk of");
  }

  @Test
  void anOutdatedReplicaDoesNotReplaceAnAbsentNewerOne() {
    Story story = new Story(LOGGED);
    story.cluster.kill(story.replica);
    story.scenario.run(3000);
    assertThat(story.ask(story.primary, "SET k newer")).isEqualTo("OK");
    story.cluster.kill(story.primary);
    story.cluster.loseDirectory(story.other);
    story.start(65_000, story.replica, story.other);
    assertThat(story.ask(story.other, "GET k")).startsWith("-CLUSTERDOWN");
    story.start(3000, story.primary);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("newer");
  }

  @Test
  void anUpToDateReplicaServesWithoutWaitingForTheFormerPrimary() {
    Story story = new Story(LOGGED);
    NODES.forEach(story.cluster::kill);
    story.start(8000, story.replica, story.other);
    assertThat(story.cluster.cache(story.other).node.view().unavailable()).isEmpty();
    assertThat(story.ask(story.other, "GET k")).isEqualTo("v");
    story.start(3000, story.primary);
    assertThat(story.filesSetAside(story.primary)).isEmpty();
    assertThat(story.cluster.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNodeThatWasDeclaredLostMovesItsFilesAside(boolean hasBug) {
    Set<ClusterBug> bugs = hasBug ? Set.of(ClusterBug.ABANDONED_DATA_ERASED) : Set.of();
    Story story = new Story(LOGGED.with(bugs)).withOnlyCopyAbsent(5000);
    assertThat(story.ask(story.other, "RING REMOVE " + story.primary + " LOST")).isEqualTo("OK");
    assertThat(story.ask(story.other, "GET k")).isEqualTo("nil");
    story.start(5000, story.primary);
    story.cluster.settle();

    assertThat(story.ask(story.primary, "GET k")).isEqualTo("nil");
    assertThat(story.filesSetAside(story.primary).isEmpty()).isEqualTo(hasBug);
    assertThat(story.cluster.warnings().stream().anyMatch(line -> line.contains("abandoned-")))
        .isEqualTo(!hasBug);

    NODES.forEach(story.cluster::kill);
    story.start(3000, "n1", "n2", "n3");
    assertThat(story.ask(story.primary, "GET k")).as("after a restart").isEqualTo("nil");
  }

  @Test
  void aNodeThatFirstStartsWithTheWrongDirectoryMovesItsRealFilesAside() {
    Story story = new Story(LOGGED).withOnlyCopyAbsent(1000);
    var files = story.cluster.disk(story.primary).copy();
    story.cluster.loseDirectory(story.primary);
    story.start(3000, story.primary);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("nil");
    story.cluster.loseDirectory(story.primary);
    story.cluster.disk(story.primary).restore(files);
    story.start(5000, story.primary);
    assertThat(story.filesSetAside(story.primary)).isNotEmpty();
  }

  @Test
  void writesThatOnlyALateReplicaHasSavedAreMovedAside() {
    Story story = new Story(LOGGED.with(SNAPSHOTS));
    story.ask(story.replica, "SAVE");
    story.ask(story.primary, "SET k newer");
    story.ask(story.primary, "SAVE");
    NODES.forEach(story.cluster::kill);
    story.start(8000, story.replica, story.other);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("v");
    story.start(5000, story.primary);
    assertThat(story.filesSetAside(story.primary)).isNotEmpty();
    assertThat(FailoverRecords.abandoned(story.cluster.table.now, story.primary)).isEmpty();
  }

  @Test
  void aStoppedNodeWithoutPersistenceIsNotWaitedFor() {
    Story story = new Story(LOGGED.with(Durability.NONE)).withOnlyCopyAbsent(8000);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("nil");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SAVE", "CONFIG SET appendonly yes"})
  void aShardWaitsForANodeThatEnabledPersistenceAtRunTime(String request) {
    Story story = new Story(LOGGED.with(Durability.NONE));
    assertThat(story.ask(story.primary, request)).isEqualTo("OK");
    story.scenario.run(1500);
    assertThat(story.withOnlyCopyAbsent(8000).ask(story.other, "GET k")).startsWith("-CLUSTERDOWN");
    story.start(3000, story.primary);
    assertThat(story.ask(story.other, "GET k")).isEqualTo("v");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCleanRestartOfTheWholeClusterLogsNoWarning(boolean allAtOnce) {
    Story story = new Story(SimulatedCluster.Shape.defaults(16).with(SNAPSHOTS));
    if (allAtOnce) {
      NODES.forEach(node -> story.cluster.cache(node).stop());
      story.scenario.run(25_000);
    } else {
      NODES.forEach(story.cluster::stop);
    }
    assertThat(story.cluster.running).isEmpty();
    story.start(3000, "n1", "n2", "n3");
    assertThat(story.ask("n1", "GET k")).isEqualTo("v");
    assertThat(story.cluster.warnings()).isEmpty();
  }

  @Test
  void aRestartFromASnapshotAfterACrashWarnsOfLostWrites() {
    Story story = new Story(LOGGED.with(SNAPSHOTS));
    NODES.forEach(node -> story.ask(node, "SAVE"));
    story.ask("n1", "SET k unsaved");
    NODES.forEach(story.cluster::kill);
    story.start(3000, "n1", "n2", "n3");
    assertThat(story.ask("n1", "GET k")).isEqualTo("v");
    assertThat(story.cluster.warnings()).anyMatch(line -> line.contains("writes may be lost"));
  }

  @Test
  void aNodeWithoutAMajorityOfVotersIsNotReadyAndNamesThem() {
    Story story = new Story(LOGGED);
    story.cluster.kill(story.replica);
    story.cluster.kill(story.other);
    story.scenario.run(4000);
    assertThat(story.cluster.cache(story.primary).node.view().obstacle())
        .contains("majority of the voters", story.replica, story.other);
  }
}
