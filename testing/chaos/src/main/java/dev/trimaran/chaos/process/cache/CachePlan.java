package dev.trimaran.chaos.process.cache;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a cache fault test. The test has three stages, in which the cluster has three
 * nodes, then five nodes, and then three nodes again.
 *
 * @param program the program under test, which must accept the flags of {@code trimaran server}
 * @param shards the number of shards, 1 or 256
 * @param faults the faults; each is injected at least once in every stage
 * @param duration the minimum total duration of the three stages
 * @param every the minimum duration of a fault
 * @param seed the seed for choosing target nodes. The same seed does not reproduce a run, because
 *     the timing of real processes varies
 * @param keep whether to keep logs and data even if the run passes
 * @param directory the directory in which the run creates its own directory
 */
public record CachePlan(
    Program program,
    int shards,
    List<Fault> faults,
    Duration duration,
    Duration every,
    long seed,
    boolean keep,
    Path directory) {

  public CachePlan {
    faults = List.copyOf(faults);
    Checks.argument(shards == 1 || shards == 256, "a cluster must have 1 or 256 shards");
    Checks.argument(!faults.isEmpty(), "a run needs at least one fault");
    Checks.argument(duration.isPositive(), "the duration of a run must be positive");
    Checks.argument(every.isPositive(), "the duration of a fault must be positive");
  }
}
