package dev.trimaran.chaos.process.events;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of an event store fault test.
 *
 * @param program the program under test, which must accept the flags of {@link
 *     Program.Flags#EVENTS}
 * @param duration the length of the phase in which single servers are killed. Afterwards, all
 *     servers are killed at the same time
 * @param every the minimum interval between faults
 * @param pause the pause of each writer after an acknowledgment
 * @param seed the seed for the clients' random choices. The same seed does not reproduce a run,
 *     because the timing of real processes varies
 * @param keep whether to keep logs and data even if the run passes
 * @param directory the directory in which the run creates its own directory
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
