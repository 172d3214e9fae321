package dev.trimaran.raft.node.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.node.simulation.cluster.CoveragePoint;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.Options;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * A follower that is behind the purged log, or whose snapshot is older than the log, must catch up,
 * even if the leader changes during the transfer.
 */
class BehindPurgedLogTest {

  @Test
  void aFollowerBehindThePurgedLogCatchesUp() {
    Scenario.play(
        Options.calm(3).withSnapshots(10, 40),
        story -> {
          Member first = story.leader();
          Member lagging = story.others(first).getFirst();
          story.put(first, 15);
          lagging.crash();
          story.put(first, 60);
          lagging.start();
          story.run(Duration.ofMillis(30));
          first.crash();
          first.start();
          Member next = story.leader();
          story.put(next, 15);
          story.cluster.await("equal state", Scenario.SOON, story::converged);
          assertThat(story.cluster.coverage().count(CoveragePoint.SNAPSHOT_INSTALLED)).isPositive();
          lagging.crash();
          lagging.start();
        });
  }
}
