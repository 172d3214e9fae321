package dev.trimaran.benchmarks.cache.cluster;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.throughput.ThroughputBenchmark;
import dev.trimaran.benchmarks.cache.throughput.ThroughputCell;
import dev.trimaran.benchmarks.cache.throughput.ThroughputPlan;
import dev.trimaran.benchmarks.cache.throughput.ThroughputReport;
import dev.trimaran.benchmarks.cache.throughput.ThroughputRow;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures the throughput of two clusters. As in {@link ThroughputBenchmark}, each workload runs on
 * one cluster and immediately afterwards on the other. The clusters are not restarted between
 * rounds, because Trimaran's three JVMs take a long time to warm up.
 */
public final class ClusterBenchmark {

  private static final double MICROS_PER_MILLI = 1e3;

  private final ThroughputPlan plan;
  private final Consumer<String> progress;

  /** Creates the benchmark. The plan may contain only the workloads SET and GET. */
  public ClusterBenchmark(ThroughputPlan plan, Consumer<String> progress) {
    if (!List.of(ThroughputRow.SET, ThroughputRow.GET).containsAll(plan.rows())) {
      throw new IllegalArgumentException("the cluster benchmark supports only SET and GET");
    }
    this.plan = plan;
    this.progress = progress;
  }

  private record ClusterUnderLoad(
      RunningCluster cluster, Map<InetSocketAddress, List<String>> keys) {
    ClusterLoad load(ThroughputCell.Shape shape) {
      return new ClusterLoad(keys, shape, cluster.needsWait());
    }
  }

  /**
   * Runs all rounds of the benchmark. The replication factor counts the primary as one of the
   * replicas.
   */
  public List<ThroughputCell> run(CacheProgram ours, CacheProgram baseline, int replicationFactor)
      throws IOException, InterruptedException {
    progress.accept("replication factor " + replicationFactor + ": starting and warming up");
    List<ThroughputCell> cells = new ArrayList<>();
    try (RunningCluster first = RunningCluster.start(ours, replicationFactor);
        RunningCluster second = RunningCluster.start(baseline, replicationFactor)) {
      List<ClusterUnderLoad> sides = List.of(warmUp(first), warmUp(second));
      for (int round = 1; round <= plan.rounds(); round++) {
        for (ThroughputCell.Shape shape : plan.shapes()) {
          for (ClusterUnderLoad side : round % 2 == 1 ? sides : sides.reversed()) {
            cells.add(measure(side, shape, round));
            progress.accept(ThroughputReport.line(cells.getLast()));
          }
        }
      }
    }
    return cells;
  }

  private ClusterUnderLoad warmUp(RunningCluster cluster) throws IOException {
    try {
      List<String> keys = IntStream.range(0, plan.keys()).mapToObj(i -> "key:" + i).toList();
      var side = new ClusterUnderLoad(cluster, cluster.groupByPrimary(keys));
      for (ThroughputCell.Shape shape : plan.shapes()) {
        prepareLoad(side, shape)
            .run(plan.connections(), plan.startSeconds() / plan.shapes().size());
      }
      return side;
    } catch (IOException e) {
      throw cluster.keepLogsAndWrap(e);
    }
  }

  private static ClusterLoad prepareLoad(ClusterUnderLoad side, ThroughputCell.Shape shape)
      throws IOException {
    if (shape.row() == ThroughputRow.GET) {
      side.load(new ThroughputCell.Shape(ThroughputRow.SET, shape.valueBytes(), 1)).sendAll();
    }
    return side.load(shape);
  }

  private ThroughputCell measure(ClusterUnderLoad side, ThroughputCell.Shape shape, int round)
      throws IOException {
    try {
      ClusterLoad load = prepareLoad(side, shape);
      load.run(plan.connections(), plan.warmUpSeconds());
      var meter = new CpuMeter(side.cluster().pids());
      meter.start();
      ClusterLoad.Result result = load.run(plan.connections(), plan.seconds());
      CpuReading cpu = meter.read();
      return new ThroughputCell(
          shape,
          side.cluster().name(),
          round,
          result.requests(),
          result.perSecond(),
          result.micros().getValueAtPercentile(50) / MICROS_PER_MILLI,
          result.micros().getValueAtPercentile(99) / MICROS_PER_MILLI,
          1e6 * cpu.servers() / result.requests(),
          side.cluster().residentBytes(),
          cpu.foreignPercent());
    } catch (IOException e) {
      throw side.cluster().keepLogsAndWrap(e);
    }
  }
}
