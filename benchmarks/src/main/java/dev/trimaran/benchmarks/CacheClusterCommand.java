package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cache.cluster.ClusterBenchmark;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.throughput.ThroughputCell;
import dev.trimaran.benchmarks.cache.throughput.ThroughputPlan;
import dev.trimaran.benchmarks.cache.throughput.ThroughputReport;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench cache-cluster}. */
@Command(
    name = "cache-cluster",
    mixinStandardHelpOptions = true,
    description = {
      "Compares a three-node cache cluster with Redis Cluster.",
      "With replication factor 1, Redis Cluster runs three primaries. With replication factor 2, it"
          + " also runs three replicas, and both systems wait for a replica before a write counts"
          + " as complete: Trimaran uses QUORUM writes, and Redis clients send WAIT 1 after each"
          + " pipeline."
    },
    footer = {"", "Example:", "  trimaran bench cache-cluster --copies 2 --quick"})
final class CacheClusterCommand implements Callable<Integer> {

  private static final int KEYS = 100_000;

  @Spec CommandSpec spec = CommandSpec.create();

  @Mixin CacheBenchOptions options = new CacheBenchOptions();

  @Option(
      names = "--copies",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,2",
      description =
          "Replication factors to measure: 1, 2 or 1,2. The factor includes the primary (default:"
              + " ${DEFAULT-VALUE}).")
  List<Integer> copies = List.of();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Number of times each measurement is repeated on both clusters (default: 3, or 1 with"
              + " --quick).")
  @Nullable Integer rounds;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Duration of each measurement, in seconds (default: 2, or 1 with --quick).")
  @Nullable Double seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      defaultValue = "30",
      description =
          "Duration of the warm-up load on a new cluster, in seconds (default: 30). With --quick,"
              + " one fifth of this time is used.")
  double warmUp;

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      defaultValue = "SET,GET",
      description =
          "Comma-separated list of the commands to measure, from SET and GET (default:"
              + " ${DEFAULT-VALUE}).")
  List<ThroughputRow> rows = List.of();

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,16",
      description =
          "Comma-separated list of the pipeline depths to measure. The depth is the number of"
              + " requests that a client sends before it waits for replies (default:"
              + " ${DEFAULT-VALUE}).")
  List<Integer> pipelines = List.of();

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      split = ",",
      defaultValue = "64",
      description = "Comma-separated list of the value sizes to measure, in bytes (default: 64).")
  List<Integer> sizes = List.of();

  @Option(
      names = "--clients",
      paramLabel = "N",
      defaultValue = "48",
      description = "Total number of client connections, divided among the nodes (default: 48).")
  int clients;

  @Override
  public Integer call() throws Exception {
    if (!List.of("trimaran", "released", "redis").containsAll(options.rivals)
        || !List.of(0, 2).contains(options.rivals.size())) {
      throw new IllegalArgumentException(
          "--rivals must name two servers, each of which is trimaran, released or redis");
    }
    if (!List.of(1, 2).containsAll(copies)) {
      throw new IllegalArgumentException("--copies must be 1, 2 or 1,2");
    }
    List<CacheProgram> programs = options.programs("trimaran", "redis");
    var benchmark = new ClusterBenchmark(plan(), CacheOutput.progress(spec));
    Map<Integer, List<ThroughputCell>> cells = new TreeMap<>();
    for (int count : copies) {
      cells.put(count, benchmark.run(programs.get(0), programs.get(1), count));
    }
    PrintWriter out = spec.commandLine().getOut();
    switch (options.output) {
      case table -> {
        out.println(programs.get(0).version() + " against " + programs.get(1).version());
        out.println(
            "medians with (min .. max); CPU and memory are totals of all nodes; latency is per"
                + " pipeline");
        cells.forEach((count, results) -> {
          out.println(
              count == 1
                  ? "\nreplication factor 1"
                  : "replication factor 2: QUORUM compared with WAIT 1");
          out.print(new ThroughputReport(results).table());
        });
      }
      case json ->
          out.println(
              CacheOutput.json(Map.of("plan", plan(), "servers", programs, "copies", cells)));
    }
    out.flush();
    return 0;
  }

  private ThroughputPlan plan() {
    boolean quick = options.quick;
    return new ThroughputPlan(
        Objects.requireNonNullElse(rounds, quick ? 1 : 3),
        Objects.requireNonNullElse(seconds, quick ? 1.0 : 2.0),
        quick ? warmUp / 5 : warmUp,
        quick ? 0.2 : 0.5,
        rows,
        pipelines,
        sizes,
        clients,
        KEYS);
  }
}
