package dev.trimaran.benchmarks.latency;

import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;

/** One kind of background work in one system. The phases run in this order. */
public enum LatencyPhase {
  CACHE_STEADY("cache", "steady", "steady"),
  CACHE_SNAPSHOT("cache", "snapshot", "snapshot"),
  CACHE_SATURATED("cache", "saturated", "snapshot at saturation"),
  CACHE_REWRITE("cache", "rewrite", "rewrite of the log"),
  CACHE_SORTED_SET("cache", "sorted-set", "snapshot with a large sorted set"),
  CACHE_RESTART("cache", "restart", "restart"),
  CACHE_EVICTION("cache", "eviction", "full and evicting"),
  CLUSTER_SNAPSHOT("cache-cluster", "snapshot", "snapshot"),
  CLUSTER_STOP("cache-cluster", "stop", "a node stops"),
  CLUSTER_RETURN("cache-cluster", "return", "a node returns"),
  CLUSTER_ADD("cache-cluster", "add", "a node is added"),
  CLUSTER_KILL("cache-cluster", "kill", "a node is killed"),
  KV_STEADY("kv", "steady", "steady"),
  KV_COMPACTION("kv", "compaction", "compaction"),
  KV_SNAPSHOT("kv", "snapshot", "snapshot"),
  EVENTS_STEADY("events", "steady", "steady, with merges"),
  EVENTS_SCAVENGE("events", "scavenge", "scavenge");

  private final String system;
  private final String option;
  private final String title;

  LatencyPhase(String system, String option, String title) {
    this.system = system;
    this.option = option;
    this.title = title;
  }

  /** Returns the value of {@code --systems} that selects this phase. */
  public String system() {
    return system;
  }

  /** Returns the value of {@code --phases} that selects this phase. */
  public String option() {
    return option;
  }

  public Row row() {
    String name = system + ", " + title;
    if (this == CACHE_RESTART) {
      return Row.of(
          name, Metric.RESTART_SECONDS, Metric.RESIDENT_LOADED, Metric.RESIDENT_RESTARTED);
    }
    return Row.of(name, this == CACHE_SATURATED ? Metric.THROUGHPUT_SHARE : Metric.MAX);
  }
}
