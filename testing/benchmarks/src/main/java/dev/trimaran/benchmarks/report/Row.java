package dev.trimaran.benchmarks.report;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * One workload of a suite.
 *
 * @param name the name in reports, which is unique within the suite
 * @param compared the metrics for which reports show a ratio
 * @param parameters the workload's settings, for scripts that read the JSON output
 */
public record Row(String name, List<Metric> compared, Map<String, Object> parameters) {

  public Row {
    compared = List.copyOf(compared);
    parameters = new TreeMap<>(parameters);
  }

  public static Row of(String name, Metric... compared) {
    return new Row(name, List.of(compared), Map.of());
  }

  /** Returns this row with additional parameters. */
  public Row with(Map<String, Object> added) {
    Map<String, Object> all = new TreeMap<>(parameters);
    all.putAll(added);
    return new Row(name, compared, all);
  }

  /** Returns a count with its noun for a row's name, such as "1 client" or "1,000 clients". */
  public static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
