package dev.trimaran.benchmarks.kv;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench kv-operations}. */
@Command(
    name = "kv-operations",
    mixinStandardHelpOptions = true,
    description = {
      "Compares large values, ranges, transactions, watches and lease renewals with etcd.",
      "Measures only the warm state unless --first is given. Programs: trimaran, released, etcd."
    },
    footer = {"", "Example:", "  trimaran bench kv-operations --rows watch,lease --rounds 1"})
public final class KvOperationsCommand extends KvSuiteCommand {

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of keys, at least 10000 (default: 100000).")
  private int keys = 100_000;

  @Option(
      names = "--rows",
      paramLabel = "TEXT",
      split = ",",
      description = "Run only the rows whose names contain one of these texts (default: all rows).")
  private List<String> texts = List.of("");

  public KvOperationsCommand() {
    nodes = 1;
  }

  private List<Operation> operations() {
    return Stream.of(Operation.values())
        .filter(each -> texts.stream().anyMatch(each.row().name()::contains))
        .toList();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--keys", List.of(keys), 10_000, 10_000_000);
    requireRange("--value", List.of(valueBytes), 0, 10_000);
    List<Row> rows = operations().stream().map(Operation::row).toList();
    for (String text : texts) {
      Checks.argument(
          rows.stream().anyMatch(row -> row.name().contains(text)),
          "--rows: no row's name contains " + text);
    }
    return rows;
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), 0.0, null);
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "%s, %s of %d bytes, requests to the leader. Reads are linearizable, and every write is synced"
            + " to disk before it is acknowledged. Large puts are measured for at most 1 s.",
        Row.count(nodes, "node"),
        Row.count(keys, "value"),
        valueBytes);
  }

  @Override
  void measure(Program program, Turn turn) throws IOException, InterruptedException {
    Cluster cluster = Cluster.start(program, turn.newGroup(), nodes, false);
    turn.markReady();
    try (var load = new OperationLoad(cluster.endpoint(cluster.leader()), keys, valueBytes)) {
      load.fill();
      turn.measure(operations(), Operation::row, load);
    }
  }
}
