package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.memory.MemoryBenchmark;
import dev.trimaran.benchmarks.cache.memory.MemoryCell;
import dev.trimaran.benchmarks.cache.memory.MemoryPlan;
import dev.trimaran.benchmarks.cache.memory.MemoryReport;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench cache memory}. */
@Command(
    name = "memory",
    mixinStandardHelpOptions = true,
    description = "Measures the process memory used per cache entry.",
    footer = {"", "Example:", "  trimaran bench cache memory --entries 1000000"})
final class CacheMemoryCommand implements Callable<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Mixin CacheBenchOptions options = new CacheBenchOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of times each measurement is repeated on every server (default: 3, or 1 with"
              + " --quick).")
  @Nullable Integer rounds;

  @Option(
      names = "--entries",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of entry counts. The benchmark runs once for each count (default:"
              + " 1000000,10000000; with --quick: 1000000).")
  List<Long> entries = List.of();

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      defaultValue = "32",
      description = "Size of each value, in bytes (default: 32).")
  int value;

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      converter = Durations.WholeSeconds.class,
      defaultValue = "15",
      description =
          "Time to wait between loading the entries and measuring the memory, in seconds (default:"
              + " 15).")
  int rest;

  @Override
  public Integer call() throws Exception {
    var plan =
        new MemoryPlan(
            rounds == null ? (options.quick ? 1 : 3) : rounds,
            entries.isEmpty() ? defaultEntryCounts() : entries,
            List.of(false, true),
            value,
            rest);
    List<CacheProgram> programs = options.programs("trimaran", "redis", "memcached");
    CacheOutput.programs(spec, programs);
    List<MemoryCell> all = new MemoryBenchmark(plan, CacheOutput.progress(spec)).run(programs);
    PrintWriter out = spec.commandLine().getOut();
    switch (options.output) {
      case table -> {
        out.println(CacheOutput.comparisonHeading(programs));
        out.printf(
            Locale.ROOT,
            "10-byte keys, %d-byte values; %d rounds, each on a fresh server running alone;"
                + " B/entry: memory added per entry, after %d s of idle time%n%n",
            plan.valueBytes(),
            plan.rounds(),
            plan.restSeconds());
        out.print(new MemoryReport(all).table());
      }
      case json ->
          out.println(
              CacheOutput.json(Map.of("plan", plan, "servers", programs, "footprints", all)));
    }
    out.flush();
    return 0;
  }

  private List<Long> defaultEntryCounts() {
    return options.quick ? List.of(1_000_000L) : List.of(1_000_000L, 10_000_000L);
  }
}
