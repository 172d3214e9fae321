package dev.trimaran.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.cluster.RandomRun;
import dev.trimaran.raft.core.model.PlantedBug;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The invariants of the random runs detect each bug that is planted in the core. */
class MutantsTest {

  private static final int MAX_SEEDS = 3000;

  @ParameterizedTest
  @EnumSource(value = PlantedBug.class, to = "LEASE_READ_BY_LOCAL_TICKS")
  void aRandomRunFindsTheBug(PlantedBug bug) {
    String found = "";
    for (int i = 0; i < MAX_SEEDS && found.isEmpty(); i++) {
      found = whatBroke(bug, 1 + (recordedSeed(bug) - 1 + i) % MAX_SEEDS);
    }
    assertThat(found).as("what broke under %s", bug).containsPattern(guarantee(bug));
  }

  /**
   * A seed that finds the bug. The search starts there, and tries all others if it no longer does.
   */
  private static int recordedSeed(PlantedBug bug) {
    return switch (bug) {
      case VOTE_CLEARED_ON_STEP_DOWN -> 174;
      case COMMIT_EARLIER_TERM_BY_COUNTING -> 2617;
      case READ_WITHOUT_QUORUM, LEASE_READ_BY_LOCAL_TICKS -> 268;
      default -> 1;
    };
  }

  /** Returns part of the expected failure message. Any other failure indicates a different bug. */
  private static String guarantee(PlantedBug bug) {
    return switch (bug) {
      case REPLY_BEFORE_PERSIST -> "durable on a quorum";
      case VOTE_CLEARED_ON_STEP_DOWN -> "one leader";
      case COMMIT_EARLIER_TERM_BY_COUNTING, VOTE_WITHOUT_LOG_CHECK ->
          "leader holds committed|leader completeness";
      case APPEND_WITHOUT_LOG_CHECK -> "log matching";
      case READ_WITHOUT_QUORUM, READ_BEFORE_OWN_TERM_COMMIT, LEASE_READ_BY_LOCAL_TICKS ->
          "a read sees what was committed";
      default -> throw new IllegalArgumentException("this test does not cover " + bug);
    };
  }

  private static String whatBroke(PlantedBug bug, int seed) {
    try {
      run(seed, Set.of(bug));
      return "";
    } catch (AssertionError found) {
      run(seed, Set.of()); // the same seed passes without the bug
      return found + " (seed " + seed + ")";
    }
  }

  private static void run(int seed, Set<PlantedBug> bugs) {
    new RandomRun(seed, seed % 2 == 0 ? 3 : 5, bugs).run(3000);
  }
}
