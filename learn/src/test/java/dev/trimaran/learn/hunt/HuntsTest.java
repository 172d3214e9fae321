package dev.trimaran.learn.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.simulator.RaftRules;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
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
  @Tag("seeded")
  @Tag("slow")
  void eachBugViolatesItsRuleInAShortScenario() {
    assertThat(Hunts.ALL)
        .extracting(Hunt::bug)
        .containsExactlyInAnyOrderElementsOf(BROKEN.keySet());
    for (Hunt hunt : Hunts.ALL) {
      for (long seed : Seeds.range(20).toArray()) {
        Hunt.RecordedRun played = hunt.play(seed);
        assertThat(played.finding().map(finding -> Hunt.CHOICES.get(Hunt.answer(finding))))
            .as("%s, seed %d%n%s", hunt.title(), seed, String.join("\n", played.story().lines()))
            .contains(BROKEN.get(hunt.bug()));
        assertThat(played.story().lines())
            .as("%s, seed %d", hunt.title(), seed)
            .hasSizeLessThan(45);
      }
    }
  }

  @Test
  @Tag("seeded")
  void everyReplyFollowsItsRequest() {
    int replies = 0;
    var reply = Pattern.compile("(n\\d) gets (\\w+Reply\\(.*?\\)) from (n\\d)");
    for (Hunt hunt : Hunts.ALL) {
      for (long seed : Seeds.range(20).toArray()) {
        List<String> lines = hunt.play(seed).story().lines();
        for (int i = 0; i < lines.size(); i++) {
          Matcher received = reply.matcher(lines.get(i));
          if (received.find()) {
            replies++;
            assertThat(lines.subList(0, i))
                .as("%s, seed %d: %s", hunt.title(), seed, lines.get(i))
                .anyMatch(line ->
                    line.contains("ms  " + received.group(3)) && line.contains(received.group(2)));
          }
        }
      }
    }
    assertThat(replies).as("replies that match the pattern").isPositive();
  }

  @Test
  void theViewerGetsThePuzzleAndEveryNumberedLine() {
    for (Hunt hunt : Hunts.ALL) {
      Story story = hunt.play(1).story();
      List<String> trace = hunt.puzzle(1, story, "trimaran learn hunt 1");
      assertThat(trace).filteredOn(line -> line.contains("\"choice\"")).hasSameSizeAs(Hunt.CHOICES);
      List<String> notes = trace.stream().filter(line -> line.contains("\"line\"")).toList();
      assertThat(notes).hasSameSizeAs(story.lines());
      for (int i = 0; i < notes.size(); i++) {
        String text = story.lines().get(i).replaceFirst(" *\\d+ ms +", "");
        assertThat(notes.get(i)).contains(text).endsWith("\"line\":" + (i + 1) + "}");
      }
    }
  }

  @Test
  @Tag("seeded")
  void noRuleIsViolatedWithoutTheBug() {
    for (Hunt hunt : Hunts.ALL) {
      for (long seed : Seeds.range(20).toArray()) {
        assertThat(hunt.play(seed, Set.of()).finding())
            .as("%s, seed %d", hunt.title(), seed)
            .isEmpty();
      }
    }
  }
}
