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
