package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.harness.ReportOptions;
import dev.trimaran.benchmarks.report.Results;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code trimaran bench report}. */
@Command(
    name = "report",
    mixinStandardHelpOptions = true,
    description = "Prints saved results, and draws their chart.",
    footer = {
      "",
      "Example:",
      "  trimaran bench report results.json -o markdown --chart ratios.svg"
    })
final class ReportCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ReportOptions report = new ReportOptions();

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Files that were written by --save.")
  private List<Path> files = List.of();

  @Override
  public Integer call() throws IOException {
    Results results = Results.read(files);
    report.print(results, spec.commandLine().getOut());
    return 0;
  }
}
