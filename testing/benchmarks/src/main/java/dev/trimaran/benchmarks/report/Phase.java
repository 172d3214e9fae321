package dev.trimaran.benchmarks.report;

/** The age of a process during a measurement. */
public enum Phase {
  /** The first third of the start-up period, which begins when the server is ready. */
  COLD,
  /** The rest of the start-up period. */
  EARLY,
  /**
   * After the start-up period and the warm-up. Suites without phases record all of their samples
   * here.
   */
  WARM;

  /** Returns the time in seconds at which this phase of a start-up period ends. */
  public double end(double firstSeconds) {
    return this == COLD ? firstSeconds / 3 : firstSeconds;
  }

  String label(double firstSeconds) {
    String third = Spread.brief(COLD.end(firstSeconds));
    return switch (this) {
      case COLD -> "0 to " + third + " s";
      case EARLY -> third + " to " + Spread.brief(firstSeconds) + " s";
      case WARM -> firstSeconds > 0 ? "Warm" : "Ratio";
    };
  }
}
