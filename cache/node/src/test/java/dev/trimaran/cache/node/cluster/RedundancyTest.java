package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.node.cluster.SimulatedCluster.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restoring redundancy never evicts a key and never causes an OOM error. */
@Tag("slow")
final class RedundancyTest {

  private static final int SHARDS = 16;
  private static final long LIMIT = 2 << 20;
  private static final long GRACE_MS = 4000;
  private static final String VALUE = "x".repeat(6000);
  private static final int BATCH = 6;

  private static Shape shape(
      int shards, int copies, int minCopies, String policy, ClusterBug... bugs) {
    ClusterRules rules =
        new ClusterRules(minCopies, 1000, 64 << 20, 1 << 20, GRACE_MS, Set.of(bugs));
    return new Shape(shards, copies, false, 0, rules).withMemory(LIMIT, policy);
  }

  private static Shape sharded(String policy, ClusterBug... bugs) {
    return shape(SHARDS, 2, 1, policy, bugs);
  }

  /** A cluster of three nodes, and a record of what was written to it. */
  private static final class Story {
    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final List<String> errors = new ArrayList<>();
    private int keys;

    Story(Shape shape) {
      scenario = new Scenario(shape);
      cluster = scenario.cluster;
    }

    /** Writes new keys, each with a TTL so that the volatile policies can evict it. */
    void write(int count) {
      SimulatedClient client = scenario.at(cluster.running.firstKey());
      List<String> replies = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        client.ask("SET k" + keys++ + " " + VALUE + " EX 9999", replies::add);
      }
      assertThat(scenario.simulation.runUntil(() -> replies.size() == count, Duration.ofMinutes(1)))
          .isTrue();
      replies.stream().filter(reply -> !reply.equals("OK")).forEach(errors::add);
      client.close();
    }

    Story fillTo(double fraction) {
      while (cluster.running.values().stream()
          .allMatch(cache -> cache.store.usedBytes() < fraction * LIMIT)) {
        write(BATCH);
      }
      return this;
    }

    boolean hasLostNothing() {
      String size = scenario.ask(scenario.at(cluster.running.firstKey()), "DBSIZE");
      return errors.isEmpty() && size.equals(Integer.toString(keys));
    }

    long underReplicated() {
      return cluster.table.now.rows().stream().filter(row -> row.inSync().size() < 2).count();
    }

    long resyncs() {
      return cluster.running.values().stream()
          .mapToLong(cache -> cache.node.replicaStore().counts().resyncs)
          .sum();
    }

    String reasons() {
      return cluster.running.values().stream()
          .map(cache -> cache.node.primaries().redundancy().underReplicationReasons())
          .collect(Collectors.joining(" | "));
    }

    void setState(String name, NodeEntry.State state) {
      TableCommand command =
          new TableCommand.SetState(cluster.cache(name).node.view().self(), state);
      cluster.table.propose("n1", TableCodec.encode(command));
    }
  }

  private static void check(ClusterBug bug, String policy, Predicate<Story> isRight) {
    assertThat(isRight.test(new Story(sharded(policy)))).as("with the rule").isTrue();
    assertThat(isRight.test(new Story(sharded(policy, bug)))).as("with the bug").isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"noeviction", "allkeys-s3fifo"})
  void aRollingRestartOfANearlyFullClusterLosesNoData(String policy) {
    Story story = new Story(sharded(policy)).fillTo(0.83);
    for (String name : List.of("n1", "n2", "n3")) {
      story.cluster.stop(name);
      story.write(BATCH);
      story.cluster.start(name, 0);
      story.cluster.settle();
    }
    assertThat(story.hasLostNothing()).as("%s", story.errors).isTrue();
  }

  @Test
  void aStoppedNodeIsReplacedOnlyAfterTheGracePeriod() {
    check(
        ClusterBug.NO_RESTART_GRACE,
        "noeviction",
        story -> {
          story.write(BATCH);
          story.cluster.stop("n3");
          story.scenario.run(GRACE_MS / 2);
          boolean hasWaited =
              story.underReplicated() > 0 && story.reasons().contains("waiting for n3 to restart");
          story.scenario.run(GRACE_MS);
          assertThat(story.underReplicated()).isZero();
          return hasWaited;
        });
  }

  @Test
  void afterACrashReplacementsAreCreatedOnlyWhereTheyFit() {
    check(
        ClusterBug.REPLICA_WITHOUT_ROOM,
        "allkeys-lru",
        story -> {
          story.fillTo(0.75).cluster.kill("n3");
          story.scenario.run(6000);
          return story.hasLostNothing()
              && story.reasons().contains("not enough memory on n2")
              && story.cluster.warnings().toString().contains("not enough memory on n2");
        });
  }

  @Test
  void replacementsAreDroppedBeforeKeysAndStayDropped() {
    check(
        ClusterBug.REPLACEMENT_NEVER_RELEASED,
        "volatile-ttl",
        story -> {
          story.fillTo(0.55).cluster.kill("n3");
          story.scenario.run(2000);
          assertThat(story.underReplicated()).isZero();
          long resyncs = story.resyncs();
          story.write(story.keys / 2);
          story.scenario.run(3000);
          assertThat(story.resyncs()).isEqualTo(resyncs);
          return story.hasLostNothing();
        });
  }

  @Test
  void removingANodeWaitsUntilItsDataFitsElsewhere() {
    Story story = new Story(sharded("allkeys-lru")).fillTo(0.8);
    story.setState("n3", NodeEntry.State.LEAVING);
    story.scenario.run(4000);
    assertThat(story.hasLostNothing()).isTrue();
    assertThat(story.underReplicated()).isZero();
    assertThat(story.reasons()).contains("not enough memory");

    story.scenario.ask(story.scenario.at("n1"), "CONFIG SET maxmemory " + 2 * LIMIT);
    story.cluster.settle();
    assertThat(story.hasLostNothing()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, SHARDS})
  void aCacheThatIsAlreadyEvictingRegainsAllItsReplicas(int shards) {
    Story story = new Story(shape(shards, 2, 1, "allkeys-lru")).fillTo(0.9);
    story.write(story.keys / 4);
    String replica = story.scenario.copy("k");
    story.cluster.kill(replica);
    story.scenario.run(2000);
    assertThat(story.underReplicated() == 0).isEqualTo(shards == 1);
    story.cluster.start(replica, 0);
    story.cluster.settle();
    assertThat(story.errors).isEmpty();
  }

  @Test
  void aNewNodeWithASmallLimitTakesOnlyWhatFits() {
    Story story = new Story(sharded("allkeys-lru")).fillTo(0.8);
    story.cluster.start("n4", 0);
    SimulatedCache small = story.cluster.cache("n4");
    story.scenario.simulation.runUntil(small::isServing, Duration.ofSeconds(1));
    small.run(() -> small.store.maxBytes(LIMIT / 3));
    story.scenario.run(4000);
    assertThat(small.store.shards().count()).isPositive();
    assertThat(small.node.view().obstacle()).isEmpty();
    assertThat(story.reasons()).contains("not enough memory on n4");
    assertThat(story.underReplicated()).isZero();
    assertThat(story.hasLostNothing()).isTrue();
  }

  @Test
  void withMinCopiesAStoppingReplicaStaysUntilItsReplacementIsInSync() {
    Story story = new Story(shape(1, 2, 2, "noeviction")).fillTo(0.5);
    String replica = story.scenario.copy("k");
    story.scenario.simulation.afterEveryEvent(() -> assertThat(story.underReplicated()).isZero());
    story.cluster.stop(replica);
    story.write(BATCH);
    assertThat(story.hasLostNothing()).isTrue();
  }

  @Test
  void theOnlyReplicaOfAStoppingNodeMovesEvenWithoutRoom() {
    Story story = new Story(shape(SHARDS, 1, 1, "noeviction")).fillTo(0.8);
    story.cluster.stop("n3");
    assertThat(story.hasLostNothing()).isTrue();
  }

  @Test
  void aWriteIsAcceptedAsSoonAsTheLimitIsLifted() {
    Scenario story = new Scenario(1);
    for (String name : List.of("n1", "n2", "n3")) {
      SimulatedClient client = story.at(name);
      story.ask(
          client, "CONFIG SET maxmemory-policy noeviction", "SET k v", "CONFIG SET maxmemory 1");
      story.run(1500);
      assertThat(story.ask(client, "SET k w")).startsWith("-OOM");
      assertThat(story.ask(client, "CONFIG SET maxmemory 0", "SET k w")).isEqualTo("OK");
    }
  }

  @Test
  void theOomErrorNamesAFullReplicaAsItsCause() {
    Scenario story = new Scenario(Shape.defaults(1).withMemory(0, "noeviction"));
    SimulatedClient client = story.at(story.primary("k"));
    SimulatedCache replica = story.cluster.cache(story.copy("k"));
    story.ask(client, "SET k v");
    replica.run(() -> replica.store.maxBytes(1));
    story.run(500);
    assertThat(story.ask(client, "SET k w")).startsWith("-OOM").contains("holds a replica");
    replica.run(() -> replica.store.maxBytes(0));
    story.run(20);
    assertThat(story.ask(client, "SET k w")).isEqualTo("OK");
  }
}
