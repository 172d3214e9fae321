package dev.trimaran.chaos.process.cache;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * What one run does.
 *
 * @param program what is tested: it takes the flags of {@code trimaran server}, and runs on a JVM
 * @param vnodes 1 or 256
 * @param faults each happens at least once with three nodes, with five, and with three again
 * @param duration of these three stages together, at least
 * @param every how long a fault lasts, at least
 * @param seed of the victims; real processes do not repeat themselves even so
 * @param keep leaves logs and data even when nothing is wrong
 * @param directory where the run's own directory is made
 */
public record CachePlan(
    Program program,
    int vnodes,
    List<Fault> faults,
    Duration duration,
    Duration every,
    long seed,
    boolean keep,
    Path directory) {

  public CachePlan {
    faults = List.copyOf(faults);
    Checks.argument(vnodes == 1 || vnodes == 256, "a cluster has 1 or 256 virtual nodes");
    Checks.argument(!faults.isEmpty(), "a run needs at least one fault");
    Checks.argument(duration.isPositive(), "the duration of a run must be positive");
    Checks.argument(every.isPositive(), "the duration of a fault must be positive");
  }
}
