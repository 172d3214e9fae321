package dev.trimaran.chaos.process;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.run.Findings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * A scenario that another module adds to {@code trimaran chaos}, through {@link
 * java.util.ServiceLoader}. A subclass is a picocli command, and inherits the common options.
 */
public abstract class TimedScenario implements Callable<Integer> {

  /** The values of the common options. */
  public record Settings(
      Program server, Duration length, Duration every, long seed, Path directory) {
    public Settings {
      Checks.argument(length.isPositive(), "--seconds must be positive");
      Checks.argument(every.isPositive(), "--every must be positive");
    }
  }

  /** The text to print, and the findings that determine the exit code. */
  public record Report(List<String> lines, Findings findings) {}

  @Mixin private final RunOptions.Timed options = new RunOptions.Timed();
  @Spec private CommandSpec spec = CommandSpec.create();

  protected abstract Report run(Settings settings, Consumer<String> progress)
      throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    Report report =
        run(Main.validPlan(spec, this::settings), line -> Main.printProgress(spec, line));
    return Main.printReport(spec, report.lines(), report.findings());
  }

  private Settings settings() {
    return new Settings(
        Program.server(options.launcher),
        options.length(),
        options.every(),
        options.seed,
        options.directory);
  }
}
