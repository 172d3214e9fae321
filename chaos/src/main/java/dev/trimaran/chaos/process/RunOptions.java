package dev.trimaran.chaos.process;

import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Option;

/** What all runs take, whatever is broken. */
final class RunOptions {

  @Option(
      names = "--seconds",
      converter = Durations.Seconds.class,
      paramLabel = "S",
      defaultValue = "60",
      description = "How long nodes are hit (default: ${DEFAULT-VALUE}).")
  private Duration length = Duration.ZERO;

  @Option(
      names = "--every",
      converter = Durations.Seconds.class,
      paramLabel = "S",
      defaultValue = "5",
      description = "Seconds from one hit to the next, at least (default: ${DEFAULT-VALUE}).")
  private Duration every = Duration.ZERO;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Of the clients' choices (default: ${DEFAULT-VALUE}).")
  long seed;

  @Option(
      names = "--launcher",
      paramLabel = "PATH",
      defaultValue = "${sys:trimaran.launcher:-trimaran}",
      description = "The trimaran script that starts nodes (default: the one that runs this).")
  Path launcher = Path.of("trimaran");

  @Option(
      names = "--directory",
      paramLabel = "PATH",
      defaultValue = "${sys:java.io.tmpdir}",
      description = "Where logs and data go; removed unless the run fails (see --keep).")
  Path directory = Path.of("");

  Duration length() {
    return length;
  }

  Duration every() {
    return every;
  }
}
