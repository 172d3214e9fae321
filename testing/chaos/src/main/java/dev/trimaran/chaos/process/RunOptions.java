package dev.trimaran.chaos.process;

import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options shared by all scenarios. */
class RunOptions {

  /** The options of the scenarios that run for a given time. */
  static final class Timed extends RunOptions {

    @Option(
        names = "--seconds",
        converter = Durations.Seconds.class,
        paramLabel = "SECONDS",
        defaultValue = "60",
        description =
            "Duration of the fault injection phase, in seconds (default: ${DEFAULT-VALUE})."
                + " If recoveries are slow, the test continues until it has injected five faults, or"
                + " half as many as --every allows.")
    private Duration length = Duration.ZERO;

    Duration length() {
      return length;
    }
  }

  @Option(
      names = "--every",
      converter = Durations.Seconds.class,
      paramLabel = "SECONDS",
      defaultValue = "5",
      description =
          "Minimum time between the starts of two faults, in seconds (default:"
              + " ${DEFAULT-VALUE}). In the scenarios all, members and cache, this is also the"
              + " minimum duration of a fault.")
  private Duration every = Duration.ZERO;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Seed for the random choices of operations and target nodes (default: ${DEFAULT-VALUE}).")
  long seed;

  @Option(
      names = "--launcher",
      paramLabel = "PATH",
      defaultValue = "${sys:trimaran.launcher:-trimaran}",
      description =
          "Path of the trimaran script that starts the nodes (default: the script that started this"
              + " command).")
  Path launcher = Path.of("trimaran");

  @Option(
      names = "--directory",
      paramLabel = "PATH",
      defaultValue = "${sys:java.io.tmpdir}",
      description =
          "Parent directory for logs and data (default: the system's temporary directory). The"
              + " data is deleted unless the run fails or --keep is given.")
  Path directory = Path.of("");

  Duration every() {
    return every;
  }
}
