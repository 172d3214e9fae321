package dev.trimaran.benchmarks.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Formats results as aligned text or as Markdown, with one table for each pair of programs. */
public final class Report {

  private static final String LEGEND =
      "A ratio above 1 means that the first program is better: it has more throughput, or needs"
          + " less time or memory.\nRatios are medians of the pairs, with their range. Values are"
          + " medians of the last phase shown.\nAn asterisk marks a ratio that is not warm: JIT"
          + " compilers still used more than "
          + Metric.MAX_SETTLED_PERCENT
          + " % of a core.\n";

  private final boolean isMarkdown;
  private final StringBuilder out = new StringBuilder();

  private Report(boolean isMarkdown) {
    this.isMarkdown = isMarkdown;
  }

  /**
   * Returns the report.
   *
   * @param hasDetails whether to add a table with every metric of every program
   */
  public static String of(Results results, boolean isMarkdown, boolean hasDetails) {
    var report = new Report(isMarkdown);
    report.out.append(results.machine()).append('\n').append(LEGEND);
    results.suites().forEach(suite -> report.suite(suite, hasDetails));
    return report.out.toString();
  }

  private void suite(SuiteResult suite, boolean hasDetails) {
    out.append(isMarkdown ? "\n### " : "\n== ").append(suite.name()).append("\n\n");
    out.append(suite.method()).append("\n\n");
    suite.programs().forEach((name, version) -> item(name + ": " + version));
    Spread foreign =
        Spread.of(
            suite.samples().stream()
                .filter(sample -> sample.values().containsKey(Metric.FOREIGN))
                .mapToDouble(sample -> sample.values().getOrDefault(Metric.FOREIGN, 0.0))
                .toArray());
    if (foreign.count() > 0) {
      item(
          String.format(
              Locale.ROOT,
              "foreign CPU: median %.0f %%, maximum %.0f %% of one core",
              foreign.median(),
              foreign.max()));
    }
    suite.notes().forEach(this::item);
    suite.failures().forEach(failure -> item("FAILED: " + failure));
    Map<String, List<Comparison>> pairs = new LinkedHashMap<>();
    for (Comparison each : suite.comparisons()) {
      String pair = each.program() + " against " + each.baseline();
      pairs.computeIfAbsent(pair, _ -> new ArrayList<>()).add(each);
    }
    pairs.forEach((pair, comparisons) -> ratios(pair, comparisons, suite));
    floors(suite);
    // A pause is judged by its length, which a ratio does not show.
    boolean hasPauses =
        suite.samples().stream().anyMatch(sample -> sample.values().containsKey(Metric.P999));
    if (!suite.samples().isEmpty() && (hasDetails || hasPauses || pairs.isEmpty())) {
      details(suite);
    }
  }

  private void item(String text) {
    out.append("- ").append(text.replace("\n", "\n  ")).append('\n');
  }

  private void ratios(String pair, List<Comparison> comparisons, SuiteResult suite) {
    Set<Phase> phases = new TreeSet<>();
    comparisons.forEach(each -> phases.addAll(each.ratios().keySet()));
    var counts = new TreeSet<Integer>();
    comparisons.forEach(each -> each.ratios().values().forEach(ratio -> counts.add(ratio.count())));
    String pairs =
        (counts.size() > 1 ? counts.first() + " to " : "") + Row.count(counts.last(), "pair");
    Comparison first = comparisons.getFirst();
    List<String> header =
        new ArrayList<>(List.of(pair + ", " + pairs, first.program(), first.baseline()));
    phases.forEach(phase -> header.add(phase.label(suite.firstSeconds())));
    List<List<String>> lines = new ArrayList<>(List.of(header));
    for (Comparison each : comparisons) {
      List<String> line = new ArrayList<>(List.of(each.label()));
      line.add(each.metric().format(each.value()));
      line.add(each.metric().format(each.baselineValue()));
      phases.forEach(phase -> line.add(suite.ratioText(each, phase)));
      lines.add(line);
    }
    table(lines);
  }

  private void floors(SuiteResult suite) {
    List<String> header = new ArrayList<>(List.of("Median latency", "floor"));
    header.addAll(suite.programs().keySet());
    List<List<String>> lines = new ArrayList<>(List.of(header));
    for (Row row : suite.rows()) {
      String floor = suite.medianText(row.name(), Phase.WARM, suite.subject(), Metric.FLOOR);
      if (!floor.isEmpty()) {
        List<String> line = new ArrayList<>(List.of(row.name(), floor));
        for (String program : suite.programs().keySet()) {
          line.add(suite.medianText(row.name(), Phase.WARM, program, Metric.P50));
        }
        lines.add(line);
      }
    }
    if (lines.size() > 1) {
      table(lines);
    }
  }

  private void details(SuiteResult suite) {
    Set<Metric> metrics = new TreeSet<>();
    suite.samples().forEach(sample -> metrics.addAll(sample.values().keySet()));
    List<String> header = new ArrayList<>(List.of("Medians", "Program"));
    metrics.forEach(metric -> header.add(metric.label()));
    List<List<String>> lines = new ArrayList<>(List.of(header));
    for (Row row : suite.rows()) {
      for (Phase phase : Phase.values()) {
        String when =
            suite.firstSeconds() > 0 ? " (" + phase.label(suite.firstSeconds()) + ")" : "";
        for (String program : suite.programs().keySet()) {
          List<String> line = new ArrayList<>(List.of(row.name() + when, program));
          for (Metric metric : metrics) {
            line.add(suite.medianText(row.name(), phase, program, metric));
          }
          if (line.stream().skip(2).anyMatch(cell -> !cell.isEmpty())) {
            lines.add(line);
          }
        }
      }
    }
    table(lines);
  }

  /** Appends a table whose first line is the header. */
  private void table(List<List<String>> lines) {
    int[] widths = new int[lines.getFirst().size()];
    for (List<String> line : lines) {
      Arrays.setAll(widths, column -> Math.max(widths[column], line.get(column).length()));
    }
    out.append('\n');
    for (int i = 0; i < lines.size(); i++) {
      out.append(
          isMarkdown
              ? "| " + String.join(" | ", lines.get(i)) + " |"
              : aligned(lines.get(i), widths));
      out.append(isMarkdown && i == 0 ? "\n" + "|---".repeat(widths.length) + "|\n" : "\n");
    }
  }

  private static String aligned(List<String> cells, int[] widths) {
    var line = new StringBuilder();
    for (int column = 0; column < widths.length; column++) {
      String padding = " ".repeat(widths[column] - cells.get(column).length());
      line.append(column == 0 ? cells.get(column) + padding : "  " + padding + cells.get(column));
    }
    return line.toString().stripTrailing();
  }
}
