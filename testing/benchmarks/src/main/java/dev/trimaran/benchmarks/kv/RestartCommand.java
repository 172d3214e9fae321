package dev.trimaran.benchmarks.kv;

import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench restart}. */
@Command(
    name = "restart",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the memory use and restart time of a key-value node.",
      "Loads keys into a cluster with single puts, and restarts a follower or the only node."
          + " Programs: trimaran, released, etcd."
    },
    footer = {"", "Example:", "  trimaran bench restart --keys 100000 --rounds 1"})
public final class RestartCommand extends KvSuiteCommand {

  private static final int CLIENTS = 1_000;
  private static final int CONNECTIONS = 100;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of keys to load (default: 1000000, or 50000 with --quick).")
  private @Nullable Long keys;

  private long keys() {
    return Objects.requireNonNullElse(keys, isQuick() ? 50_000L : 1_000_000L);
  }

  /** A round takes minutes. */
  @Override
  protected int defaultRounds() {
    return 1;
  }

  @Override
  protected List<Row> rows() {
    requireRange("--keys", List.of(keys()), 1, 10_000_000_000L);
    return List.of(
        Row.of(
                Row.count(keys(), "key"),
                Metric.RESIDENT_LOADED,
                Metric.RESIDENT_RESTARTED,
                Metric.RESTART_SECONDS,
                Metric.LOAD_PER_SECOND)
            .with(Map.of("keys", keys(), "valueBytes", valueBytes)));
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "%s, loaded by %,d clients with single puts of %d bytes. Memory is the resident memory of"
            + " one node, directly after the load. A restart lasts until the node serves a"
            + " linearizable read.",
        Row.count(nodes, "node"),
        CLIENTS,
        valueBytes);
  }

  @Override
  void measure(Program program, Turn turn) throws IOException, InterruptedException {
    Cluster cluster = Cluster.start(program, turn.newGroup(), nodes, false);
    int leader = cluster.leader();
    int node = (leader + 1) % nodes;
    Map<Metric, Number> values = new EnumMap<>(Metric.class);
    try (var generator = new LoadGenerator()) {
      values.put(Metric.RESIDENT_EMPTY, cluster.residentBytes(node));
      CpuMeter meter = turn.startMeter();
      var shape = new LoadShape(List.of(cluster.endpoint(leader)), CONNECTIONS, CLIENTS);
      values.put(Metric.LOAD_PER_SECOND, fill(generator, shape, new KeySpace(keys())).perSecond());
      values.put(Metric.RESIDENT_LOADED, cluster.residentBytes(node));
      CpuReading cpu = meter.read();
      values.put(Metric.SERVER_CPU, 1e6 * cpu.servers() / keys());
      values.put(Metric.FOREIGN, cpu.foreignPercent());
      values.put(Metric.DISK, cluster.diskBytes(node));
      values.put(Metric.RESTART_SECONDS, cluster.restart(node) / 1e9);
      values.put(Metric.RESIDENT_RESTARTED, cluster.residentBytes(node));
    } finally {
      turn.record(rows().getFirst(), Phase.WARM, values);
    }
  }
}
