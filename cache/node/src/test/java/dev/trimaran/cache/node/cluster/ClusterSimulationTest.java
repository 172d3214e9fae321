package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whole runs of a cluster under faults, each twice. {@code -Dsim.seeds=N -Dsim.firstSeed=S} chooses
 * the seeds, and {@code -Dcluster.print=true} prints what happens.
 */
final class ClusterSimulationTest {

  private static final long FIRST_SEED = Long.getLong("sim.firstSeed", 1);
  private static final int SEEDS = Integer.getInteger("sim.seeds", 8);
  private static final int MOST_SEEDS_FOR_A_BUG = 1000;

  private static SimulatedCluster.Shape draw(Randomness random) {
    RingRules rules =
        new RingRules(
            random.nextInt(5) == 0 ? 2 : 1,
            1000,
            20_000L << 4 * random.nextInt(3),
            4096L << 5 * random.nextInt(3),
            Set.of());
    return new SimulatedCluster.Shape(
        1 << 2 * random.nextInt(3), 2 + random.nextInt(2), random.nextInt(2) == 0, 0, rules);
  }

  private static Workload underFaults(SimulatedCluster cluster, String level) {
    Workload workload = new Workload(cluster, level, 6);
    Faults faults = new Faults(cluster);
    for (int i = 0; i < 30; i++) {
      cluster.simulation.run(Duration.ofMillis(500));
      cluster.checkCopies();
    }
    workload.stop();
    faults.end();
    cluster.settle();
    return workload;
  }

  private static void run(Simulation simulation, Set<ClusterBug> bugs) {
    Randomness random = simulation.randomness();
    SimulatedCluster cluster =
        new SimulatedCluster(simulation, draw(random).with(bugs), 3 + random.nextInt(2));
    Workload workload = underFaults(cluster, random.nextInt(4) == 0 ? "ALL" : "QUORUM");
    workload.check(cluster.connect("n1"));
    assertThat(workload.acknowledged()).isPositive();
  }

  @Test
  void nothingThatWasAcknowledgedIsLostAndReadsAreAsFreshAsTheirLevel() {
    SeedRunner.run(
        FIRST_SEED, Integer.getInteger("sim.seeds", 3), simulation -> run(simulation, Set.of()));
  }

  /** The only replica of a key crashes, restarts, and is removed while it still reads its files. */
  @Test
  void aNodeIsNotForgottenWhileItsDiskMayHaveTheOnlyCopy() {
    SeedRunner.run(
        1,
        2,
        simulation -> {
          var shape = new SimulatedCluster.Shape(16, 1, true, 0, RingRules.USUAL);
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
  void theLevelOneLosesWrites() {
    long acknowledged = 0;
    long lost = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      SimulatedCluster cluster =
          new SimulatedCluster(
              new Simulation(seed), new SimulatedCluster.Shape(16, 2, true, 0, RingRules.USUAL), 3);
      Workload workload = underFaults(cluster, "ONE");
      acknowledged += workload.acknowledged();
      lost += workload.lost(cluster.connect("n1"));
    }
    System.out.println("ONE has lost " + lost + " of " + acknowledged + " acknowledged writes");
    assertThat(lost).isPositive();
  }

  /** {@link PlantedBugsTest} has a story for each of the others. */
  @ParameterizedTest
  @EnumSource(names = {"EFFECT_WITHOUT_ITS_ENTRY", "COPY_REMOVES"})
  @Tag("slow")
  void aPlantedBugIsFound(ClusterBug bug) {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + MOST_SEEDS_FOR_A_BUG; seed++) {
      try {
        run(new Simulation(seed), Set.of(bug));
      } catch (AssertionError found) {
        assertThat(found.getMessage()).containsAnyOf("copies at equal positions", "no copy fails");
        return;
      }
    }
    throw new AssertionError(bug + " is not found");
  }
}
