package dev.trimaran.benchmarks.cache.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.CacheSuiteCommand;
import dev.trimaran.benchmarks.cache.throughput.Shape;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench cache-cluster}. */
@Command(
    name = "cache-cluster",
    mixinStandardHelpOptions = true,
    description = {
      "Compares a cache cluster with a Valkey or Redis cluster.",
      "With replication factor 1, the competitor runs only primaries. With replication factor 2, it"
          + " also runs a replica of each, and both systems wait for a replica before a write counts"
          + " as complete. Programs: trimaran, released, valkey, redis."
    },
    footer = {"", "Example:", "  trimaran bench cache-cluster --copies 2 --quick"})
public final class ClusterCommand extends CacheSuiteCommand {

  private static final int KEYS = 100_000;
  private static final List<ThroughputRow> SUPPORTED =
      List.of(ThroughputRow.SET, ThroughputRow.GET);

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Same as --first.")
  private @Nullable Double warmUp;

  @Option(
      names = "--copies",
      paramLabel = "N",
      split = ",",
      description =
          "Replication factors to measure: 1, 2 or 1,2. The factor includes the primary (default: 1,2).")
  private List<Integer> factors = List.of(1, 2);

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      description = "Comma-separated list of the commands to measure (default: SET,GET).")
  private List<ThroughputRow> workloads = SUPPORTED;

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of the pipeline depths to measure. The depth is the number of"
              + " requests that a client sends before it waits for replies (default: 1,16,128).")
  private List<Integer> pipelines = List.of(1, 16, 128);

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      split = ",",
      description = "Comma-separated list of the value sizes to measure, in bytes (default: 64).")
  private List<Integer> sizes = List.of(64);

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Total number of client connections, divided among the nodes (default: 48).")
  private int clients = 48;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of Trimaran nodes, and of the competitor's primaries (default: 3).")
  private int nodes = 3;

  private static Row row(Shape shape, int factor) {
    return shape.reportRow(", RF " + factor).with(Map.of("copies", factor));
  }

  @Override
  protected CacheProgram configure(CacheProgram program) {
    return program.withDefaultPersistence();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--nodes", List.of(nodes), 3, 99);
    requireRange("--copies", factors, 1, 2);
    requireRange("--pipeline", pipelines, 1, 1_000);
    requireRange("--value", sizes, MIN_VALUE_BYTES, MAX_VALUE_BYTES);
    requireRange("--clients", List.of(clients), 1, 10_000);
    Checks.argument(
        SUPPORTED.containsAll(workloads), "the cluster benchmark supports only SET and GET");
    return factors.stream()
        .flatMap(factor ->
            Shape.all(workloads, sizes, pipelines).stream().map(shape -> row(shape, factor)))
        .toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), warmUp, null);
  }

  @Override
  protected String method() {
    return nodes
        + " primaries with their default persistence, "
        + Row.count(clients, "cluster-aware connection")
        + ". At replication factor (RF) 2, Trimaran uses QUORUM writes, and the competitor's clients"
        + " send WAIT 1 after each pipeline of writes. Latency is per pipeline.";
  }

  @Override
  protected void measure(CacheProgram program, Turn turn) throws IOException, InterruptedException {
    for (int factor : factors) {
      RunningCluster cluster = RunningCluster.start(program, turn.newGroup(), nodes, factor);
      turn.markReady();
      var keys =
          cluster.groupByPrimary(IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toList());
      int[] filledBytes = {0};
      turn.measure(
          Shape.all(workloads, sizes, pipelines),
          shape -> row(shape, factor),
          (shape, ramp, window, probe) -> {
            if (filledBytes[0] != shape.valueBytes()) {
              filledBytes[0] = shape.valueBytes();
              new ClusterLoad(keys, new Shape(ThroughputRow.SET, shape.valueBytes(), 1), false)
                  .sendAll();
            }
            var load = new ClusterLoad(keys, shape, cluster.needsWait());
            load.run(clients, ramp);
            probe.opened();
            LoadResult result = load.run(clients, window);
            probe.closed();
            return Reading.of(result, shape.pipeline());
          });
    }
  }
}
