package dev.trimaran.benchmarks.report;

import dev.trimaran.benchmarks.machine.Floor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One workload of a suite.
 *
 * @param name the name in reports, which is unique within the suite
 * @param compared the metrics for which reports show a ratio
 * @param parameters the workload's settings, for scripts that read the JSON output
 * @param floor the unavoidable work of a request, or null unless the row has a single client
 */
public record Row(
    String name, List<Metric> compared, Map<String, Object> parameters, @Nullable Floor floor) {

  /** The factor by which {@code --growth} multiplies the data. */
  public static final int GROWTH = 10;

  public Row {
    compared = List.copyOf(compared);
    parameters = new TreeMap<>(parameters);
  }

  public static Row of(String name, Metric... compared) {
    return new Row(name, List.of(compared), Map.of(), null);
  }

  /** Returns this row with additional parameters. */
  public Row with(Map<String, Object> added) {
    Map<String, Object> all = new TreeMap<>(parameters);
    all.putAll(added);
    return new Row(name, compared, all, floor);
  }

  /** Returns this row with the fsyncs and round trips that each request needs in sequence. */
  public Row withFloor(int fsyncs, int roundTrips) {
    return new Row(name, compared, parameters, new Floor(fsyncs, roundTrips));
  }

  /** Returns the row that repeats this workload with {@link #GROWTH} times as much data. */
  public Row grown() {
    return of(name + ", " + GROWTH + " times the data", Metric.PER_SECOND);
  }

  /** Returns a count with its noun for a row's name, such as "1 client" or "1,000 clients". */
  public static String count(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
