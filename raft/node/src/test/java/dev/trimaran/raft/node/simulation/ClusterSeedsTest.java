package dev.trimaran.raft.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.cluster.ClusterRun;
import dev.trimaran.raft.node.simulation.cluster.Coverage;
import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.cluster.RealNodes;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters under faults drawn from their seeds. {@code -Dsim.seed=N} replays one seed, and {@code
 * -Dsim.seeds=N -Dsim.firstSeed=N} runs a range of seeds.
 */
class ClusterSeedsTest {

  /**
   * The "covering seeds" that {@code -Dsim.seeds=200} prints. They have three, five and seven
   * nodes.
   */
  private static final long[] RECORDED = {5, 7, 21, 27, 62, 108, 170};

  /** A range of this many seeds must reach every coverage point, too. */
  private static final int MIN_SEEDS_FOR_COVERAGE = 1000;

  @Test
  void theRecordedSeedsReachEveryCoveragePoint() {
    requireCoverage(SeedSweep.run(RECORDED, ClusterSeedsTest::run));
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void everySeedIsSafeAndLive() throws IOException {
    String file = System.getProperty("sim.trace");
    if (file != null) {
      try (var out = new PrintWriter(file, UTF_8)) {
        var simulation = new Simulation(Seeds.first());
        new ClusterRun(simulation, options(simulation), RealNodes.traced(simulation, out::println))
            .run();
      }
    }
    long[] seeds = Seeds.range(Soak.size(50, 1000)).toArray();
    SeedSweep.Report report = SeedSweep.run(seeds, ClusterSeedsTest::run);
    report(report.toString());
    if (seeds.length >= MIN_SEEDS_FOR_COVERAGE) {
      requireCoverage(report);
    }
  }

  private static void requireCoverage(SeedSweep.Report report) {
    assertThat(CoveragePoint.values())
        .as("each point is reached; if not, record the covering seeds of -Dsim.seeds=200")
        .allMatch(point -> report.seen().count(point) > 0);
  }

  private static Coverage run(Simulation simulation) {
    Options options = options(simulation);
    try {
      return new ClusterRun(simulation, options, RealNodes.FACTORY).run();
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(e.getMessage() + "\nwith " + options, e);
    }
  }

  private static Options options(Simulation simulation) {
    long seed = simulation.seed();
    int nodes = seed % 50 == 7 ? 7 : seed % 3 == 0 ? 5 : 3;
    return Options.draw(simulation.randomness(), nodes, Duration.ofSeconds(10));
  }

  @SuppressWarnings("SystemOut") // a summary for the build log
  private static void report(String text) {
    System.out.println(text);
  }
}
