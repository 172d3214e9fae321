package dev.trimaran.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the parts of the manual that show the published run. */
record PageTables(Results results) {
  private static final Pattern BLOCK =
      Pattern.compile("(?s)(<!-- results: (\\S+) -->\n).*?(<!-- end -->)");
  private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");
  private static final Map<String, String> PRODUCTS =
      Map.of(
          "valkey",
          "Valkey",
          "redis",
          "Redis",
          "postgres",
          "PostgreSQL",
          "kafka",
          "Kafka",
          "sofajraft",
          "SOFAJRaft",
          "caffeine",
          "Caffeine",
          "hazelcast",
          "Hazelcast",
          "curator",
          "Curator",
          SuiteResult.RELEASED,
          "Release");

  private record Headline(String title, String suite, String row) {}

  private static final List<Headline> HEADLINES =
      List.of(
          new Headline("Puts on three nodes, 1 client", "kv", "put, 1 client"),
          new Headline("Puts on three nodes, 100 clients", "kv", "put, 100 clients"),
          new Headline("Linearizable reads, 100 clients", "kv", "linearizable read, 100 clients"),
          new Headline("`SET` on one node, pipelines of 16", "cache", "SET 64 B, pipeline 16"),
          new Headline(
              "Replicated `SET` on three nodes, no pipelining",
              "cache-cluster",
              "SET 64 B, no pipelining, RF 2"),
          new Headline("Event appends on one node, 1 writer", "events", "append 1 event, 1 client"),
          new Headline(
              "Event appends on one node, 64 writers", "events", "append 1 event, 64 clients"));

  private record Column(String title, Function<Comparison, String> cell) {}

  /** Replaces each block of a page. A block names a suite, "headlines" or "machine". */
  String update(String page) {
    return BLOCK
        .matcher(page)
        .replaceAll(block ->
            Matcher.quoteReplacement(
                block.group(1) + "\n" + content(block.group(2)) + "\n" + block.group(3)));
  }

  private String content(String name) {
    return switch (name) {
      case "machine" -> "The run: " + results.machine() + ".\n";
      case "headlines" -> headlines();
      default -> tables(suite(name));
    };
  }

  private SuiteResult suite(String name) {
    return results.suites().stream()
        .filter(suite -> suite.name().equals(name) && !suite.comparisons().isEmpty())
        .findFirst()
        .orElseThrow(() ->
            new AssertionError(
                "the run has no ratios for " + name + "; run that suite, or remove its block"));
  }

  private String headlines() {
    var out = new StringBuilder(header(List.of("Workload", "Baseline", "Throughput ratio")));
    for (Headline headline : HEADLINES) {
      SuiteResult suite = suite(headline.suite());
      Comparison first =
          suite.comparisons().stream()
              .filter(each -> each.label().equals(headline.row()))
              .findFirst()
              .orElseThrow();
      out.append(
          line(
              List.of(
                  headline.title(),
                  product(suite, first.baseline()),
                  suite.ratioText(first, Phase.WARM))));
    }
    return out.toString();
  }

  private static String tables(SuiteResult suite) {
    List<String> baselines = new ArrayList<>(suite.programs().keySet());
    baselines.removeFirst();
    if (baselines.size() > 1) {
      baselines.remove(SuiteResult.RELEASED);
    }
    return String.join("\n", baselines.stream().map(baseline -> table(suite, baseline)).toList());
  }

  private static String table(SuiteResult suite, String baseline) {
    List<Comparison> rows = comparisons(suite, suite.subject(), baseline);
    List<Column> columns = columns(suite, baseline, rows);
    var out = new StringBuilder(header(columns.stream().map(Column::title).toList()));
    for (Comparison row : rows) {
      out.append(line(columns.stream().map(column -> column.cell().apply(row)).toList()));
      String floor = suite.medianText(row.row(), Phase.WARM, row.program(), Metric.FLOOR);
      if (row.metric() == Metric.PER_SECOND && !floor.isEmpty()) {
        List<String> cells = new ArrayList<>(List.of(row.row() + ": p50 (floor: " + floor + ")"));
        cells.add(suite.medianText(row.row(), Phase.WARM, row.program(), Metric.P50));
        cells.add(suite.medianText(row.row(), Phase.WARM, baseline, Metric.P50));
        columns.stream().skip(cells.size()).forEach(_ -> cells.add(""));
        out.append(line(cells));
      }
    }
    return out.toString();
  }

  /** Returns the columns that are not empty. */
  private static List<Column> columns(SuiteResult suite, String baseline, List<Comparison> rows) {
    int pairs =
        rows.stream()
            .flatMap(row -> row.ratios().values().stream())
            .mapToInt(Spread::count)
            .max()
            .orElseThrow();
    List<Column> columns = new ArrayList<>();
    columns.add(
        new Column("`" + suite.name() + "`, " + Row.count(pairs, "pair"), Comparison::label));
    columns.add(new Column("Trimaran", row -> row.metric().format(row.value())));
    columns.add(
        new Column(product(suite, baseline), row -> row.metric().format(row.baselineValue())));
    for (Phase phase : Phase.values()) {
      columns.add(
          new Column(phase.label(suite.firstSeconds()), row -> ratio(suite, row, phase, pairs)));
    }
    columns.removeIf(column -> rows.stream().map(column.cell()).allMatch(String::isEmpty));
    return columns;
  }

  private static String ratio(SuiteResult suite, Comparison row, Phase phase, int pairs) {
    Spread ratio = row.ratios().get(phase);
    return suite.ratioText(row, phase)
        + (ratio == null || ratio.count() == pairs ? "" : ", " + Row.count(ratio.count(), "pair"));
  }

  private static List<Comparison> comparisons(SuiteResult suite, String program, String baseline) {
    return suite.comparisons().stream()
        .filter(each -> each.program().equals(program) && each.baseline().equals(baseline))
        .toList();
  }

  private static String product(SuiteResult suite, String program) {
    Matcher version = VERSION.matcher(suite.programs().getOrDefault(program, ""));
    return version.find()
        ? PRODUCTS.getOrDefault(program, program) + " " + version.group()
        : "Baseline";
  }

  private static String header(List<String> titles) {
    return line(titles) + "|---".repeat(titles.size()) + "|\n";
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }
}
