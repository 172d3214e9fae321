package dev.trimaran.chaos.process.events;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import java.nio.file.Path;
import java.time.Duration;

/**
 * What one run does.
 *
 * @param program what is tested: it takes the flags of {@link Program.Flags#EVENTS}
 * @param duration how long servers are killed, before all are killed at once
 * @param every from one hit to the next, at least
 * @param pause of each writer after each acknowledgement
 * @param seed of the clients' choices; real processes do not repeat themselves even so
 * @param keep leaves logs and data even when nothing is wrong
 * @param directory where the run's own directory is made
 */
public record EventPlan(
    Program program,
    Duration duration,
    Duration every,
    Duration pause,
    long seed,
    boolean keep,
    Path directory) {

  /** Two of them are a majority while one is down. */
  static final int NODES = 3;

  public EventPlan {
    Checks.argument(program.flags() == Program.Flags.EVENTS, "the program must run an event store");
    Checks.argument(duration.isPositive(), "the duration of a run must be positive");
    Checks.argument(every.isPositive(), "the interval between faults must be positive");
    Checks.argument(!pause.isNegative(), "the pause must not be negative");
  }
}
