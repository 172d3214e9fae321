package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shard that moves stays on disk, and saving it delays no failover. */
@Tag("slow")
final class MovedShardsTest {

  private static final int KEYS = 100;

  private static Scenario saved(int shards, int minCopies, Durability durability) {
    var rules = new ClusterRules(minCopies, 1000, 64L << 20, 64L << 20, Set.of());
    Scenario story =
        new Scenario(new SimulatedCluster.Shape(shards, 2, false, 0, rules).with(durability));
    SimulatedClient client = story.at("n1");
    IntStream.range(0, KEYS).forEach(i -> story.ask(client, "SET k" + i + " old"));
    story.cluster.running.keySet().forEach(story.cluster::save);
    story.cluster.log.clear();
    return story;
  }

  private static Scenario saved(int shards, int minCopies) {
    return saved(shards, minCopies, RecoverySequence.Storage.SNAPSHOTS.durability);
  }

  private static List<String> inSync(Scenario story) {
    return story.cluster.row("k0").inSync().stream().map(Member::node).toList();
  }

  private static boolean has(Scenario story, String name) {
    return story.cluster.cache(name).node.replicaStore().of(0).isComplete();
  }

  private static void losePower(Scenario story) {
    List<String> all = List.copyOf(story.cluster.running.keySet());
    all.forEach(story.cluster::powerLoss);
    all.forEach(name -> story.cluster.start(name, 0));
    story.cluster.settle();
  }

  @Test
  void movingManyShardsTakesOneSnapshot() {
    Scenario story = saved(256, 1);
    story.cluster.start("n4", 0);
    story.cluster.settle();
    assertThat(story.cluster.log)
        .filteredOn(line -> line.text().startsWith("snapshot of generation"))
        .extracting(SimulatedCluster.LogLine::node)
        .containsExactly("n4");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theFilesOfRemovedNodesAreNotNeeded(boolean logs) {
    Scenario story =
        logs ? saved(1, 1, new Durability(true, SyncPolicy.NO, List.of())) : saved(1, 1);
    List<String> old = inSync(story);
    story.ask(story.at("n1"), "RING REMOVE " + old.getFirst(), "RING REMOVE " + old.getLast());
    story.cluster.await(
        "the shard has moved", () -> inSync(story).stream().noneMatch(old::contains));
    old.forEach(story.cluster::loseDirectory);
    old.forEach(name -> story.cluster.start(name, 0));
    losePower(story);
    assertThat(story.ask(story.at("n1"), "DBSIZE")).endsWith(Integer.toString(KEYS));
  }

  @Test
  void staleDataOnTheDiskOfAFormerReplicaDoesNotWin() {
    Scenario story = saved(1, 1);
    String first = story.primary("k0");
    story.ask(story.at("n1"), "RING REMOVE " + first);
    story.cluster.await("the first node drops the shard", () -> !has(story, first));
    List<String> later = inSync(story);
    story.ask(story.at("n1"), "SET k0 new");
    later.forEach(story.cluster::save);
    story.ask(story.at("n1"), "RING ADD " + first);
    later.forEach(name -> story.ask(story.at("n1"), "RING REMOVE " + name));
    story.cluster.await(
        "the shard moves back", () -> later.stream().noneMatch(name -> has(story, name)));
    later.forEach(story.cluster::save);
    losePower(story);
    assertThat(story.ask(story.at("n1"), "GET k0")).isEqualTo("new");
  }

  @Test
  void aMoveWaitsForADiskThatCannotSaveButAFailoverDoesNot() {
    Scenario story = saved(1, 2);
    String primary = story.primary("k0");
    String replica = story.copy("k0");
    String full = story.other("k0");
    assertThat(story.ask(story.at(full), "CONFIG SET stop-writes-on-bgsave-error no"))
        .isEqualTo("OK");
    story.cluster.fillDisk(full, 0);
    story.ask(story.at(full), "RING REMOVE " + primary);
    story.run(10_000);
    assertThat(inSync(story)).containsExactlyInAnyOrder(primary, replica);

    story.cluster.kill(primary);
    story.run(2000);
    assertThat(inSync(story)).containsExactlyInAnyOrder(replica, full);
    assertThat(story.ask(story.at(full), "SET k0 new")).isEqualTo("OK");

    story.cluster.start(primary, 0);
    story.run(10_000);
    assertThat(has(story, primary)).as("the old replica stays until the new one is saved").isTrue();
    story.cluster.disk(full).settings(DiskSettings.HEALTHY);
    story.cluster.await("the old replica is dropped", () -> !has(story, primary));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failoverSucceedsAlthoughNoDiskIsWritable(boolean logs) {
    Scenario story = logs ? saved(1, 1, SimulatedCluster.Shape.FSYNC_ALWAYS) : saved(1, 1);
    String replica = story.copy("k0");
    story.cluster.running.keySet().forEach(name -> story.cluster.fillDisk(name, 0));
    story.cluster.kill(story.primary("k0"));
    story.run(3000);
    assertThat(story.ask(story.at(replica), "GET k0")).isEqualTo("old");
  }

  @Test
  void anUnsavedReplicaJoinsTheInSyncSetAfterATimeoutIfItsMarkerIsLost() {
    Scenario story = saved(1, 1);
    String full = story.other("k0");
    story.ask(story.at(full), "CONFIG SET stop-writes-on-bgsave-error no");
    story.cluster.fillDisk(full, 0);
    story.ask(story.at(full), "RING REMOVE " + story.copy("k0"));
    story.run(3000);
    boolean[] isProposed = {false};
    story.cluster.table.loses =
        command -> {
          boolean isMark =
              new String(command, StandardCharsets.ISO_8859_1).contains("failover unsaved");
          isProposed[0] |= isMark;
          return isMark;
        };
    story.cluster.kill(story.copy("k0"));
    story.cluster.await("the mark is proposed", () -> isProposed[0]);
    story.run(700);
    assertThat(inSync(story)).doesNotContain(full);
    story.run(2000);
    assertThat(inSync(story)).contains(full);
  }

  @Test
  void aClientsSnapshotReplacesTheSnapshotOfAMove() {
    Scenario story = saved(1, 1);
    String next = story.other("k0");
    story.ask(story.at(next), "RING REMOVE " + story.primary("k0"));
    story.cluster.await(
        "a snapshot starts",
        () ->
            story.cluster.logLines().stream()
                .anyMatch(line -> line.endsWith("starting a snapshot")));
    story.cluster.save(next);
    story.cluster.settle();
    assertThat(inSync(story)).contains(next);
  }

  @Test
  void aLogIsTrustedOnlyIfItWasSyncedWhenItWasWritten() {
    Scenario story = saved(1, 1, SimulatedCluster.Shape.FSYNC_ALWAYS);
    assertThat(story.ask(story.at("n1"), "CONFIG SET appendfsync no")).isEqualTo("OK");
    story.run(500);
    losePower(story);
    assertThat(story.cluster.warnings()).anyMatch(line -> line.endsWith("may be lost"));
  }

  @Test
  void aShardThatReopensFromAFormerReplicaWarnsOfLostWrites() {
    Scenario story = saved(1, 1);
    String primary = story.primary("k0");
    String replica = story.copy("k0");
    story.ask(story.at(primary), "SET k0 newer");
    story.cluster.stop(replica);
    story.ask(story.at(primary), "SET k0 newest");
    story.cluster.powerLoss(primary);
    List.of(primary, replica).forEach(name -> story.cluster.start(name, 0));
    story.cluster.settle();
    assertThat(story.ask(story.at(primary), "GET k0")).isEqualTo("newer");
    assertThat(story.cluster.warnings()).anyMatch(line -> line.endsWith("may be lost"));
  }
}
