package dev.trimaran.chaos.process.mixed;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a test of all three systems.
 *
 * @param program the program under test, which must accept the flags of {@code trimaran server}
 * @param shards the number of the cache's shards, 1 or 256
 * @param faults the kinds of faults to inject; may be empty
 * @param every the minimum duration of a step, and of its fault
 * @param pace the pause of each client between two requests
 * @param maxPause the longest acceptable gap between two acknowledged writes of one system. It is
 *     checked only if {@code faults} is empty
 * @param seed the seed for the schedule and the clients' operations. The same seed does not
 *     reproduce a run, because the timing of real processes varies
 * @param keep whether to keep the nodes' data even if the run passes
 * @param directory the directory in which the run creates its own directory
 */
public record MixedPlan(
    Program program,
    Script script,
    int shards,
    List<FaultKind> faults,
    Duration every,
    Duration pace,
    Duration maxPause,
    long seed,
    boolean keep,
    Path directory) {

  /** The source of a test's steps. */
  public sealed interface Script {

    /**
     * Random steps on three to five nodes.
     *
     * @param duration the time after which no further step begins
     * @param changesMembers whether the steps include membership changes
     */
    record Random(Duration duration, boolean changesMembers) implements Script {
      public Random {
        Checks.argument(duration.isPositive(), "the duration of a run must be positive");
      }
    }

    /** From 1 node to 3, 5 and 3 nodes, followed by the replacement of each of these three. */
    record ReplaceEveryMachine() implements Script {}
  }

  public MixedPlan {
    faults = List.copyOf(faults);
    Checks.argument(shards == 1 || shards == 256, "a cluster must have 1 or 256 shards");
    Checks.argument(every.isPositive(), "the interval between faults must be positive");
    Checks.argument(pace.isPositive(), "the interval between requests must be positive");
    Checks.argument(maxPause.isPositive(), "the maximum pause must be positive");
    Checks.argument(
        program.command().stream().noneMatch(word -> word.startsWith("--cache-append-")),
        "this test kills all replicas at once, so it always syncs the cache's append-only log;"
            + " remove the --cache-append flags");
  }
}
