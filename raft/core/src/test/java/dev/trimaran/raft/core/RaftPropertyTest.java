package dev.trimaran.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.cluster.RandomRun;
import dev.trimaran.raft.core.cluster.TestNode;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Randomized runs of clusters of Raft cores, with message loss, duplication and reordering, network
 * partitions, snapshots, and crashes that lose unsynced data. Replay a seed with {@code
 * -Dsim.seed=N}.
 */
@Tag("seeded")
@Tag("soak")
class RaftPropertyTest {

  private static final int EVENTS = 3000;
  private static final int SEEDS = Soak.size(40, 200);

  /** The number of runs that must reach each of a test's states. */
  private static final int MIN_COVERING_RUNS = 20;

  /**
   * The number of seeds after which a lack of coverage is a failure. About one run in four reaches
   * the rarest state, a read from the disk with five nodes. Even at one in five, the probability
   * that too few of these runs reach the state is below 1e-10.
   */
  private static final int MAX_SEEDS = 300;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  @Tag("slow")
  void guaranteesHoldUnderRandomFaults(int size) {
    runUntilCovered(
        size,
        Retention.COMPACT,
        run -> run.run(EVENTS),
        List.of(
            new Coverage(
                "committed more than 10 entries", run -> run.invariants().highestCommitted() > 10),
            new Coverage("served a read", run -> run.invariants().readsServed() > 0)));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  @Tag("slow")
  void anUncompactedLogIsFullyReplicatedToEveryNode(int size) {
    runUntilCovered(
        size,
        Retention.KEEP,
        run -> {
          run.run(EVENTS);
          for (TestNode node : run.cluster().nodes()) {
            assertThat(node.disk().firstIndex()).isEqualTo(1);
          }
        },
        List.of(
            new Coverage(
                "read entries from a disk for a follower",
                run -> run.cluster().nodes().stream().anyMatch(node -> node.fetched() > 0))));
  }

  /**
   * Runs the requested seeds, and then the following seeds until enough runs have reached each
   * state. The replay of a single seed checks no coverage.
   */
  private static void runUntilCovered(
      int size, Retention retention, Consumer<RandomRun> test, List<Coverage> states) {
    long first = Seeds.first();
    int requested = Seeds.count(SEEDS);
    List<Coverage> required = requested == 1 ? List.of() : states;
    int runs = 0;
    while (runs < requested
        || (runs < MAX_SEEDS && !required.stream().allMatch(Coverage::isReached))) {
      long seed = first + runs++;
      var run = new RandomRun(seed, size, Set.of(), retention);
      try {
        test.accept(run);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("size " + size + ", replay with -Dsim.seed=" + seed, e);
      }
      required.forEach(state -> state.count(run));
    }
    for (Coverage state : required) {
      assertThat(state.runs)
          .as(
              "runs of size %s that %s, out of %s; replay with -Dsim.firstSeed=%s",
              size, state.description, runs, first)
          .isGreaterThanOrEqualTo(MIN_COVERING_RUNS);
    }
  }

  /** Counts the runs that have reached a state. */
  private static final class Coverage {

    private final String description;
    private final Predicate<RandomRun> condition;
    private int runs;

    Coverage(String description, Predicate<RandomRun> condition) {
      this.description = description;
      this.condition = condition;
    }

    void count(RandomRun run) {
      if (condition.test(run)) {
        runs++;
      }
    }

    boolean isReached() {
      return runs >= MIN_COVERING_RUNS;
    }
  }
}
