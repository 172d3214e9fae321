package dev.trimaran.benchmarks.cache.memory;

import dev.trimaran.benchmarks.report.Spread;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Formats the results of the memory benchmark. Each entry count is reported both with and without a
 * TTL. The report shows the median over all rounds and the ratios of the first server to the
 * others.
 */
public final class MemoryReport {

  private static final String HEADER_FORMAT = "%11s %-4s %-10s%9s%18s%10s%10s%10s%11s%9s%10s%n";

  private final List<MemoryCell> all;

  public MemoryReport(List<MemoryCell> all) {
    this.all = List.copyOf(all);
  }

  /** Formats one measurement as a progress line. */
  static String line(MemoryCell cell) {
    return String.format(
        Locale.ROOT,
        "  %,11d %-4s %-10s round %d: %.1f B/entry  RSS %,d MiB, at rest %,d, empty %,d  load %,.0f/s"
            + "  foreign %.0f %%",
        cell.shape().entries(),
        ttlLabel(cell.shape()),
        cell.server(),
        cell.round(),
        cell.bytesPerEntry(),
        cell.residentLoaded() >> 20,
        cell.residentAtRest() >> 20,
        cell.residentEmpty() >> 20,
        cell.loadPerSecond(),
        cell.foreignPercent());
  }

  /**
   * Returns the result table. Each ratio is the first server's value divided by another server's
   * value.
   */
  public String table() {
    var out = new StringBuilder();
    out.append(
        String.format(
            Locale.ROOT,
            HEADER_FORMAT,
            "entries",
            "TTL",
            "server",
            "B/entry",
            "(min .. max)",
            "RSS MiB",
            "rest MiB",
            "empty MiB",
            "load/s",
            "cpu s/M",
            "foreign"));
    List<String> servers = all.stream().map(MemoryCell::server).distinct().toList();
    for (MemoryPlan.Shape shape : all.stream().map(MemoryCell::shape).distinct().toList()) {
      for (String server : servers) {
        row(out, shape, server);
      }
      for (String baseline : servers.subList(1, servers.size())) {
        ratio(out, shape, servers.getFirst(), baseline);
      }
      out.append(System.lineSeparator());
    }
    return out.toString();
  }

  private void row(StringBuilder out, MemoryPlan.Shape shape, String server) {
    Spread each = of(shape, server, MemoryCell::bytesPerEntry);
    out.append(
        String.format(
            Locale.ROOT,
            "%,11d %-4s %-10s%9.1f%18s%,10.0f%,10.0f%,10.0f%,11.0f%9.2f%8.0f %%%n",
            shape.entries(),
            ttlLabel(shape),
            server,
            each.median(),
            each.range("%.1f"),
            of(shape, server, cell -> cell.residentLoaded() >> 20).median(),
            of(shape, server, cell -> cell.residentAtRest() >> 20).median(),
            of(shape, server, cell -> cell.residentEmpty() >> 20).median(),
            of(shape, server, MemoryCell::loadPerSecond).median(),
            of(shape, server, MemoryCell::cpuSecondsPerMillion).median(),
            of(shape, server, MemoryCell::foreignPercent).median()));
  }

  private void ratio(StringBuilder out, MemoryPlan.Shape shape, String server, String baseline) {
    Spread each = Spread.of(ratios(shape, server, baseline, MemoryCell::bytesPerEntry));
    out.append(
        String.format(
            Locale.ROOT,
            "%,11d %-4s ratio     %9.2f%18s%10.2f%10.2f%10.2f%11.2f%9.2f  to %s%n",
            shape.entries(),
            ttlLabel(shape),
            each.median(),
            each.range("%.2f"),
            Spread.of(ratios(shape, server, baseline, MemoryCell::residentLoaded)).median(),
            Spread.of(ratios(shape, server, baseline, MemoryCell::residentAtRest)).median(),
            Spread.of(ratios(shape, server, baseline, MemoryCell::residentEmpty)).median(),
            Spread.of(ratios(shape, server, baseline, MemoryCell::loadPerSecond)).median(),
            Spread.of(ratios(shape, server, baseline, MemoryCell::cpuSecondsPerMillion)).median(),
            baseline));
  }

  /**
   * Returns, for each round, the metric of one server divided by the same metric of another server.
   */
  public double[] ratios(
      MemoryPlan.Shape shape, String server, String baseline, ToDoubleFunction<MemoryCell> of) {
    double[] ours = values(shape, server, of);
    double[] theirs = values(shape, baseline, of);
    double[] ratios = new double[Math.min(ours.length, theirs.length)];
    for (int i = 0; i < ratios.length; i++) {
      ratios[i] = ours[i] / theirs[i];
    }
    return ratios;
  }

  private Spread of(MemoryPlan.Shape shape, String server, ToDoubleFunction<MemoryCell> of) {
    return Spread.of(values(shape, server, of));
  }

  private double[] values(MemoryPlan.Shape shape, String server, ToDoubleFunction<MemoryCell> of) {
    return all.stream()
        .filter(cell -> cell.shape().equals(shape) && cell.server().equals(server))
        .mapToDouble(of)
        .toArray();
  }

  private static String ttlLabel(MemoryPlan.Shape shape) {
    return shape.timeToLive() ? "yes" : "no";
  }
}
