package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;

/**
 * The limits that apply to each instance of a process manager. An instance that would exceed a
 * limit becomes {@linkplain ProcessWorker#stuck stuck}: its state is left unchanged, and it is
 * suspended until {@link ProcessWorker#retry} is called.
 *
 * @param steps the maximum number of inputs (events, expired deadlines and rejected commands) that
 *     an instance can handle. Each input adds one record, called a step, to the instance's history,
 *     and a worker must read the whole history to load the instance
 * @param deadlines the maximum number of pending deadlines per instance
 */
public record ProcessLimits(int steps, int deadlines) {

  /** The default limits: 10,000 steps and 1,000 pending deadlines. */
  public static final ProcessLimits DEFAULT = new ProcessLimits(10_000, 1_000);

  public ProcessLimits {
    Checks.argument(steps > 0, "the step limit must be at least 1");
    Checks.argument(deadlines >= 0, "the deadline limit must not be negative");
  }
}
