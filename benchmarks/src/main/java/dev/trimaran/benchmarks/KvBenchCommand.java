package dev.trimaran.benchmarks;

import dev.trimaran.benchmarks.cluster.KvProgram;
import dev.trimaran.benchmarks.kv.KvBenchmark;
import dev.trimaran.benchmarks.kv.KvCell;
import dev.trimaran.benchmarks.kv.KvPlan;
import dev.trimaran.benchmarks.kv.KvReport;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code trimaran bench kv}. */
@Command(
    name = "kv",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the key-value store with etcd.",
      "Measures puts and linearizable reads on each cluster in turn. Both systems sync to disk"
          + " before they acknowledge a write. Prints throughput, latency and the ratios between"
          + " the systems."
    },
    footer = {"", "Example:", "  trimaran bench kv --clients 100 --rounds 1"})
final class KvBenchCommand implements Callable<Integer> {

  @Spec CommandSpec spec = CommandSpec.create();

  @Mixin KvProgramOptions rivals = new KvProgramOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of times each measurement is repeated on both systems (default: 3).")
  int rounds;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.WholeSeconds.class,
      defaultValue = "5",
      description = "Duration of each measurement, in seconds (default: 5).")
  int seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.WholeSeconds.class,
      defaultValue = "10",
      description =
          "Duration of each warm-up, in seconds. One warm-up precedes the reads, and another"
              + " precedes the puts (default: 10).")
  int warmUp;

  @Option(
      names = "--clients",
      paramLabel = "N",
      split = ",",
      defaultValue = "1,100,1000",
      description =
          "Comma-separated list of concurrent client counts. The benchmark runs once for each count"
              + " (default: ${DEFAULT-VALUE}).")
  List<Integer> clients = List.of();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes in each cluster (default: 3).")
  int nodes;

  @Option(
      names = "--keys",
      paramLabel = "N",
      defaultValue = "10000",
      description = "Number of distinct keys (default: 10000).")
  long keys;

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      defaultValue = "256",
      description = "Size of each value, in bytes (default: 256).")
  int value;

  @Option(
      names = "--target",
      paramLabel = "NODES",
      defaultValue = "leader",
      description = "Nodes that receive the requests: leader or all (default: leader).")
  String target = "leader";

  @Option(
      names = "--tls",
      description = "Use mutual TLS between clients and nodes, and between the nodes.")
  boolean tls;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "Output format: table or json (default: table).")
  ResultFormat output = ResultFormat.table;

  @Override
  public Integer call() throws Exception {
    var targetNodes =
        switch (target) {
          case "leader" -> KvPlan.Target.LEADER;
          case "all" -> KvPlan.Target.ALL;
          default ->
              throw new IllegalArgumentException("--target must be leader or all, not " + target);
        };
    var plan = new KvPlan(rounds, seconds, warmUp, clients, nodes, keys, value, targetNodes, tls);
    List<KvProgram> found = rivals.rivals();
    PrintWriter err = spec.commandLine().getErr();
    PrintWriter out = spec.commandLine().getOut();
    for (KvProgram rival : found) {
      err.println(rival.name() + ": " + rival.version());
    }
    List<KvCell> cells =
        new KvBenchmark(
                plan,
                line -> {
                  err.println(line);
                  err.flush();
                })
            .run(found);
    switch (output) {
      case table -> {
        out.println(heading(plan, found));
        out.print(new KvReport(plan, cells).table());
      }
      case json -> out.println(json(plan, found, cells));
    }
    out.flush();
    return cells.stream().anyMatch(cell -> cell.errors() > 0) ? 1 : 0;
  }

  private static String heading(KvPlan plan, List<KvProgram> rivals) {
    var names = String.join(" against ", rivals.stream().map(KvProgram::version).toList());
    return String.join(
        System.lineSeparator(),
        names,
        plan.nodes()
            + " nodes on this machine ("
            + Runtime.getRuntime().availableProcessors()
            + " cores), every write synced to disk before it is acknowledged, "
            + plan.valueBytes()
            + "-byte values, "
            + plan.keys()
            + (plan.tls() ? " keys, mutual TLS," : " keys,"),
        "requests to "
            + (plan.target() == KvPlan.Target.LEADER ? "the leader" : "all endpoints")
            + ", "
            + plan.rounds()
            + " rounds of "
            + plan.seconds()
            + " s per measurement after "
            + plan.warmUpSeconds()
            + " s of warm-up; medians with (min .. max); foreign: CPU of other processes, % of a"
            + " core",
        "");
  }

  private static String json(KvPlan plan, List<KvProgram> rivals, List<KvCell> cells) {
    var report = new KvReport(plan, cells);
    Map<String, Object> ratios = new LinkedHashMap<>();
    for (String operation : List.of("put", "range")) {
      for (int count : plan.clients()) {
        ratios.put(operation + "/" + count, report.ratios(operation, count));
      }
    }
    Map<String, Object> root = new LinkedHashMap<>();
    root.put("plan", plan);
    root.put("rivals", rivals);
    root.put("cells", cells);
    root.put("ratios", ratios);
    return JsonMapper.builder().build().writerWithDefaultPrettyPrinter().writeValueAsString(root);
  }
}
