package dev.trimaran.raft.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.cluster.ClusterRun;
import dev.trimaran.raft.node.simulation.cluster.Coverage;
import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.cluster.RealNodes;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/**
 * Clusters under faults drawn from their seeds. {@code -Dsim.seed=N} replays one seed, and {@code
 * -Dsim.seeds=N -Dsim.firstSeed=N} runs a range of seeds instead of the recorded ones.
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
  void everySeedIsSafeAndLive() throws IOException {
    Long seed = Long.getLong("sim.seed");
    String file = System.getProperty("sim.trace");
    if (seed != null && file != null) {
      try (var out = new PrintWriter(file, UTF_8)) {
        var simulation = new Simulation(seed);
        new ClusterRun(simulation, options(simulation), RealNodes.traced(simulation, out::println))
            .run();
      }
    }
    if (seed != null) {
      SeedRunner.twice(seed, ClusterSeedsTest::run);
      return;
    }
    long[] seeds = Seeds.selected(RECORDED);
    Seeds.Report report = Seeds.run(seeds, 2, ClusterSeedsTest::run);
    report(report.toString());
    if (Arrays.equals(seeds, RECORDED) || seeds.length >= MIN_SEEDS_FOR_COVERAGE) {
      assertThat(CoveragePoint.values())
          .as("each point is reached; if not, record the covering seeds of -Dsim.seeds=200")
          .allMatch(point -> report.seen().count(point) > 0);
    }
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

  @SuppressWarnings("SystemOut") // what the build log should tell
  private static void report(String text) {
    System.out.println(text);
  }
}
