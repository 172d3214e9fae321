package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Spread;

/**
 * The durations of a turn, in seconds.
 *
 * @param first the length of the start-up period, which the rows share
 * @param ramp how long a row's load runs before each measurement begins
 * @param window the length of each measurement after the start-up period
 * @param maxWarmUp the age of a server after which no measurement is repeated to let its JIT
 *     compiler settle
 */
public record Schedule(double first, double ramp, double window, double maxWarmUp) {

  /** The schedule of a suite that does not use {@link Turn#measure}. */
  public static final Schedule NONE = new Schedule(0, 0, 0, 0);

  /** Returns the schedule as a sentence for the report. */
  String describe() {
    String warm =
        "each row is measured for "
            + Spread.brief(window)
            + " s after "
            + Spread.brief(ramp)
            + " s of load. These measurements are repeated until the JIT compilers have settled or the"
            + " server has run for "
            + Spread.brief(maxWarmUp)
            + " s.";
    return first == 0
        ? "Without a start-up period, " + warm
        : "The rows share the first " + Spread.brief(first) + " s. Then " + warm;
  }
}
