package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SavePoint;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskSettings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that cannot write to its disk does not count toward a quorum, and reads continue. */
final class FullDiskTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final long ALMOST_FULL = 30 << 20;

  private static Scenario logging(int copies, int minCopies) {
    ClusterRules rules = new ClusterRules(minCopies, 1000, 1 << 20, 1 << 20, Set.of());
    Scenario story = new Scenario(new SimulatedCluster.Shape(1, copies, true, 0, rules));
    assertThat(story.ask(story.at("n1"), "SET k old")).isEqualTo("OK");
    return story;
  }

  private static List<String> inSync(Scenario story) {
    return story.cluster.row("k").inSync().stream().map(Member::node).toList();
  }

  private static void freeDisks(Scenario story) {
    story.cluster.table.full.clear();
    NODES.forEach(name -> story.cluster.disk(name).settings(DiskSettings.HEALTHY));
  }

  @Test
  void aReplicaWithAFullDiskConfirmsNoWrite() {
    Scenario story = logging(2, 1);
    String primary = story.primary("k");
    story.cluster.fillDisk(story.copy("k"), 0);
    assertThat(story.ask(story.at(primary), "SET k new")).isEqualTo("OK");
    NODES.forEach(story.cluster::powerLoss);
    freeDisks(story);
    NODES.stream()
        .filter(name -> !name.equals(primary))
        .forEach(name -> story.cluster.start(name, 0));
    story.run(8000);
    story.cluster.start(primary, 0);
    story.cluster.settle();
    assertThat(story.ask(story.at(primary), "GET k")).isEqualTo("new");
    assertThat(story.cluster.disk(primary).paths()).noneMatch(path -> path.contains("abandoned"));
  }

  @Test
  void oneRestartedReplicaOfThreeWaitsForAnotherReplica() {
    Scenario story = logging(3, 1);
    String full = story.copy("k");
    story.cluster.fillDisk(full, 0);
    assertThat(story.ask(story.at(story.primary("k")), "SET k new")).isEqualTo("OK");
    NODES.forEach(story.cluster::powerLoss);
    freeDisks(story);
    List<String> others = NODES.stream().filter(name -> !name.equals(full)).toList();
    story.cluster.loseDirectory(others.getFirst());
    story.cluster.start(others.getFirst(), 0);
    story.cluster.start(full, 0);
    story.run(8000);
    story.cluster.start(others.getLast(), 0);
    story.cluster.settle();
    assertThat(story.ask(story.at(full), "GET k")).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, ALMOST_FULL})
  void aPrimaryHandsOverAndReturnsWhenSpaceIsFreed(long freeBytes) {
    Scenario story = logging(2, 2);
    String full = story.primary("k");
    story.cluster.fillDisk(full, freeBytes);
    story.cluster.table.full.add(full);
    story.run(1100);
    assertThat(story.ask(story.at(full), "SET k new")).isEqualTo("OK");
    story.run(1500);
    assertThat(inSync(story)).hasSize(2).doesNotContain(full);
    assertThat(story.cluster.cache(full).node.view().obstacle()).contains("cannot write");
    String report = "the cache on " + full + " cannot write";
    assertThat(story.ask(story.at(story.primary("k")), "RING SHOW")).contains(report);
    assertThat(story.cluster.logLines()).anyMatch(line -> line.startsWith(report));
    freeDisks(story);
    story.cluster.settle();
    assertThat(story.primary("k")).isEqualTo(full);
    assertThat(story.ask(story.at(full), "GET k")).isEqualTo("new");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPrimaryDoesNotAcknowledgeTheWriteThatFindsItsDiskFull(boolean isForwarded) {
    Scenario story = logging(2, 1);
    SimulatedClient client = story.at(isForwarded ? story.other("k") : story.primary("k"));
    story.cluster.fillDisk(story.primary("k"), 0);
    assertThat(story.ask(client, "SET k new")).contains("may or may not last");
    assertThat(story.ask(client, "SET k new")).isEqualTo("OK");
  }

  @Test
  void aPrimaryWhoseSnapshotsFailHandsOver() {
    Durability snapshots = new Durability(false, SyncPolicy.NO, List.of(new SavePoint(1, 1)));
    Scenario story = new Scenario(SimulatedCluster.Shape.defaults(4).with(snapshots));
    String full = story.primary("k");
    story.cluster.fillDisk(full, 0);
    story.ask(story.at(full), "SET k old");
    story.run(6000);
    assertThat(inSync(story)).hasSize(2).doesNotContain(full);
    assertThat(story.ask(story.at(full), "SET k new")).isEqualTo("OK");
  }

  @Test
  void minCopiesCountsOnlyNodesThatCanWrite() {
    Scenario story = logging(2, 2);
    story.cluster.fillDisk(story.copy("k"), ALMOST_FULL);
    story.cluster.fillDisk(story.other("k"), ALMOST_FULL);
    story.run(3000);
    assertThat(story.ask(story.at("n1"), "SET k new")).startsWith("-NOREPLICAS");
    assertThat(story.ask(story.at("n1"), "GET k")).isEqualTo("old");
  }

  @Test
  void writesAreRejectedWhileAFullReplicaCannotBeRemoved() {
    Scenario story = logging(2, 1);
    story.cluster.table.full.addAll(NODES);
    story.cluster.fillDisk(story.copy("k"), 0);
    assertThat(story.ask(story.at("n1"), "SET other x")).contains("may or may not last");
    story.run(4000);
    assertThat(story.ask(story.at("n1"), "SET k new")).startsWith("-NOREPLICAS");
    assertThat(story.ask(story.at("n1"), "GET k")).isEqualTo("old");
  }

  @Test
  void readsContinueWhenAllDisksAreFullEvenAfterARestart() {
    Scenario story = logging(2, 1);
    story.ask(story.at("n1"), "SET brief x PX 2000");
    NODES.forEach(name -> story.cluster.fillDisk(name, 0));
    for (int starts = 0; starts < 2; starts++) {
      story.run(4000);
      for (String name : NODES) {
        assertThat(story.ask(story.at(name), "SET k new")).startsWith("-MISCONF");
        assertThat(story.ask(story.at(name), "MGET k brief")).isEqualTo("[old, nil]");
        assertThat(story.cluster.cache(name).node.view().obstacle()).contains("cannot write");
      }
      NODES.forEach(story.cluster::kill);
      NODES.forEach(name -> story.cluster.start(name, 0));
    }
  }

  @Test
  void aStoppingPrimaryHandsOverOnlyToANodeThatCanWrite() {
    Scenario story = logging(2, 1);
    String healthy = story.other("k");
    story.cluster.fillDisk(story.copy("k"), ALMOST_FULL);
    story.run(1100);
    story.cluster.stop(story.primary("k"));
    assertThat(story.primary("k")).isEqualTo(healthy);
  }
}
