package dev.trimaran.benchmarks.report;

import java.util.Locale;

/** A measured quantity. {@link #toString} returns the name of its JSON field. */
public enum Metric {
  PER_SECOND("perSecond", "throughput", "/s"),
  P50("p50Ms", "p50", "ms"),
  P99("p99Ms", "p99", "ms"),
  P999("p999Ms", "p99.9", "ms"),
  MAX("maxMs", "maximum", "ms"),
  /** The CPU time of all servers, per request or event. */
  SERVER_CPU("serverMicros", "server CPU", "us"),
  /** The CPU time of the load generator, per request or event. */
  CLIENT_CPU("clientMicros", "client CPU", "us"),
  SERVER_PERCENT("serverPercent", "server CPU", "%"),
  /** The CPU use of all unrelated processes, in percent of one core. */
  FOREIGN("foreignPercent", "foreign CPU", "%"),
  /**
   * The CPU use of the JIT compilers of the servers and the load generator, in percent of one core.
   */
  COMPILER("compilerPercent", "JIT CPU", "%"),
  /** The time of the fsyncs and round trips that a request cannot avoid. */
  FLOOR("floorMs", "floor", "ms"),
  REQUESTS("requests", "requests", ""),
  ROUND_TRIPS("roundTrips", "round trips", ""),
  ERRORS("errors", "errors", ""),
  /** How long the background work of a phase took. */
  WORK_SECONDS("workSeconds", "duration", "s"),
  /** The snapshots that all nodes together took during a phase. */
  SNAPSHOTS("snapshots", "snapshots", ""),
  /** The throughput during background work, in percent of the throughput before it. */
  THROUGHPUT_SHARE("throughputPercent", "share of throughput", "%"),
  ARRIVED("arrived", "notifications", ""),
  LOAD_PER_SECOND("loadPerSecond", "loading", "/s"),
  START_SECONDS("startSeconds", "time until ready", "s"),
  NODE_CPU_SECONDS("nodeCpuSeconds", "CPU per node", "s"),
  RESTART_SECONDS("restartSeconds", "restart", "s"),
  /** The live objects after a full garbage collection. */
  HEAP("heapBytes", "heap", "MiB"),
  RESIDENT("resident", "memory", "MiB"),
  RESIDENT_EMPTY("residentEmpty", "memory when empty", "MiB"),
  RESIDENT_LOADED("residentLoaded", "memory after loading", "MiB"),
  RESIDENT_AT_REST("residentAtRest", "memory at rest", "MiB"),
  RESIDENT_RESTARTED("residentRestarted", "memory after restart", "MiB"),
  BYTES_PER_ENTRY("bytesPerEntry", "memory per entry", "B"),
  DISK("diskBytes", "disk", "MiB");

  /** The highest value of {@link #COMPILER} at which the compilers count as settled. */
  public static final int MAX_SETTLED_PERCENT = 10;

  private final String field;
  private final String label;
  private final String unit;

  Metric(String field, String label, String unit) {
    this.field = field;
    this.label = label;
    this.unit = unit;
  }

  String label() {
    return label;
  }

  /** Returns how many times better the first value is than the second. */
  double advantage(double first, double second) {
    return unit.equals("/s") || this == THROUGHPUT_SHARE ? first / second : second / first;
  }

  /** Formats a value with its unit. Sizes are measured in bytes and printed in MiB. */
  String format(double value) {
    if (this == SNAPSHOTS || this == ERRORS) {
      return String.format(Locale.ROOT, "%,.0f", value);
    }
    String number = Spread.format(unit.equals("MiB") ? value / (1 << 20) : value);
    return (number + (unit.equals("/s") ? "" : " ") + unit).strip();
  }

  @Override
  public String toString() {
    return field;
  }
}
