package dev.trimaran.benchmarks.harness;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.report.Results;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that runs suites. */
public final class RunOptions {

  @Mixin private final ReportOptions report = new ReportOptions();

  @Option(
      names = "--against",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the programs to compare Trimaran with (default: the installed"
              + " competitors), or none. The name trimaran alone compares two identical servers, which shows"
              + " the random variation. In a longer list, a leading variant of Trimaran is the"
              + " subject of the comparison.")
  List<String> against = List.of();

  @Option(
      names = "--released",
      paramLabel = "PATH",
      description =
          "Path of the trimaran script of an earlier release, which is measured as well. Run its"
              + " train subcommand first, so that both programs have the same kind of AOT cache.")
  String released = "";

  @Option(
      names = "--trimaran",
      paramLabel = "PATH",
      description =
          "Path of the trimaran script to benchmark (default: the script that started this command).")
  String trimaran = "";

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of times each program is started and measured (default: 3; 1 for restart, for"
              + " projections and with --quick).")
  @Nullable Integer rounds;

  @Option(names = "--quick", description = "Run fewer and shorter measurements.")
  boolean isQuick;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description =
          "Save the results as JSON whenever a program finishes a round. 'trimaran bench"
              + " report' reads the file.")
  private @Nullable Path file;

  @Option(
      names = "--continue",
      description =
          "Keep the results of other suites that are already in the file of --save. A suite that"
              + " runs again replaces its earlier results.")
  private boolean continues;

  @Option(
      names = "--time-limit",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Skip the rounds that would end after this time, such as 30m. The first round of a suite"
              + " starts if any time remains (default: no limit).")
  private double limitSeconds = Double.POSITIVE_INFINITY;

  @Option(names = "--dry-run", description = "List the programs that would run, and exit.")
  private boolean isDryRun;

  /** Returns the names given with {@code --against}. */
  public List<String> against() {
    return against;
  }

  public boolean isQuick() {
    return isQuick;
  }

  /** Runs the suites, prints the report, and returns the exit code. */
  public int run(List<Suite> suites, CommandLine line) throws IOException, InterruptedException {
    Checks.argument(!continues || file != null, "--continue requires --save FILE");
    Consumer<String> progress =
        text -> {
          line.getErr().println(text);
          line.getErr().flush();
        };
    for (Suite suite : suites) {
      progress.accept(suite.name() + ", " + Row.count(suite.rounds(), "round"));
      suite
          .contenders()
          .forEach((name, each) -> progress.accept("  " + name + ": " + each.version()));
      suite.notes().forEach(note -> progress.accept("  " + note));
    }
    if (isDryRun) {
      return 0;
    }
    var runner = new Runner(progress, file, limitSeconds);
    if (continues) {
      runner.keepSavedSuites();
    }
    Results results = runner.run(suites);
    report.print(results, line.getOut());
    return results.hasFailures() ? 1 : 0;
  }
}
