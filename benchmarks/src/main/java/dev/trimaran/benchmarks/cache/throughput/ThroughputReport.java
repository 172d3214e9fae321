package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.benchmarks.report.Spread;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Formats the results of the throughput benchmark. For each workload, the report shows the median
 * and range over all rounds, and the ratios between the servers.
 */
public final class ThroughputReport {

  private static final String HEADER_FORMAT = "%-6s%6s%4s  %-10s%12s%27s%9s%9s%10s%9s%10s%n";

  private final List<ThroughputCell> cells;

  public ThroughputReport(List<ThroughputCell> cells) {
    this.cells = List.copyOf(cells);
  }

  /** Formats one measurement as a progress line. */
  public static String line(ThroughputCell cell) {
    return String.format(
        Locale.ROOT,
        "  %-5s %4s B P=%-2d %-10s round %d: %,11.0f/s  p50 %.2f ms  p99 %.2f ms"
            + "  cpu %.2f s/M  foreign %.0f %%",
        cell.shape().row(),
        size(cell.shape()),
        cell.shape().pipeline(),
        cell.server(),
        cell.round(),
        cell.perSecond(),
        cell.p50Ms(),
        cell.p99Ms(),
        cell.cpuSecondsPerMillion(),
        cell.foreignPercent());
  }

  /**
   * Returns the result table. Each ratio is the first server's value divided by the second server's
   * value.
   */
  public String table() {
    var out = new StringBuilder();
    out.append(
        String.format(
            Locale.ROOT,
            HEADER_FORMAT,
            "row",
            "bytes",
            "P",
            "server",
            "req/s",
            "(min .. max)",
            "p50 ms",
            "p99 ms",
            "cpu s/M",
            "RSS MiB",
            "foreign"));
    for (ThroughputCell.Shape shape :
        cells.stream().map(ThroughputCell::shape).distinct().toList()) {
      for (String server : servers()) {
        row(out, shape, server);
      }
      ratio(out, shape);
    }
    return out.toString();
  }

  private void row(StringBuilder out, ThroughputCell.Shape shape, String server) {
    Spread rates = of(shape, server, ThroughputCell::perSecond);
    out.append(
        String.format(
            Locale.ROOT,
            "%-6s%6s%4d  %-10s%,12.0f%27s%9.2f%9.2f%10.2f%,9.0f%8.0f %%%n",
            shape.row(),
            size(shape),
            shape.pipeline(),
            server,
            rates.median(),
            rates.range("%,.0f"),
            of(shape, server, ThroughputCell::p50Ms).median(),
            of(shape, server, ThroughputCell::p99Ms).median(),
            of(shape, server, ThroughputCell::cpuSecondsPerMillion).median(),
            of(shape, server, cell -> cell.resident() >> 20).median(),
            of(shape, server, ThroughputCell::foreignPercent).median()));
  }

  private void ratio(StringBuilder out, ThroughputCell.Shape shape) {
    double[] rates = ratios(shape, ThroughputCell::perSecond);
    if (rates.length == 0) {
      return;
    }
    Spread spread = Spread.of(rates);
    out.append(
        String.format(
            Locale.ROOT,
            "%-6s%6s%4d  ratio     %12.2f%27s%9.2f%9.2f%10.2f%9.2f  pairs %s%n%n",
            shape.row(),
            size(shape),
            shape.pipeline(),
            spread.median(),
            spread.range("%.2f"),
            Spread.of(ratios(shape, ThroughputCell::p50Ms)).median(),
            Spread.of(ratios(shape, ThroughputCell::p99Ms)).median(),
            Spread.of(ratios(shape, ThroughputCell::cpuSecondsPerMillion)).median(),
            Spread.of(ratios(shape, ThroughputCell::resident)).median(),
            Spread.formatAll(rates)));
  }

  /**
   * Returns, for each round, the metric of the first server divided by the same metric of the
   * second server.
   */
  public double[] ratios(ThroughputCell.Shape shape, ToDoubleFunction<ThroughputCell> of) {
    List<String> servers = servers();
    if (servers.size() < 2) {
      return new double[0];
    }
    List<ThroughputCell> ours = pick(shape, servers.get(0));
    List<ThroughputCell> theirs = pick(shape, servers.get(1));
    double[] ratios = new double[Math.min(ours.size(), theirs.size())];
    for (int i = 0; i < ratios.length; i++) {
      ratios[i] = of.applyAsDouble(ours.get(i)) / of.applyAsDouble(theirs.get(i));
    }
    return ratios;
  }

  /** Returns the server names in the order of their first measurement. */
  private List<String> servers() {
    return cells.stream().map(ThroughputCell::server).distinct().toList();
  }

  private Spread of(
      ThroughputCell.Shape shape, String server, ToDoubleFunction<ThroughputCell> of) {
    return Spread.of(pick(shape, server).stream().mapToDouble(of).toArray());
  }

  private List<ThroughputCell> pick(ThroughputCell.Shape shape, String server) {
    return cells.stream()
        .filter(cell -> cell.shape().equals(shape) && cell.server().equals(server))
        .toList();
  }

  private static String size(ThroughputCell.Shape shape) {
    return shape.valueBytes() == 0 ? "-" : Integer.toString(shape.valueBytes());
  }
}
