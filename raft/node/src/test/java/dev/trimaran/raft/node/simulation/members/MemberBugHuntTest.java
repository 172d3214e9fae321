package dev.trimaran.raft.node.simulation.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.simulation.model.Invariant;
import dev.trimaran.simulation.Simulation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random seeds must find the planted bugs of membership changes, and pass on the correct code. Each
 * search starts at a seed that once found the bug, and continues with the following seeds.
 */
@Tag("slow")
class MemberBugHuntTest {

  private static final int BUDGET = 150;

  @ParameterizedTest
  @CsvSource({
    "NO_JOINT_STEP, 2, overlapping quorums",
    "IN_FORCE_AT_COMMIT, 1, committed is durable",
    "SURVIVES_SNAPSHOT, 4, latest configuration",
    "STALE_LIST, 184, no member comes back",
  })
  void aRandomRunFindsTheBug(PlantedBug bug, long firstSeed, String invariant) {
    long seed = firstSeed;
    while (seed < firstSeed + BUDGET && !brokenBy(seed, bug).equals(invariant)) {
      seed++;
    }
    assertThat(seed).as("a seed breaks '%s'", invariant).isLessThan(firstSeed + BUDGET);
    assertThat(brokenBy(seed, null)).as("the correct code with seed %d", seed).isEmpty();
  }

  /** Returns the name of the invariant that a run breaks, or an empty string. */
  private static String brokenBy(long seed, @Nullable PlantedBug bug) {
    try {
      MemberRun.drawn(new Simulation(seed), bug).run();
      return "";
    } catch (Invariant.Broken broken) {
      return broken.invariant();
    }
  }
}
