package dev.trimaran.benchmarks.harness;

import dev.trimaran.base.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the suites that measure a start-up period and the warm state. */
public final class ScheduleOptions {

  private static final double QUICK_FIRST_SECONDS = 3;
  private static final double QUICK_WINDOW_SECONDS = 0.5;
  private static final double MAX_WARM_UP_SECONDS = 120;

  @Option(
      names = "--first",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Length of the start-up period, which begins when a server is ready. The warm state is"
              + " measured afterwards (default: 30, or 3 with --quick).")
  private @Nullable Double first;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Duration of each measurement of the warm state (default: 3, or 0.5 with --quick).")
  private @Nullable Double seconds;

  @Option(
      names = "--max-warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "The warm measurements are repeated until the JIT compilers have settled, or until the"
              + " server has run for this time (default: 120, or 0 with --quick).")
  private @Nullable Double maxWarmUp;

  /**
   * Returns the schedule. The arguments come from options that only some suites have.
   *
   * @param defaultFirst the start-up period unless {@code --first} is given, or null for 30 s
   * @param ramp the duration of the load before each measurement, or null for 0.2 s
   */
  public Schedule schedule(boolean isQuick, @Nullable Double defaultFirst, @Nullable Double ramp) {
    double window = Objects.requireNonNullElse(seconds, isQuick ? QUICK_WINDOW_SECONDS : 3.0);
    Checks.argument(window > 0, "--seconds must be positive");
    double usualFirst =
        Objects.requireNonNullElse(defaultFirst, isQuick ? QUICK_FIRST_SECONDS : 30.0);
    return new Schedule(
        Objects.requireNonNullElse(first, usualFirst),
        Objects.requireNonNullElse(ramp, 0.2),
        window,
        Objects.requireNonNullElse(maxWarmUp, isQuick ? 0.0 : MAX_WARM_UP_SECONDS));
  }
}
