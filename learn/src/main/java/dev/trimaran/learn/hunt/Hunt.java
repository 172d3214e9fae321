package dev.trimaran.learn.hunt;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.RaftRules;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A puzzle in which the learner finds a deliberately planted bug by reading the trace of a Raft
 * cluster.
 *
 * @param title a description of the scenario that does not reveal the answer
 * @param explanation a description of the bug and its consequences, shown once the puzzle is solved
 * @param source the relevant section of the Raft paper
 */
public record Hunt(
    String title,
    PlantedBug bug,
    RaftLimits limits,
    Consumer<Cluster> script,
    List<String> explanation,
    String source) {

  public static final String QUESTION = "Which rule is broken first, and in which line?";

  /** The rules from which the learner chooses an answer. */
  public static final List<Rule> CHOICES =
      List.of(
          RaftRules.ONE_VOTE,
          RaftRules.UP_TO_DATE,
          RaftRules.DURABLE,
          RaftRules.LOG_MATCHING,
          RaftRules.OWN_TERM,
          RaftRules.FRESH_READS,
          RaftRules.TERMS,
          RaftRules.MAJORITY,
          RaftRules.COMMIT);

  /**
   * A recorded run and the first violation in it.
   *
   * @param finding the violation, or empty if no rule was violated
   */
  public record RecordedRun(Story story, Optional<Cluster.Finding> finding) {}

  /** Returns the position in {@link #CHOICES} of the rule that a finding violates. */
  public static int answer(Cluster.Finding finding) {
    return CHOICES.stream().map(Rule::name).toList().indexOf(finding.violation().rule().name());
  }

  /**
   * Returns the trace of a run for the viewer, preceded by the puzzle's title, question and
   * choices.
   *
   * @param command the command that checks an answer, without {@code --rule} and {@code --line}
   */
  public List<String> puzzle(int number, Story story, String command) {
    List<String> lines = new ArrayList<>();
    lines.add(Story.note(0, "n1", "title", "Hunt " + number + ": " + title).toString());
    lines.add(Story.note(0, "n1", "question", QUESTION).with("command", command).toString());
    for (int i = 0; i < CHOICES.size(); i++) {
      Rule choice = CHOICES.get(i);
      String text = choice.name() + ": " + choice.statement();
      lines.add(
          Story.note(0, "n1", "choice", text).with("key", Character.toString('a' + i)).toString());
    }
    lines.addAll(story.trace());
    return lines;
  }

  /** Runs the scenario on three nodes. The seed determines the message delays. */
  public RecordedRun play(long seed) {
    return play(seed, Set.of(bug));
  }

  RecordedRun play(long seed, Set<PlantedBug> bugs) {
    ConsensusFactory core =
        (self, initial, raft, restored, random) ->
            new RaftCore(self, initial, new Settings(raft, bugs), restored, random);
    Story story = Story.recording();
    var cluster = new Cluster(Setup.of(3, core, limits, Setup.ViolationPolicy.NOTED), seed, story);
    if (bugs.contains(PlantedBug.ACKNOWLEDGE_BEFORE_FSYNC)) {
      cluster.reportWritesEarly();
    }
    script.accept(cluster);
    return new RecordedRun(story, cluster.finding());
  }
}
