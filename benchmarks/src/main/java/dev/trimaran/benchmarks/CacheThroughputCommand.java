package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.Protocol;
import dev.trimaran.benchmarks.cache.throughput.RedisBenchmark;
import dev.trimaran.benchmarks.cache.throughput.ThroughputBenchmark;
import dev.trimaran.benchmarks.cache.throughput.ThroughputCell;
import dev.trimaran.benchmarks.cache.throughput.ThroughputPlan;
import dev.trimaran.benchmarks.cache.throughput.ThroughputReport;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench cache throughput}. */
@Command(
    name = "throughput",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the request throughput of the cache and Redis.",
      "Runs redis-benchmark against each server in turn. Prints throughput, latency, CPU and memory"
          + " use, and the ratios between the servers."
    },
    footer = {"", "Example:", "  trimaran bench cache throughput --rows SET,GET --pipeline 16"})
final class CacheThroughputCommand implements Callable<Integer> {

  private static final double QUICK_START_SECONDS = 3;
  private static final double START_SECONDS = 15;

  @Spec CommandSpec spec = CommandSpec.create();

  @Mixin CacheBenchOptions options = new CacheBenchOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of times each measurement is repeated on both servers (default: 3).")
  int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "2",
      description = "Minimum duration of each measurement, in seconds (default: 2).")
  double seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Duration of the warm-up before each measurement, in seconds (default: 1, or 0.5 with"
              + " --quick).")
  @Nullable Double warmUp;

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      description =
          "Comma-separated list of the workloads to measure: SET, GET, INCR, LPUSH, HSET, ZADD,"
              + " MSET or SCRIPT (default: all; with --quick: SET,GET).")
  List<ThroughputRow> rows = List.of();

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of the pipeline depths to measure. The depth is the number of"
              + " requests that a client sends before it waits for replies (default: 1,16,64; with"
              + " --quick: 1,16).")
  List<Integer> pipelines = List.of();

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      split = ",",
      description =
          "Comma-separated list of the value sizes to measure, in bytes (default: 64,1024; with"
              + " --quick: 64).")
  List<Integer> sizes = List.of();

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "50",
      description = "Number of concurrent connections (default: 50).")
  int clients;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "100000",
      description = "Number of distinct keys, hash fields or sorted set members (default: 100000).")
  int keys;

  @Override
  public Integer call() throws Exception {
    ThroughputPlan plan = plan();
    List<CacheProgram> programs = options.programs("trimaran", "redis");
    if (programs.size() != 2
        || programs.stream().anyMatch(program -> program.protocol() != Protocol.RESP)) {
      throw new IllegalArgumentException(
          "throughput compares two servers that use the Redis protocol; select them with --rivals,"
              + " such as trimaran,redis");
    }
    var load = new RedisBenchmark(options.redisBenchmark);
    PrintWriter out = spec.commandLine().getOut();
    CacheOutput.programs(spec, programs);
    List<ThroughputCell> cells =
        new ThroughputBenchmark(plan, load, CacheOutput.progress(spec))
            .run(programs.get(0), programs.get(1));
    switch (options.output) {
      case table -> {
        out.println(heading(plan, programs, load));
        out.print(new ThroughputReport(cells).table());
      }
      case json ->
          out.println(CacheOutput.json(Map.of("plan", plan, "servers", programs, "cells", cells)));
    }
    out.flush();
    return 0;
  }

  private ThroughputPlan plan() {
    boolean quick = options.quick;
    double defaultWarmUp = quick ? 0.5 : 1;
    return new ThroughputPlan(
        rounds,
        seconds,
        quick ? QUICK_START_SECONDS : START_SECONDS,
        warmUp == null ? defaultWarmUp : warmUp,
        orDefault(rows, quick ? List.of(ThroughputRow.SET, ThroughputRow.GET) : allRows()),
        orDefault(pipelines, quick ? List.of(1, 16) : List.of(1, 16, 64)),
        orDefault(sizes, quick ? List.of(64) : List.of(64, 1024)),
        clients,
        keys);
  }

  /**
   * Returns all workloads. SCRIPT is omitted if an earlier release is measured, because that
   * release may not support scripts.
   */
  private List<ThroughputRow> allRows() {
    return Stream.of(ThroughputRow.values())
        .filter(row -> row != ThroughputRow.SCRIPT || !options.rivals.contains("released"))
        .toList();
  }

  private static <T> List<T> orDefault(List<T> requested, List<T> defaults) {
    return requested.isEmpty() ? defaults : requested;
  }

  private static String heading(
      ThroughputPlan plan, List<CacheProgram> programs, RedisBenchmark load) {
    return String.join(
        System.lineSeparator(),
        CacheOutput.comparisonHeading(programs),
        String.format(
            Locale.ROOT,
            "load generated by %s, %d connections, %d keys; one server on loopback (%d cores)",
            load.version(),
            plan.connections(),
            plan.keys(),
            Runtime.getRuntime().availableProcessors()),
        String.format(
            Locale.ROOT,
            "%d rounds on fresh servers; %.1f s of initial warm-up, then %.1f s of warm-up before"
                + " each measurement of at least %.1f s",
            plan.rounds(),
            plan.startSeconds(),
            plan.warmUpSeconds(),
            plan.seconds()),
        "medians with (min .. max); cpu: server CPU seconds per million requests; foreign: CPU of"
            + " other processes, % of a core",
        "");
  }
}
