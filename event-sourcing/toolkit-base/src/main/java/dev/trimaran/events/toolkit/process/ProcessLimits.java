package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;

/**
 * The limits of one process. A process that would exceed them becomes {@linkplain
 * ProcessWorker#stuck stuck}, and its state stays as it was.
 *
 * @param steps the most inputs of a process; a worker reads all of them when it first handles the
 *     process
 * @param deadlines the most open deadlines
 */
public record ProcessLimits(int steps, int deadlines) {

  public static final ProcessLimits DEFAULT = new ProcessLimits(10_000, 1_000);

  public ProcessLimits {
    Checks.argument(steps > 0, "the step limit must be at least 1");
    Checks.argument(deadlines >= 0, "the deadline limit must not be negative");
  }
}
