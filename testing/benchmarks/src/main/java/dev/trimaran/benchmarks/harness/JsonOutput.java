package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Results;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Sample;
import dev.trimaran.benchmarks.report.SuiteResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds the JSON output of one suite. Scripts depend on the fields that release 0.2.0 printed, so
 * each suite adds those fields to the common document.
 */
public final class JsonOutput {

  private final Suite suite;
  private final SuiteResult result;
  private final Map<String, Object> document;
  private final Map<String, Object> plan = new LinkedHashMap<>();

  JsonOutput(Suite suite, Results results) {
    this.suite = suite;
    this.result = results.suites().getFirst();
    this.document = results.document();
    plan.put("rounds", suite.rounds());
    document.put("plan", plan);
  }

  /** Adds a setting to the field {@code plan}. */
  public JsonOutput plan(String name, Object value) {
    plan.put(name, value instanceof Double number ? plain(number) : value);
    return this;
  }

  /** Adds a top-level field. */
  public JsonOutput put(String name, Object value) {
    document.put(name, value);
    return this;
  }

  public Map<String, Object> document() {
    return document;
  }

  /** Returns the name, version and details of each program. */
  public List<Map<String, Object>> programs() {
    List<Map<String, Object>> programs = new ArrayList<>();
    for (var entry : suite.contenders().entrySet()) {
      Map<String, Object> program = new LinkedHashMap<>();
      program.put("name", entry.getKey());
      program.put("version", entry.getValue().version());
      program.putAll(entry.getValue().details());
      programs.add(program);
    }
    return programs;
  }

  /** Returns the first program's warm throughput divided by the second's, for each round. */
  public double[] ratios(Row row) {
    List<String> names = List.copyOf(suite.contenders().keySet());
    return names.size() < 2
        ? new double[0]
        : result.ratios(row.name(), Phase.WARM, Metric.PER_SECOND, names.get(0), names.get(1));
  }

  /** Returns the warm samples, each as a flat object that includes its row's parameters. */
  public List<Map<String, Object>> cells() {
    Map<String, Row> rows = result.rows().stream().collect(Collectors.toMap(Row::name, row -> row));
    List<Map<String, Object>> cells = new ArrayList<>();
    for (Sample sample : result.samples()) {
      Row row = rows.get(sample.row());
      if (sample.phase() == Phase.WARM && row != null && !row.parameters().isEmpty()) {
        Map<String, Object> cell = new LinkedHashMap<>(row.parameters());
        cell.put("rival", sample.program());
        cell.put("server", sample.program());
        cell.put("round", sample.round());
        sample.values().forEach((metric, value) -> cell.put(metric.toString(), plain(value)));
        Object cpu = cell.get(Metric.SERVER_CPU.toString());
        if (cpu != null) {
          cell.put("cpuSecondsPerMillion", cpu);
        }
        cells.add(cell);
      }
    }
    return cells;
  }

  /** A whole number is printed without a fraction, so that it can be parsed as an integer. */
  private static Object plain(double value) {
    return value == Math.rint(value) ? (Object) (long) value : value;
  }
}
