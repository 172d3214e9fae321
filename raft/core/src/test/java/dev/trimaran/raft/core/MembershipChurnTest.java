package dev.trimaran.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.cluster.RandomRun;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random runs in which the members change and disks are lost, in addition to all other faults. */
@Tag("slow")
class MembershipChurnTest {

  private static final int EVENTS = 4000;
  private static final int MAX_HUNTED_SEEDS = 300;

  @Test
  @Tag("seeded")
  @Tag("soak")
  void guaranteesHoldWhileMembersChange() {
    long[] seeds = Seeds.range(Soak.size(12, 300)).toArray();
    long configurations = 0;
    for (long seed : seeds) {
      try {
        configurations += run(seed, null).invariants().committedConfigurations();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("replay with -Dsim.seed=" + seed, e);
      }
    }
    if (seeds.length > 1) {
      assertThat(configurations)
          .as("committed configurations")
          .isGreaterThanOrEqualTo(seeds.length);
    }
  }

  @Test
  void aCommitSurvivesTheLossOfTheConfigurationThatAllowedIt() {
    assertThat(run(108_311_476_420_281L, null).invariants().highestCommitted()).isGreaterThan(15);
  }

  /**
   * Random runs rarely reach {@code REJOINING_COUNTS_AS_OUTGOING}; {@link ReconfigurationTest} has
   * a scenario.
   */
  @ParameterizedTest
  @EnumSource(value = PlantedBug.class, from = "NO_JOINT_STEP", to = "DEMOTED_VOTER_NEVER_STANDS")
  void aRandomRunFindsTheBug(PlantedBug bug) {
    String found = "";
    for (int i = 0; i < MAX_HUNTED_SEEDS && found.isEmpty(); i++) {
      long seed = recordedSeed(bug) + i;
      try {
        run(seed, bug);
      } catch (AssertionError broken) {
        found = broken + " (seed " + seed + ")";
        run(seed, null); // the same seed passes without the bug
      }
    }
    assertThat(found).as("the failure under %s", bug).contains(guarantee(bug));
  }

  /** Returns a seed that finds the bug. The search continues from there if it no longer does. */
  private static long recordedSeed(PlantedBug bug) {
    return switch (bug) {
      case LEAVING_LEADER_COUNTS_ITSELF -> 14;
      case DEMOTED_VOTER_NEVER_STANDS -> 25;
      default -> 1;
    };
  }

  private static String guarantee(PlantedBug bug) {
    return switch (bug) {
      case NO_JOINT_STEP -> "quorums overlap";
      case IN_FORCE_AT_COMMIT, LEAVING_LEADER_COUNTS_ITSELF -> "durable on a quorum";
      case SURVIVES_TRUNCATION, SURVIVES_SNAPSHOT -> "latest configuration in its log";
      case DEMOTED_VOTER_NEVER_STANDS -> "a leader emerged";
      default -> throw new IllegalArgumentException("this test does not cover " + bug);
    };
  }

  private static RandomRun run(long seed, @Nullable PlantedBug bug) {
    Retention retention = seed % 4 == 0 ? Retention.KEEP : Retention.COMPACT;
    RandomRun run = RandomRun.withChurn(seed, retention, bug);
    run.run(EVENTS);
    return run;
  }
}
