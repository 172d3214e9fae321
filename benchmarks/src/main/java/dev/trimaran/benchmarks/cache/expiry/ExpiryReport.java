package dev.trimaran.benchmarks.cache.expiry;

import dev.trimaran.benchmarks.report.Spread;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Formats the results of the expiry benchmark. The benchmark measures the lag between a key's
 * expiry time and its notification while the server holds many other keys. For each number of other
 * keys, the report shows the median over all rounds and the ratios between the servers.
 */
public final class ExpiryReport {

  private final List<ExpiryCell> all;

  public ExpiryReport(List<ExpiryCell> all) {
    this.all = List.copyOf(all);
  }

  /** Formats one measurement as a progress line. */
  static String line(ExpiryCell cell) {
    return String.format(
        Locale.ROOT,
        "  %,9d others %-10s round %d: %d of %d events  p50 %,.1f ms  p99 %,.1f ms  cpu %.1f %%"
            + "  foreign %.0f %%",
        cell.others(),
        cell.server(),
        cell.round(),
        cell.arrived(),
        cell.probes(),
        cell.p50Ms(),
        cell.p99Ms(),
        cell.serverPercent(),
        cell.foreignPercent());
  }

  /**
   * Returns the result table. Each ratio is the first server's lag divided by another server's lag.
   */
  public String table() {
    var out = new StringBuilder();
    out.append(
        String.format(
            Locale.ROOT,
            "%10s  %-10s%13s%13s%26s%13s%15s%8s%10s%n",
            "others",
            "server",
            "p50 ms",
            "p99 ms",
            "(min .. max)",
            "max ms",
            "events",
            "cpu",
            "foreign"));
    List<String> servers = all.stream().map(ExpiryCell::server).distinct().toList();
    for (long others : all.stream().map(ExpiryCell::others).distinct().toList()) {
      for (String server : servers) {
        row(out, pick(others, server));
      }
      for (String baseline : servers.subList(1, servers.size())) {
        ratio(out, others, servers.getFirst(), baseline);
      }
      out.append(System.lineSeparator());
    }
    return out.toString();
  }

  private static void row(StringBuilder out, List<ExpiryCell> row) {
    ExpiryCell first = row.getFirst();
    int arrived = row.stream().mapToInt(ExpiryCell::arrived).min().orElse(0);
    Spread p99Spread = spread(row, ExpiryCell::p99Ms);
    out.append(
        String.format(
            Locale.ROOT,
            "%,10d  %-10s%13s%13s%26s%13s%15s%6.1f %%%8.0f %%%n",
            first.others(),
            first.server(),
            lag(spread(row, ExpiryCell::p50Ms).median(), arrived, first.probes(), 0.5),
            lag(p99Spread.median(), arrived, first.probes(), 0.99),
            p99Spread.range("%,.1f"),
            lag(spread(row, ExpiryCell::maxMs).median(), arrived, first.probes(), 1),
            arrived + " of " + first.probes(),
            spread(row, ExpiryCell::serverPercent).median(),
            spread(row, ExpiryCell::foreignPercent).median()));
  }

  /**
   * Formats a lag. If too many notifications are missing, the lag is only a lower bound and is
   * prefixed with {@code >}.
   */
  private static String lag(double millis, int arrived, int probes, double quantile) {
    String text = String.format(Locale.ROOT, "%,.1f", millis);
    return arrived < quantile * probes ? ">" + text : text;
  }

  private void ratio(StringBuilder out, long others, String server, String baseline) {
    double[] p99Ratios = ratios(others, server, baseline, ExpiryCell::p99Ms);
    out.append(
        String.format(
            Locale.ROOT,
            "%,10d  ratio     %13.4f%13.4f%26s  to %s%n",
            others,
            Spread.of(ratios(others, server, baseline, ExpiryCell::p50Ms)).median(),
            Spread.of(p99Ratios).median(),
            Spread.of(p99Ratios).range("%.4f"),
            baseline));
  }

  /**
   * Returns, for each round, the metric of one server divided by the same metric of another server.
   */
  public double[] ratios(
      long others, String server, String baseline, ToDoubleFunction<ExpiryCell> metric) {
    List<ExpiryCell> ours = pick(others, server);
    List<ExpiryCell> theirs = pick(others, baseline);
    double[] ratios = new double[Math.min(ours.size(), theirs.size())];
    for (int i = 0; i < ratios.length; i++) {
      ratios[i] = metric.applyAsDouble(ours.get(i)) / metric.applyAsDouble(theirs.get(i));
    }
    return ratios;
  }

  private List<ExpiryCell> pick(long others, String server) {
    return all.stream()
        .filter(cell -> cell.others() == others && cell.server().equals(server))
        .toList();
  }

  private static Spread spread(List<ExpiryCell> row, ToDoubleFunction<ExpiryCell> metric) {
    return Spread.of(row.stream().mapToDouble(metric).toArray());
  }
}
