package dev.trimaran.chaos.process;

import dev.trimaran.chaos.process.cache.CachePlan;
import dev.trimaran.chaos.process.cache.CacheReport;
import dev.trimaran.chaos.process.cache.CacheRun;
import dev.trimaran.chaos.process.cache.Fault;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code trimaran chaos cache}. */
@Command(
    name = "cache",
    mixinStandardHelpOptions = true,
    description =
        "Kills, freezes and cuts off nodes of the cache while it grows from three to five and back.")
final class CacheCommand implements Callable<Integer> {

  @Mixin private final RunOptions options = new RunOptions();

  @Option(
      names = "--vnodes",
      paramLabel = "N",
      defaultValue = "256",
      description = "1 for a whole cluster, 256 for a spread one (default: ${DEFAULT-VALUE}).")
  private int vnodes;

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      defaultValue = "kill,hang,cut",
      description = "In this order, in each stage (default: ${DEFAULT-VALUE}).")
  private List<Fault> faults = List.of();

  @Option(names = "--keep", description = "Leave logs and data even when nothing is wrong.")
  private boolean keep;

  @Parameters(
      arity = "0..*",
      paramLabel = "FLAG",
      description = "After --: further flags for every node.")
  private List<String> flags = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    CacheReport report =
        CacheRun.run(plan(), hit -> print(spec.commandLine().getErr(), List.of(hit.line())));
    print(spec.commandLine().getOut(), report.lines());
    return report.ok() ? 0 : 1;
  }

  private CachePlan plan() {
    try {
      return new CachePlan(
          Program.server(options.launcher).with(flags),
          vnodes,
          faults,
          options.length(),
          options.every(),
          options.seed,
          keep,
          options.directory);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private static void print(PrintWriter to, List<String> lines) {
    lines.forEach(to::println);
    to.flush();
  }
}
