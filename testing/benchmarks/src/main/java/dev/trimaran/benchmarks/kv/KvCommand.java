package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.JsonOutput;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.load.Ranges;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench kv}. */
@Command(
    name = "kv",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the key-value store with etcd.",
      "Measures puts and linearizable reads. Both systems sync to disk before they acknowledge a"
          + " write. Programs: trimaran, released, etcd."
    },
    footer = {"", "Example:", "  trimaran bench kv --clients 100 --rounds 1"})
public final class KvCommand extends KvSuiteCommand {

  private static final int FILL_CLIENTS = 100;

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Length of the first phase, which is a third of --first (default: 10).")
  private @Nullable Double warmUp;

  @Option(
      names = "--clients",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of concurrent client counts (default: 1,100,1000).")
  private List<Integer> clients = List.of(1, 100, 1000);

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of distinct keys (default: 10000).")
  private long keys = 10_000;

  @Option(
      names = "--target",
      paramLabel = "NODES",
      description = "Nodes that receive the requests: leader or all (default: leader).")
  private String target = "leader";

  @Option(
      names = "--tls",
      description = "Use mutual TLS between clients and nodes, and between the nodes.")
  private boolean usesTls;

  private record Requests(boolean isPut, int clients) {
    String operation() {
      return isPut ? "put" : "range";
    }

    Row row() {
      String count = Row.count(clients, "client");
      Row row =
          isPut
              ? Row.of("put, " + count, Metric.PER_SECOND, Metric.P99)
              : Row.of("linearizable read, " + count, Metric.PER_SECOND);
      return row.with(Map.of("operation", operation(), "clients", clients));
    }
  }

  /** Returns all reads, followed by all puts. */
  private List<Requests> requests() {
    return Stream.of(false, true)
        .flatMap(isPut -> clients.stream().map(count -> new Requests(isPut, count)))
        .toList();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--clients", clients, 1, 10_000);
    requireRange("--keys", List.of(keys), 1, 10_000_000_000L);
    Checks.argument(
        List.of("leader", "all").contains(target), "--target must be leader or all, not " + target);
    return requests().stream().map(Requests::row).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), warmUp == null ? null : 3 * warmUp, 0.5);
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "%s, %s of %d bytes, requests to %s%s. Every write is synced to disk before it is acknowledged.",
        Row.count(nodes, "node"),
        Row.count(keys, "value"),
        valueBytes,
        target.equals("all") ? "all nodes" : "the leader",
        usesTls ? ", mutual TLS" : "");
  }

  @Override
  protected Object json(JsonOutput output) {
    Map<String, double[]> ratios = new LinkedHashMap<>();
    requests()
        .forEach(
            each -> ratios.put(each.operation() + "/" + each.clients(), output.ratios(each.row())));
    output
        .plan("seconds", schedule().window())
        .plan("warmUpSeconds", Phase.COLD.end(schedule().first()))
        .plan("clients", clients)
        .plan("nodes", nodes)
        .plan("keys", keys)
        .plan("valueBytes", valueBytes)
        .plan("target", target.toUpperCase(Locale.ROOT));
    return super.json(output.put("rivals", output.programs()).put("ratios", ratios));
  }

  @Override
  void measure(Program program, Turn turn) throws IOException, InterruptedException {
    Cluster cluster = Cluster.start(program, turn.newGroup(), nodes, usesTls);
    turn.markReady();
    var space = new KeySpace(keys);
    // etcd 3.4 reads more slowly after a burst of puts, so it runs all of its reads first. Trimaran
    // starts each phase with the fewest clients, so that those rows see the youngest JVM.
    List<Requests> order =
        isEtcd(program)
            ? requests()
            : requests().stream().sorted(Comparator.comparing(Requests::clients)).toList();
    try (var generator = new LoadGenerator()) {
      fill(generator, shape(cluster, FILL_CLIENTS), space);
      turn.measure(
          order,
          Requests::row,
          (each, ramp, window, probe) -> {
            Workload workload =
                each.isPut() ? Puts.random(space, valueBytes) : new Ranges(space, valueBytes);
            return Reading.of(
                generator.run(workload, shape(cluster, each.clients()), ramp, window, probe), 1);
          });
    }
  }

  /** Uses one connection per ten clients, with a minimum of 1 and a maximum of 100. */
  private LoadShape shape(Cluster cluster, int count) throws InterruptedException {
    List<String> endpoints =
        target.equals("all") ? cluster.endpoints() : List.of(cluster.endpoint(cluster.leader()));
    return new LoadShape(endpoints, Math.clamp(count / 10, 1, 100), count, cluster.clientTls());
  }
}
