package dev.trimaran.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of one suite. The runner appends to the last three lists while the suite runs.
 *
 * @param method a description of the workloads and their settings
 * @param firstSeconds the length of the start-up period, or 0 if the suite has no phases
 * @param programs the version and settings of each program. The first program is the subject of the
 *     comparison
 * @param notes remarks for the reader, such as a competitor that is not installed
 * @param failures the errors that occurred
 */
public record SuiteResult(
    String name,
    String method,
    double firstSeconds,
    Map<String, String> programs,
    List<Row> rows,
    List<Sample> samples,
    List<String> notes,
    List<String> failures) {

  /** The name of the program that is an earlier release of Trimaran. */
  public static final String RELEASED = "released";

  public static final String VALKEY = "valkey";
  public static final String REDIS = "redis";

  /** The name of the server that only answers. It shows a limit, and is no competitor. */
  public static final String EMPTY_SERVER = "answerer";

  /** The mark after a ratio that was measured before the JIT compiler had settled. */
  static final String UNSETTLED = " *";

  /**
   * Compares the subject with each competitor, then the earlier release with each competitor, and
   * then the subject with the earlier release. Of Valkey and Redis, each result is compared only
   * with the better one.
   */
  public List<Comparison> comparisons() {
    String subject = subject();
    List<String> others = programs.keySet().stream().skip(1).toList();
    List<String> competitors = others.stream().filter(other -> !other.equals(RELEASED)).toList();
    List<Comparison> all = new ArrayList<>();
    competitors.forEach(competitor -> compare(subject, competitor, all));
    if (others.contains(RELEASED)) {
      competitors.forEach(competitor -> compare(RELEASED, competitor, all));
      compare(subject, RELEASED, all);
    }
    return all;
  }

  String subject() {
    return programs.keySet().iterator().next();
  }

  private void compare(String program, String baseline, List<Comparison> all) {
    for (Row row : rows) {
      for (Metric metric : row.compared()) {
        if (!isOutdone(row.name(), metric, baseline)) {
          compare(row.name(), metric, program, baseline).ifPresent(all::add);
        }
      }
    }
  }

  private boolean isOutdone(String row, Metric metric, String program) {
    Phase phase = spread(row, Phase.WARM, program, metric).count() > 0 ? Phase.WARM : Phase.COLD;
    double advantage =
        metric.advantage(
            spread(row, phase, VALKEY, metric).median(),
            spread(row, phase, REDIS, metric).median());
    return program.equals(VALKEY) ? advantage < 1 : program.equals(REDIS) && advantage >= 1;
  }

  private Optional<Comparison> compare(String row, Metric metric, String program, String baseline) {
    var ratios = new TreeMap<Phase, Spread>();
    for (Phase phase : Phase.values()) {
      double[] pairs = ratios(row, phase, metric, program, baseline);
      if (pairs.length > 0) {
        ratios.put(phase, Spread.of(pairs));
      }
    }
    if (ratios.isEmpty()) {
      return Optional.empty();
    }
    double ours = spread(row, ratios.lastKey(), program, metric).median();
    double theirs = spread(row, ratios.lastKey(), baseline, metric).median();
    return Optional.of(new Comparison(row, metric, program, baseline, ours, theirs, ratios));
  }

  /** Returns how many times better {@code program} was, in each round that measured both. */
  public double[] ratios(String row, Phase phase, Metric metric, String program, String baseline) {
    Map<Integer, Double> theirs = byRound(row, phase, baseline, metric);
    return byRound(row, phase, program, metric).entrySet().stream()
        .mapToDouble(ours ->
            metric.advantage(ours.getValue(), theirs.getOrDefault(ours.getKey(), Double.NaN)))
        .filter(ratio -> Double.isFinite(ratio) && ratio >= 0)
        .toArray();
  }

  /** Returns whether either program's JIT compiler was busy in the median warm measurement. */
  boolean isUnsettled(Comparison comparison) {
    return Stream.of(comparison.program(), comparison.baseline())
        .map(program -> spread(comparison.row(), Phase.WARM, program, Metric.COMPILER))
        .anyMatch(percent -> percent.median() > Metric.MAX_SETTLED_PERCENT);
  }

  /** Formats a ratio with its range and any mark, or returns "" if the phase was not measured. */
  String ratioText(Comparison comparison, Phase phase) {
    Spread ratio = comparison.ratios().get(phase);
    return ratio == null
        ? ""
        : ratio.text() + (phase == Phase.WARM && isUnsettled(comparison) ? UNSETTLED : "");
  }

  /** Formats a median with its unit, or returns "" if the metric was not measured. */
  String medianText(String row, Phase phase, String program, Metric metric) {
    Spread values = spread(row, phase, program, metric);
    return values.count() == 0 ? "" : metric.format(values.median());
  }

  Spread spread(String row, Phase phase, String program, Metric metric) {
    return Spread.of(
        byRound(row, phase, program, metric).values().stream().mapToDouble(v -> v).toArray());
  }

  private Map<Integer, Double> byRound(String row, Phase phase, String program, Metric metric) {
    Map<Integer, Double> values = new TreeMap<>();
    for (Sample sample : samples) {
      Double value = sample.values().get(metric);
      if (value != null
          && sample.phase() == phase
          && sample.row().equals(row)
          && sample.program().equals(program)) {
        values.put(sample.round(), value);
      }
    }
    return values;
  }
}
