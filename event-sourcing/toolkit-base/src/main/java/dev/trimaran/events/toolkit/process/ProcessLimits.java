package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;

/**
 * The limits that apply to each process. A process that would exceed a limit becomes {@linkplain
 * ProcessWorker#stuck stuck}, and its state is left unchanged.
 *
 * @param steps the maximum number of inputs per process; a worker reads all steps of a process when
 *     it first handles that process
 * @param deadlines the maximum number of pending deadlines per process
 */
public record ProcessLimits(int steps, int deadlines) {

  /** The default limits: 10,000 steps and 1,000 pending deadlines. */
  public static final ProcessLimits DEFAULT = new ProcessLimits(10_000, 1_000);

  public ProcessLimits {
    Checks.argument(steps > 0, "the step limit must be at least 1");
    Checks.argument(deadlines >= 0, "the deadline limit must not be negative");
  }
}
