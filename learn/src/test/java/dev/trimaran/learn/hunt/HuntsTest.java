package dev.trimaran.learn.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.simulator.RaftRules;
import dev.trimaran.raft.core.model.PlantedBug;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each puzzle shows its bug, and nothing else. */
class HuntsTest {

  private static final Map<PlantedBug, Rule> BROKEN =
      Map.of(
          PlantedBug.VOTE_CLEARED_ON_STEP_DOWN, RaftRules.ONE_VOTE,
          PlantedBug.VOTE_WITHOUT_LOG_CHECK, RaftRules.UP_TO_DATE,
          PlantedBug.REPLY_BEFORE_PERSIST, RaftRules.DURABLE,
          PlantedBug.READ_WITHOUT_QUORUM, RaftRules.FRESH_READS,
          PlantedBug.APPEND_WITHOUT_LOG_CHECK, RaftRules.LOG_MATCHING,
          PlantedBug.LEASE_READ_BY_LOCAL_TICKS, RaftRules.FRESH_READS,
          PlantedBug.READ_BEFORE_OWN_TERM_COMMIT, RaftRules.FRESH_READS,
          PlantedBug.ACKNOWLEDGE_BEFORE_FSYNC, RaftRules.COMMIT,
          PlantedBug.COMMIT_EARLIER_TERM_BY_COUNTING, RaftRules.OWN_TERM);

  @Test
  void eachBugBreaksItsRuleInAShortStory() {
    assertThat(Hunts.ALL)
        .extracting(Hunt::bug)
        .containsExactlyInAnyOrderElementsOf(BROKEN.keySet());
    for (Hunt hunt : Hunts.ALL) {
      for (long seed = 1; seed <= 20; seed++) {
        Hunt.RecordedRun played = hunt.play(seed);
        assertThat(played.finding().map(finding -> finding.violation().rule()))
            .as("%s, seed %d%n%s", hunt.title(), seed, String.join("\n", played.story().lines()))
            .contains(BROKEN.get(hunt.bug()));
        assertThat(played.story().lines()).hasSizeLessThan(45);
      }
    }
  }

  @Test
  void withoutTheBugNoRuleBreaks() {
    for (Hunt hunt : Hunts.ALL) {
      for (long seed = 1; seed <= 20; seed++) {
        assertThat(hunt.play(seed, Set.of()).finding()).as(hunt.title()).isEmpty();
      }
    }
  }
}
