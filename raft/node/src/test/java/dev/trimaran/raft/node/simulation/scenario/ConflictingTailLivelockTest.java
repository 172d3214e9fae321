package dev.trimaran.raft.node.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import org.junit.jupiter.api.Test;

/**
 * Guards against a livelock in which the leader never sends a follower the first conflicting entry.
 * The follower's tail must be replaced within seconds, however long it is.
 */
class ConflictingTailLivelockTest {

  @Test
  void aLongConflictingTailIsReplaced() {
    Scenario.play(
        Options.calm(3),
        story -> {
          Member old = story.leader();
          story.put(old, 2);
          story.isolate(old);
          story.propose(old, 300);
          Member next = story.newLeader(old);
          story.put(next, 20);
          story.heal();
          story.cluster.await("equal state", Scenario.SOON, story::converged);
          assertThat(story.cluster.coverage().count(CoveragePoint.LOG_CUT)).isPositive();
        });
  }
}
