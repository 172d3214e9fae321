package dev.trimaran.benchmarks.latency;

import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Work;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the phases of one system on one program.
 *
 * @param phases the selected phases
 * @param scale the factor for the size of the data
 * @param warmUp how long the load runs before the first phase
 * @param steady the length of a phase whose work has no end
 */
public record LatencyRun(
    Turn turn,
    LoadGenerator generator,
    List<LatencyPhase> phases,
    double scale,
    Duration warmUp,
    Duration steady) {

  /** The timeout for loading the data, and for the work of a phase. */
  public static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** If the generator collects garbage for longer than this during a phase, the report says so. */
  private static final long MAX_COLLECTION_MS = 5;

  /** A load that runs for as long as some work takes. */
  @FunctionalInterface
  public interface Load {
    LoadResult during(Work work) throws IOException, InterruptedException;
  }

  public boolean includes(LatencyPhase phase) {
    return phases.contains(phase);
  }

  public int scaled(int size) {
    return (int) Math.max(1, size * scale);
  }

  /** The work of a phase that only lets the load run. */
  public void waitSteadily() throws InterruptedException {
    Thread.sleep(steady);
  }

  /** Runs the load without measuring it, so that the JIT compilers have seen its requests. */
  public void warmUp(Load load) throws IOException, InterruptedException {
    load.during(() -> Thread.sleep(warmUp));
  }

  /** Makes gRPC calls whose latency is not measured, and throws unless all of them succeed. */
  public void call(String action, Workload workload, LoadShape shape, long calls)
      throws IOException, InterruptedException {
    requireSuccess(action, generator.runCalls(workload, shape, calls, TIMEOUT));
  }

  /** Throws unless all requests that prepare a phase have succeeded. */
  public static void requireSuccess(String action, LoadResult result) throws IOException {
    if (result.errors() > 0) {
      throw new IOException(action + " failed; first error: " + result.firstError());
    }
  }

  /**
   * Runs the work under the load. The load starts earlier and ends later than the work, because a
   * server can also pause when it cleans up.
   */
  public Map<Metric, Number> measure(LatencyPhase phase, Load load, Work work)
      throws IOException, InterruptedException {
    Map<Metric, Number> values = new EnumMap<>(Metric.class);
    Duration margin = steady.dividedBy(10);
    System.gc(); // The generator allocates so little that it then rarely needs another collection.
    long collectedMs = collectionMs();
    LoadResult result =
        load.during(() -> {
          Thread.sleep(margin);
          long from = System.nanoTime();
          work.run();
          values.put(Metric.WORK_SECONDS, (System.nanoTime() - from) / 1e9);
          Thread.sleep(margin);
        });
    long pausedMs = collectionMs() - collectedMs;
    if (pausedMs > MAX_COLLECTION_MS) {
      note(phase, "the load generator collected garbage for " + pausedMs + " ms in total");
    }
    if (result.errors() > 0) {
      note(phase, "the first error was " + result.firstError());
    }
    values.put(Metric.P50, result.millis(50));
    values.put(Metric.P99, result.millis(99));
    values.put(Metric.P999, result.millis(99.9));
    values.put(Metric.MAX, result.millis(100));
    values.put(Metric.ERRORS, result.errors());
    return values;
  }

  private static long collectionMs() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
        .sum();
  }

  public void record(LatencyPhase phase, Map<Metric, Number> values) {
    turn.record(phase.row(), Phase.WARM, values);
  }

  /** Records a phase with the snapshots that all nodes took, and notes any automatic ones. */
  public void record(
      LatencyPhase phase, Map<Metric, Number> values, long snapshots, int requested) {
    values.put(Metric.SNAPSHOTS, snapshots);
    record(phase, values);
    if (snapshots > requested) {
      note(phase, "the nodes also took " + Row.count(snapshots - requested, "automatic snapshot"));
    }
  }

  private void note(LatencyPhase phase, String text) {
    turn.note("(" + phase.row().name() + "): " + text);
  }
}
