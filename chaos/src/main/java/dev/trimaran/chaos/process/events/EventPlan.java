package dev.trimaran.chaos.process.events;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of an event store run.
 *
 * @param program the program under test, which must accept the flags of {@link
 *     Program.Flags#EVENTS}
 * @param duration how long individual servers are killed before all are killed at the same time
 * @param every the minimum interval between faults
 * @param pause the pause of each writer after an acknowledgment
 * @param seed the seed for the clients' choices; runs with real processes are still not
 *     reproducible
 * @param keep whether to keep logs and data even if the run passes
 * @param directory the parent of the run's directory
 */
public record EventPlan(
    Program program,
    Duration duration,
    Duration every,
    Duration pause,
    long seed,
    boolean keep,
    Path directory) {

  /** The cluster size. Two nodes still form a majority while the third is down. */
  static final int NODES = 3;

  public EventPlan {
    Checks.argument(program.flags() == Program.Flags.EVENTS, "the program must run an event store");
    Checks.argument(duration.isPositive(), "the duration of a run must be positive");
    Checks.argument(every.isPositive(), "the interval between faults must be positive");
    Checks.argument(!pause.isNegative(), "the pause must not be negative");
  }
}
