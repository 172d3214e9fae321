package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.report.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Formats the results of the event store benchmark. For each workload, the report shows the median
 * over all rounds and the ratios of the first system to the others.
 */
public final class EventsReport {

  private final EventsPlan plan;
  private final List<EventCell> cells;

  public EventsReport(EventsPlan plan, List<EventCell> cells) {
    this.plan = plan;
    this.cells = List.copyOf(cells);
  }

  /** Formats one measurement as a progress line. */
  static String line(EventCell cell) {
    return String.format(
        Locale.ROOT,
        "  %-10s c=%-4d %-14s round %d: %,10.0f events/s  p50 %.2f ms  p99 %.2f ms  cpu/event"
            + " %.1f+%.1f us  foreign %.0f %%",
        cell.row(),
        cell.clients(),
        cell.rival(),
        cell.round(),
        cell.eventsPerSecond(),
        cell.p50Ms(),
        cell.p99Ms(),
        cell.serverMicros(),
        cell.clientMicros(),
        cell.foreignPercent());
  }

  /**
   * Returns the result table. The ratio in each line is the first system's throughput divided by
   * the throughput of the system in that line.
   */
  public String table() {
    var out = new StringBuilder();
    out.append(
        String.format(
            Locale.ROOT,
            "%-11s%8s  %-15s%13s%8s%10s%10s%10s%10s%10s  %s%n",
            "row",
            "clients",
            "system",
            "events/s",
            "MB/s",
            "p50 ms",
            "p99 ms",
            "srv us",
            "cli us",
            "foreign",
            "ratio of pairs"));
    for (EventRow row : plan.rows()) {
      for (String system : systems()) {
        row(out, row, system);
      }
      out.append(System.lineSeparator());
    }
    return out.toString();
  }

  private void row(StringBuilder out, EventRow row, String system) {
    List<EventCell> picked = pick(row, system);
    if (picked.isEmpty()) {
      return;
    }
    long errors = picked.stream().mapToLong(EventCell::errors).sum();
    out.append(
        String.format(
            Locale.ROOT,
            "%-11s%8d  %-15s%,13.0f%8.1f%10.2f%10.2f%10.1f%10.1f%8.0f %%  %s%s%n",
            row.name(),
            row.clients(),
            system,
            median(picked, EventCell::eventsPerSecond),
            median(picked, EventCell::eventsPerSecond) * plan.dataBytes() / 1e6,
            median(picked, EventCell::p50Ms),
            median(picked, EventCell::p99Ms),
            median(picked, EventCell::serverMicros),
            median(picked, EventCell::clientMicros),
            median(picked, EventCell::foreignPercent),
            ratio(row, system),
            errors == 0 ? "" : "  " + errors + " ERRORS"));
  }

  private String ratio(EventRow row, String system) {
    double[] ratios = ratios(row, system);
    return ratios.length == 0
        ? ""
        : String.format(
            Locale.ROOT, "%.2f  (%s)", Spread.of(ratios).median(), Spread.formatAll(ratios));
  }

  /**
   * Returns, for each round, the first system's throughput divided by the given system's
   * throughput. The result is empty for the first system itself.
   */
  public double[] ratios(EventRow row, String system) {
    String first = systems().getFirst();
    if (system.equals(first)) {
      return new double[0];
    }
    List<EventCell> ours = pick(row, first);
    List<EventCell> theirs = pick(row, system);
    List<Double> ratios = new ArrayList<>();
    for (int i = 0; i < Math.min(ours.size(), theirs.size()); i++) {
      ratios.add(ours.get(i).eventsPerSecond() / theirs.get(i).eventsPerSecond());
    }
    return ratios.stream().mapToDouble(Double::doubleValue).toArray();
  }

  /** Returns the system names in the order in which they ran. */
  public List<String> systems() {
    return cells.stream().map(EventCell::rival).distinct().toList();
  }

  private List<EventCell> pick(EventRow row, String system) {
    return cells.stream()
        .filter(c -> c.row().equals(row.name()) && c.clients() == row.clients())
        .filter(c -> c.rival().equals(system))
        .toList();
  }

  private static double median(List<EventCell> row, ToDoubleFunction<EventCell> metric) {
    return Spread.of(row.stream().mapToDouble(metric).toArray()).median();
  }
}
