package dev.trimaran.cache.node.cluster;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Seeded conversions; see {@link ConversionRun}. Any 32 consecutive seeds crash each victim at each
 * step.
 */
final class ConversionSimulationTest {
  /** Few seeds reveal a request in the wrong shard, and the search starts shortly before one. */
  private static final int FIRST_SEED_FOR_BUGS = 85;

  private static final int LAST_SEED_FOR_BUGS = 1000;

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void aCrashAtAnyStepLosesNoAcknowledgedWrite() {
    Seeds.range(Soak.size(32, 320))
        .forEach(
            seed -> SeedRunner.once(seed, simulation -> ConversionRun.run(simulation, Set.of())));
  }

  @ParameterizedTest
  @EnumSource(names = {"SHARDED_FRAMES_READ_TOO_EARLY", "REQUEST_KEEPS_ITS_SHARD"})
  @Tag("slow")
  void aPlantedBugIsFound(ClusterBug bug) {
    for (long seed = FIRST_SEED_FOR_BUGS; seed <= LAST_SEED_FOR_BUGS; seed++) {
      try {
        ConversionRun.run(new Simulation(seed), Set.of(bug));
      } catch (AssertionError found) {
        System.out.println("seed " + seed + ": " + found.getMessage());
        ConversionRun.run(new Simulation(seed), Set.of()); // The bug must be the cause.
        return;
      }
    }
    throw new AssertionError(bug + " is not found");
  }
}
