package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.Compaction;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.load.Ranges;
import dev.trimaran.benchmarks.load.Workload;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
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
  private static final int GROWTH_FILL_CLIENTS = 1_000;
  private static final int MAX_UNCOMPACTED_PUTS = 10_000;
  private static final Duration COMPACTION_TIMEOUT = Duration.ofMinutes(2);
  private static final Row MEMORY = Row.of("one warm node", Metric.RESIDENT);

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

  @Option(
      names = "--growth",
      description =
          "Finally load ten times as many keys, and repeat the last workload of puts."
              + " The earlier release omits this step.")
  private boolean measuresGrowth;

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

  /** In a cluster, a put and a linearizable read each need a round trip to a follower. */
  private Row row(Requests requests) {
    return requests.clients() == 1
        ? requests.row().withFloor(requests.isPut() ? 1 : 0, nodes == 1 ? 1 : 2)
        : requests.row();
  }

  /**
   * Returns all reads, followed by all puts, because etcd 3.4 reads more slowly after a burst of
   * puts.
   */
  private List<Requests> requests() {
    return Stream.of(false, true)
        .flatMap(isPut -> clients.stream().map(count -> new Requests(isPut, count)))
        .toList();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--clients", clients, 1, 10_000);
    requireRange("--keys", List.of(keys), 1, 10_000_000_000L / (measuresGrowth ? Row.GROWTH : 1));
    Checks.argument(
        List.of("leader", "all").contains(target), "--target must be leader or all, not " + target);
    List<Row> rows = new ArrayList<>(requests().stream().map(this::row).toList());
    if (measuresGrowth) {
      rows.add(rows.getLast().grown());
    }
    rows.add(MEMORY);
    return rows;
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), warmUp == null ? null : 3 * warmUp, 0.3);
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
  void measure(Program program, Turn turn) throws IOException, InterruptedException {
    Cluster cluster = Cluster.start(program, turn.newGroup(), nodes, usesTls);
    turn.markReady();
    var space = new KeySpace(keys);
    // A heavy load would warm the JVM up sooner than the light load that a new server usually gets.
    int fewest = Collections.min(clients);
    List<Requests> cold = requests().stream().filter(each -> each.clients() == fewest).toList();
    try (var generator = new LoadGenerator()) {
      fill(generator, shape(cluster, FILL_CLIENTS), space);
      turn.measure(cold, requests(), this::row, load(generator, cluster, space));
      long resident = 0;
      for (int node = 0; node < nodes; node++) {
        resident += cluster.residentBytes(node);
      }
      turn.record(MEMORY, Phase.WARM, Map.of(Metric.RESIDENT, resident / nodes));
      if (measuresGrowth && !turn.isReleased()) {
        var grown = new KeySpace(Row.GROWTH * keys);
        fill(generator, shape(cluster, GROWTH_FILL_CLIENTS), grown);
        turn.measureWarm(
            List.of(requests().getLast()),
            each -> each.row().grown(),
            load(generator, cluster, grown));
      }
    }
  }

  /**
   * Returns a load that compacts the history between measurements. Otherwise, a program that is
   * faster or warms up for longer would hold many more revisions.
   */
  private Turn.Load<Requests> load(LoadGenerator generator, Cluster cluster, KeySpace space) {
    long[] puts = {0};
    return (each, ramp, window, probe) -> {
      Workload workload =
          each.isPut() ? Puts.random(space, valueBytes) : new Ranges(space, valueBytes);
      LoadResult result =
          generator.run(workload, shape(cluster, each.clients()), ramp, window, probe);
      puts[0] += each.isPut() ? result.good() : 0;
      if (puts[0] > MAX_UNCOMPACTED_PUTS) {
        puts[0] = 0;
        LoadResult compacted =
            generator.runCalls(
                new Compaction(cluster.revision()), shape(cluster, 1), 1, COMPACTION_TIMEOUT);
        if (compacted.errors() > 0) {
          throw new IOException("compacting the history failed: " + compacted.firstError());
        }
      }
      return Reading.of(result, 1);
    };
  }

  /** Uses one connection per ten clients, with a minimum of 1 and a maximum of 100. */
  private LoadShape shape(Cluster cluster, int count) throws InterruptedException {
    List<String> endpoints =
        target.equals("all") ? cluster.endpoints() : List.of(cluster.endpoint(cluster.leader()));
    return new LoadShape(endpoints, Math.clamp(count / 10, 1, 100), count, cluster.clientTls());
  }
}
