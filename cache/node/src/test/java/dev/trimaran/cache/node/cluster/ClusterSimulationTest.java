package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Random runs of a cluster; see {@link SeededRun}. {@code -Dsim.seeds=N -Dsim.firstSeed=S} selects
 * the seeds, {@code -Dsim.seed=N} a single seed, {@code -Dsim.kind=OUTAGE} only those of one kind,
 * and {@code -Dcluster.print=true} prints the faults and the nodes' logs.
 */
final class ClusterSimulationTest {

  private static final int SEEDS = Soak.size(8, 200);
  private static final String KIND = System.getProperty("sim.kind", "");
  private static final int MAX_SEEDS_PER_BUG = 1000;

  /** Each failure is shrunk, which can take a minute. */
  private static final int MAX_FAILURES = 3;

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void allInvariantsHold() {
    List<AssertionError> failures = new ArrayList<>();
    long[] seeds =
        Seeds.range(SEEDS)
            .filter(seed -> SeededRun.Kind.of(seed).name().startsWith(KIND))
            .toArray();
    assertThat(seeds).as("seeds of the kind '%s'", KIND).isNotEmpty();
    for (int i = 0; i < seeds.length && failures.size() < MAX_FAILURES; i++) {
      long seed = seeds[i];
      try {
        SeedRunner.once(seed, simulation -> SeededRun.run(simulation, Set.of()));
      } catch (AssertionError e) {
        System.out.println(SeededRun.Kind.of(seed) + " " + e.getMessage());
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      throw new AssertionError("failed seeds: " + failures.size(), failures.getFirst());
    }
  }

  @Test
  @Tag("seeded")
  @Tag("slow")
  void aRunDependsOnlyOnItsSeed() {
    SeedRunner.twice(Seeds.first(), simulation -> SeededRun.run(simulation, Set.of()));
  }

  /** With this seed, fencing outlasts the wait for absent nodes, one of which has newer writes. */
  @Test
  @Tag("slow")
  void aRestartedNodeCanAnswerAfterALongFencingPhase() {
    SeededRun.run(new Simulation(7371), Set.of());
  }

  /** The only replica of a key crashes, restarts, and is removed while it still reads its files. */
  @Test
  @Tag("slow")
  void aNodeIsNotForgottenWhileItsDiskMayHaveTheOnlyReplica() {
    SeedRunner.run(
        1,
        2,
        simulation -> {
          var shape = new SimulatedCluster.Shape(16, 1, true, 0, ClusterRules.DEFAULT);
          SimulatedCluster cluster = new SimulatedCluster(simulation, shape, 4);
          simulation.run(Duration.ofSeconds(2));
          cluster.settle();
          String key =
              IntStream.range(0, 100)
                  .mapToObj(number -> "k" + number)
                  .filter(candidate -> cluster.row(candidate).primary().node().equals("n4"))
                  .findFirst()
                  .orElseThrow();
          SimulatedClient client = cluster.connect("n1");
          assertThat(cluster.ask(client, "SET " + key + " kept")).isEqualTo("OK");

          cluster.kill("n4");
          cluster.start("n4", 6000);
          simulation.run(Duration.ofSeconds(2));
          assertThat(cluster.ask(client, "RING REMOVE n4")).isEqualTo("OK");
          simulation.run(Duration.ofSeconds(2));
          assertThat(cluster.table.now.nodes()).as("while n4 reads its files").containsKey("n4");

          simulation.runUntil(() -> !cluster.running.containsKey("n4"), Duration.ofMinutes(1));
          assertThat(cluster.table.now.nodes()).doesNotContainKey("n4");
          assertThat(cluster.ask(client, "GET " + key)).isEqualTo("kept");
        });
  }

  @Test
  @Tag("slow")
  void consistencyLevelOneCanLoseAcknowledgedWrites() {
    long acknowledged = 0;
    long lost = 0;
    for (long seed = 1;
        seed <= Seeds.count(1) || (lost == 0 && seed <= MAX_SEEDS_PER_BUG);
        seed++) {
      SimulatedCluster cluster =
          new SimulatedCluster(
              new Simulation(seed),
              new SimulatedCluster.Shape(16, 2, true, 0, ClusterRules.DEFAULT),
              3);
      Workload workload = SeededRun.underFaults(cluster, SeededRun.Kind.FAULTS, "ONE");
      acknowledged += workload.acknowledged();
      lost += workload.lost(cluster.connect("n1"));
    }
    System.out.println("ONE has lost " + lost + " of " + acknowledged + " acknowledged writes");
    assertThat(lost).isPositive();
  }

  /** Each of the other bugs has a {@link Scenario} of its own. */
  @ParameterizedTest
  @EnumSource(names = {"EFFECT_WITHOUT_ITS_ENTRY", "REPLICA_REMOVES"})
  @Tag("slow")
  void aPlantedBugIsFound(ClusterBug bug) {
    for (long seed = 1; seed <= MAX_SEEDS_PER_BUG; seed++) {
      try {
        SeededRun.run(new Simulation(seed), Set.of(bug));
      } catch (AssertionError found) {
        assertThat(found.getMessage())
            .containsAnyOf(
                "replicas at the same version",
                "no replica fails",
                "an acknowledged write lasts",
                "a write has one place");
        SeededRun.run(new Simulation(seed), Set.of()); // The bug must be the cause.
        return;
      }
    }
    throw new AssertionError(bug + " is not found");
  }
}
