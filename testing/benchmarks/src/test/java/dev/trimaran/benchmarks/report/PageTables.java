package dev.trimaran.benchmarks.report;

import static dev.trimaran.benchmarks.report.Phase.COLD;
import static dev.trimaran.benchmarks.report.Phase.WARM;
import static dev.trimaran.benchmarks.report.SuiteResult.EMPTY_SERVER;
import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the parts of the manual that show the published run. */
record PageTables(Results results) {
  private static final Pattern BLOCK =
      Pattern.compile("(?s)(<!-- results: (\\S+) -->\n).*?(<!-- end -->)");
  // In kafka_2.13-4.1.1, the number after the underscore is Scala's version.
  private static final Pattern VERSION = Pattern.compile("(?<![_\\d])\\d+(\\.\\d+)+");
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
          "Curator");

  private record Headline(String title, String suite, String row, Phase phase) {}

  /** This suite has the same baseline as "events", so its table shows only the ratios to it. */
  private static final String REPEATED_BASELINE = "events-postgres";

  static final String LATENCY = "latency";
  private static final List<Metric> LATENCY_METRICS =
      List.of(
          Metric.P50,
          Metric.P99,
          Metric.P999,
          Metric.MAX,
          Metric.ERRORS,
          Metric.WORK_SECONDS,
          Metric.SNAPSHOTS);

  static final String LOCK = "lock and unlock, 1 thread";
  private static final String CLUSTER_SET = "SET 64 B, pipeline 16, RF 2";
  private static final List<Headline> HEADLINES =
      List.of(
          new Headline(
              "Key-value reads, three nodes, 100 clients",
              "kv",
              "linearizable read, 100 clients",
              WARM),
          new Headline("Key-value puts, three nodes, 1 client", "kv", "put, 1 client", COLD),
          new Headline(
              "Cache `SET`, one node, pipelines of 128", "cache", "SET 64 B, pipeline 128", WARM),
          new Headline(
              "Cache `SET`, cluster with two replicas, pipelines of 16",
              "cache-cluster",
              CLUSTER_SET,
              WARM),
          new Headline(
              "Worst cache latency during a snapshot, one node",
              LATENCY,
              "cache, snapshot: maximum",
              WARM),
          new Headline(
              "Worst cache latency during a snapshot, cluster",
              LATENCY,
              "cache-cluster, snapshot: maximum",
              WARM),
          new Headline(
              "Worst cache latency while evicting, one node",
              LATENCY,
              "cache, full and evicting: maximum",
              WARM),
          new Headline(
              "Memory of one cache node with 100,000 keys",
              "cache",
              "100,000 small keys, after all rows: memory",
              WARM),
          new Headline("Hits in the embedded cache, 4 threads", "embedded", "hit, 4 threads", WARM),
          new Headline(
              "Event appends, one node, 64 clients", "events", "append 1 event, 64 clients", WARM),
          new Headline(
              "Event appends, one node, 1 client", "events", "append 1 event, 1 client", WARM));

  private record Column(String title, Function<Comparison, String> cell) {}

  /** Replaces each block of a page. A block names a suite, "headlines", "machine" or "alone". */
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
      case "alone" -> withoutCompetitor();
      case LATENCY -> latencies(suite(name)) + "\n" + otherResults(suite(name));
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
    var out = new StringBuilder(header(List.of("Workload", "When", "Baseline", "Ratio")));
    for (Headline headline : HEADLINES) {
      SuiteResult suite = suite(headline.suite());
      Comparison first =
          suite.comparisons().stream()
              .filter(each -> each.label().equals(headline.row()))
              .findFirst()
              .orElseThrow();
      out.append(headline(headline.title(), suite, first, headline.phase()));
    }
    return out.toString();
  }

  private static String headline(String title, SuiteResult suite, Comparison row, Phase phase) {
    Spread ratio = requireNonNull(row.ratios().get(phase));
    boolean isUnclear = ratio.min() <= 1 && ratio.max() >= 1;
    return line(
        List.of(
            title,
            phase == WARM ? "Warm" : phase.label(suite.firstSeconds()),
            product(suite, row.baseline()),
            String.format(Locale.ROOT, "%.2g", ratio.median())
                + (suite.ratioText(row, phase).equals(ratio.text()) ? "" : " *")
                + (ratio.count() == 1 ? ", 1 pair" : "")
                + (isUnclear ? ", no clear difference" : "")));
  }

  /** Returns the absolute results of the suites in which only Trimaran ran. */
  private String withoutCompetitor() {
    var out = new StringBuilder(header(List.of("Suite", "Measurement", "Median", "Range")));
    for (SuiteResult suite : results.suites()) {
      for (Row row : suite.programs().size() == 1 ? suite.rows() : List.<Row>of()) {
        for (Metric metric : row.compared()) {
          Spread values = suite.spread(row.name(), WARM, suite.subject(), metric);
          String label = new Comparison(row.name(), metric, "", "", 0, 0, new TreeMap<>()).label();
          String range = metric.format(values.min()) + " to " + metric.format(values.max());
          out.append(
              line(
                  List.of("`" + suite.name() + "`", label, metric.format(values.median()), range)));
        }
      }
    }
    return out.toString();
  }

  /** Returns a line for each phase and program. */
  private static String latencies(SuiteResult suite) {
    List<String> titles = new ArrayList<>(List.of("Phase", "Program"));
    LATENCY_METRICS.forEach(metric -> titles.add(metric.label()));
    var out = new StringBuilder(header(titles));
    for (Row row : suite.rows()) {
      for (String program : products(suite)) {
        if (suite.spread(row.name(), WARM, program, Metric.ERRORS).count() > 0) {
          List<String> cells = new ArrayList<>(List.of(row.name(), title(suite, program)));
          LATENCY_METRICS.forEach(
              metric -> cells.add(suite.medianText(row.name(), WARM, program, metric)));
          out.append(line(cells));
        }
      }
    }
    return out.toString();
  }

  /** Returns the results of the latency suite that are not latencies, such as a restart's time. */
  private static String otherResults(SuiteResult suite) {
    List<String> programs = products(suite).stream().filter(name -> !name.equals("etcd")).toList();
    List<String> titles = new ArrayList<>(List.of("Measurement"));
    programs.forEach(program -> titles.add(title(suite, program)));
    var out = new StringBuilder(header(titles));
    for (Row row : suite.rows()) {
      for (Metric metric : Metric.values()) {
        if (!LATENCY_METRICS.contains(metric)
            && suite.spread(row.name(), WARM, suite.subject(), metric).count() > 0) {
          List<String> cells = new ArrayList<>(List.of(row.name() + ": " + metric.label()));
          programs.forEach(
              program -> cells.add(suite.medianText(row.name(), WARM, program, metric)));
          out.append(line(cells));
        }
      }
    }
    return out.toString();
  }

  /** The manual compares only products, so it omits an earlier release that also ran. */
  private static List<String> products(SuiteResult suite) {
    return suite.programs().keySet().stream()
        .filter(name -> !name.equals(SuiteResult.RELEASED))
        .toList();
  }

  private static String title(SuiteResult suite, String program) {
    return program.equals(suite.subject()) ? "Trimaran" : product(suite, program);
  }

  private static String tables(SuiteResult suite) {
    List<String> baselines = new ArrayList<>(suite.programs().keySet());
    baselines.removeFirst();
    if (baselines.contains(SuiteResult.RELEASED)) {
      throw new AssertionError("the manual compares only products; run without --released");
    }
    List<List<String>> groups =
        baselines.containsAll(List.of(SuiteResult.VALKEY, SuiteResult.REDIS))
            ? List.of(baselines)
            : baselines.stream().map(List::of).toList();
    return String.join("\n", groups.stream().map(group -> table(suite, group)).toList());
  }

  /** Shows the values of all baselines, and one ratio in each line. */
  private static String table(SuiteResult suite, List<String> baselines) {
    List<Comparison> rows = comparisons(suite, baselines);
    List<Column> columns = columns(suite, baselines, rows);
    var out = new StringBuilder(header(columns.stream().map(Column::title).toList()));
    for (Comparison row : rows) {
      out.append(line(columns.stream().map(column -> column.cell().apply(row)).toList()));
      String floor = suite.medianText(row.row(), WARM, row.program(), Metric.FLOOR);
      if (row.metric() == Metric.PER_SECOND
          && !floor.isEmpty()
          && !suite.name().equals(REPEATED_BASELINE)) {
        List<String> cells = new ArrayList<>(List.of(row.row() + ": p50 (floor: " + floor + ")"));
        cells.add(suite.medianText(row.row(), WARM, row.program(), Metric.P50));
        baselines.forEach(each -> cells.add(suite.medianText(row.row(), WARM, each, Metric.P50)));
        columns.stream().skip(cells.size()).forEach(_ -> cells.add(""));
        out.append(line(cells));
      }
    }
    return out.toString();
  }

  /** Returns the columns that are not empty. */
  private static List<Column> columns(
      SuiteResult suite, List<String> baselines, List<Comparison> rows) {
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
    for (String baseline : baselines) {
      columns.add(new Column(product(suite, baseline), row -> value(suite, row, baseline)));
    }
    if (suite.name().equals(REPEATED_BASELINE)) {
      columns.removeLast();
    }
    for (Phase phase : Phase.values()) {
      columns.add(
          new Column(phase.label(suite.firstSeconds()), row -> ratio(suite, row, phase, pairs)));
    }
    columns.removeIf(column -> rows.stream().map(column.cell()).allMatch(String::isEmpty));
    return columns;
  }

  private static String value(SuiteResult suite, Comparison row, String program) {
    boolean isMeaningless = program.equals(EMPTY_SERVER) && row.metric() == Metric.RESIDENT;
    Phase last = Collections.max(row.ratios().keySet());
    return isMeaningless ? "" : suite.medianText(row.row(), last, program, row.metric());
  }

  private static String ratio(SuiteResult suite, Comparison row, Phase phase, int pairs) {
    Spread ratio = row.ratios().get(phase);
    return suite.ratioText(row, phase)
        + (ratio == null || ratio.count() == pairs ? "" : ", " + Row.count(ratio.count(), "pair"));
  }

  private static List<Comparison> comparisons(SuiteResult suite, List<String> baselines) {
    List<String> names = suite.rows().stream().map(Row::name).toList();
    return suite.comparisons().stream()
        .filter(each -> each.program().equals(suite.subject()))
        .filter(
            each -> baselines.contains(each.baseline()) && !each.baseline().equals(EMPTY_SERVER))
        .sorted(
            Comparator.comparing((Comparison each) -> names.indexOf(each.row()))
                .thenComparing(each -> position(suite, each)))
        .toList();
  }

  private static int position(SuiteResult suite, Comparison each) {
    return suite.rows().stream()
        .filter(row -> row.name().equals(each.row()))
        .mapToInt(row -> row.compared().indexOf(each.metric()))
        .sum();
  }

  private static String product(SuiteResult suite, String program) {
    if (program.equals("trimaran-grpc")) {
      return "Trimaran over gRPC";
    }
    if (program.equals(EMPTY_SERVER)) {
      return "Empty server";
    }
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
