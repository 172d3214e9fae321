package dev.trimaran.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.cluster.RandomRun;
import dev.trimaran.raft.core.cluster.TestNode;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random lives of clusters of cores: loss, duplication, reordering, cuts, crashes that lose what is
 * not durable, snapshots. Replay a seed with {@code -Dsim.seed=N}.
 */
@Tag("seeded")
@Tag("soak")
class RaftPropertyTest {

  private static final int EVENTS = 3000;
  private static final int SEEDS = Soak.size(40, 200);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void guaranteesHoldWhateverHappens(int size) {

    long commits = 0;
    long reads = 0;
    for (long seed : Seeds.range(SEEDS).toArray()) {
      var run = new RandomRun(seed, size, Set.of());
      try {
        run.run(EVENTS);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("size " + size + ", replay with -Dsim.seed=" + seed, e);
      }
      commits += run.invariants().highestCommitted();
      reads += run.invariants().readsServed();
    }
    if (Seeds.count(SEEDS) >= SEEDS) {
      assertThat(commits).as("the runs did something").isGreaterThan(10);
      assertThat(reads).as("the runs read something").isGreaterThan(10);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void aLogThatIsKeptReachesEveryNodeWhole(int size) {

    long fetched = 0;
    for (long seed : Seeds.range(SEEDS).toArray()) {
      var run = new RandomRun(seed, size, Set.of(), Retention.KEEP);
      try {
        run.run(EVENTS);
        for (TestNode node : run.cluster().nodes()) {
          assertThat(node.disk().firstIndex()).isEqualTo(1);
        }
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("size " + size + ", replay with -Dsim.seed=" + seed, e);
      }
      fetched += run.cluster().nodes().stream().mapToLong(TestNode::fetched).sum();
    }
    if (Seeds.first() == 1 && Seeds.count(SEEDS) >= SEEDS) {
      assertThat(fetched).as("entries were read from disks for followers").isGreaterThan(10);
    }
  }
}
