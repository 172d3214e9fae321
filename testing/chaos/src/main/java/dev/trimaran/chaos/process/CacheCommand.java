package dev.trimaran.chaos.process;

import dev.trimaran.chaos.process.cache.CachePlan;
import dev.trimaran.chaos.process.cache.CacheReport;
import dev.trimaran.chaos.process.cache.CacheRun;
import dev.trimaran.chaos.process.cache.Fault;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code trimaran chaos cache}. */
@Command(
    name = "cache",
    mixinStandardHelpOptions = true,
    description = {
      "Injects faults into a cache cluster while it grows and shrinks.",
      "Kills, pauses and partitions nodes while the cluster grows from three nodes to five,"
          + " changes its replication factor twice, and shrinks back to three. Then"
          + " checks that no acknowledged write was lost."
    },
    footer = {"", "Example:", "  trimaran chaos cache --faults kill,cut --seconds 120"})
final class CacheCommand implements Callable<Integer> {

  @Mixin private final RunOptions.Timed options = new RunOptions.Timed();

  @Option(
      names = {"--shards", "--vnodes"},
      paramLabel = "N",
      defaultValue = "256",
      description =
          "Number of shards: 1 for an unsharded cluster, or 256 for a sharded"
              + " cluster (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      defaultValue = "kill,hang,cut",
      description =
          "Comma-separated list of the faults to inject at each cluster size: kill, hang (pause the"
              + " process) or cut (network partition). The default is ${DEFAULT-VALUE}.")
  private List<Fault> faults = List.of();

  @Option(names = "--keep", description = "Keep the logs and data even if the run passes.")
  private boolean keep;

  @Parameters(
      arity = "0..*",
      paramLabel = "FLAG",
      description = "Extra server flags for every node. Put them after --.")
  private List<String> flags = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    CachePlan plan = Main.validPlan(spec, this::plan);
    CacheReport report = CacheRun.run(plan, fault -> Main.printProgress(spec, fault.line()));
    return Main.printReport(spec, report.lines(), report.findings());
  }

  private CachePlan plan() {
    return new CachePlan(
        Program.server(options.launcher).with(flags),
        shards,
        faults,
        options.length(),
        options.every(),
        options.seed,
        keep,
        options.directory);
  }
}
