package dev.trimaran.chaos.process.scenario;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a key-value fault test.
 *
 * @param program the program under test
 * @param nodes the number of servers
 * @param duration the length of the phase in which faults are injected. Afterwards, all servers are
 *     killed at the same time
 * @param every the minimum interval between faults
 * @param down how long a killed server stays down after the rest of the cluster has recovered
 * @param pace the interval between puts of unique keys (keys that are written only once)
 * @param seed the seed for choosing operations and target nodes. The same seed does not reproduce a
 *     run, because the timing of real processes varies
 * @param wipe whether to delete all data when all servers are killed. The run must then fail, which
 *     shows that the checker detects data loss
 * @param keep whether to keep the run's directory even if the run passes
 * @param directory the directory in which the run creates its own directory
 */
public record RunPlan(
    Scenario scenario,
    Program program,
    int nodes,
    Duration duration,
    Duration every,
    Duration down,
    Duration pace,
    long seed,
    boolean wipe,
    boolean keep,
    Path directory) {

  public RunPlan {
    Checks.argument(nodes >= 1 && nodes <= 9, "a cluster must have 1 to 9 nodes, not " + nodes);
    Checks.argument(duration.isPositive(), "the duration of a run must be positive");
    Checks.argument(every.isPositive(), "the interval between faults must be positive");
    Checks.argument(!down.isNegative(), "the downtime must not be negative");
    Checks.argument(pace.isPositive(), "the interval between puts must be positive");
  }
}
