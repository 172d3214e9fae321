package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Spread;

/**
 * The durations of a turn, in seconds.
 *
 * @param first the length of the start-up period, which the rows share
 * @param ramp how long a row's load runs before each measurement begins
 * @param window the length of each measurement after the start-up period
 */
public record Schedule(double first, double ramp, double window) {

  /** The schedule of a suite that does not use {@link Turn#measure}. */
  public static final Schedule NONE = new Schedule(0, 0, 0);

  /** Returns the schedule as a sentence for the report. */
  String describe() {
    String warm =
        "each row is measured for "
            + Spread.brief(window)
            + " s after "
            + Spread.brief(ramp)
            + " s of load.";
    return first == 0
        ? "Without a start-up period, " + warm
        : "The rows run twice in the first " + Spread.brief(first) + " s. Then " + warm;
  }
}
