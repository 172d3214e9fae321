package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.expiry.ExpiryCommand;
import dev.trimaran.benchmarks.cache.memory.MemoryCommand;
import dev.trimaran.benchmarks.cache.throughput.ThroughputCommand;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench cache}, which runs all cache benchmarks in sequence. */
@Command(
    name = "cache",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the cache with Valkey or Redis, and with memcached.",
      "Without a subcommand, runs all cache benchmarks with their default settings."
    },
    footer = {"", "Example:", "  trimaran bench cache --quick"},
    subcommands = {ThroughputCommand.class, MemoryCommand.class, ExpiryCommand.class})
final class CacheBenchCommand implements Callable<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Option(names = "--quick", description = "Run fewer and shorter measurements.")
  boolean quick;

  @Override
  public Integer call() {
    String[] options = quick ? new String[] {"--quick"} : new String[0];
    int worst = 0;
    for (CommandLine subcommand : List.copyOf(spec.commandLine().getSubcommands().values())) {
      worst = Math.max(worst, subcommand.execute(options));
    }
    return worst;
  }
}
