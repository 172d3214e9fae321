package dev.trimaran.server.dashboard;

import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.events.node.log.ProjectionReports;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.events.EventServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** This node's metrics for the dashboard. They are collected on demand, at most once per second. */
final class NodeReport {

  private static final long REFRESH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Every node parses the report of every node ten times per second. */
  private static final int MAX_LIST_BYTES = 128 << 10;

  private static final Map<String, String> RING_FIELDS =
      Map.of(
          "nodes",
          "ring_nodes",
          "vnodes",
          "ring_vnodes",
          "unavailable",
          "ring_vnodes_unavailable",
          "degraded",
          "ring_vnodes_degraded",
          "tooFull",
          "ring_too_full_to_replace_node");

  /** The metrics that are slow to collect, and the time at which their collection started. */
  private record Sample(Map<String, Object> metrics, long nanos) {}

  private final Dashboard.Systems systems;
  private final @Nullable CacheRoutes keys;
  private final @Nullable StreamRoutes streams;
  private final AtomicBoolean isGathering = new AtomicBoolean();
  private volatile Sample latest = new Sample(Map.of(), System.nanoTime());
  private volatile long gatheredNanos = System.nanoTime() - REFRESH_INTERVAL_NANOS;

  /**
   * Creates a report without collecting any metrics yet.
   *
   * @param keys access to the cache, or null if key names must not be shown
   * @param streams access to the event store, or null if its contents must not be shown
   */
  NodeReport(
      Dashboard.Systems systems, @Nullable CacheRoutes keys, @Nullable StreamRoutes streams) {
    this.systems = systems;
    this.keys = keys;
    this.streams = streams;
  }

  /**
   * Returns the most recently collected metrics, with their age in the field {@code ageMs}. Metrics
   * that are not available are omitted. This method never blocks, because a slow response would
   * make the dashboard show this node as unresponsive.
   */
  Map<String, Object> metrics() {
    if (System.nanoTime() - gatheredNanos >= REFRESH_INTERVAL_NANOS
        && !isGathering.getAndSet(true)) {
      Thread.startVirtualThread(this::gather);
    }
    Sample sample = latest;
    Map<String, Object> metrics = new HashMap<>(sample.metrics());
    metrics.put("ageMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sample.nanos()));
    CacheServer cache = systems.cache();
    if (cache != null && cache.isRunning() && !cache.stats().equals(CacheStats.NONE)) {
      metrics.put("cache", cache.stats());
      metrics.put("isCacheNearlyFull", cache.metrics().isNearlyFull());
      cache.ringNodesAlive().ifPresent(alive -> metrics.put("ringNodesAlive", alive));
      cache.ring().ifPresent(ring -> metrics.put("ring", summary(ring)));
    }
    return metrics;
  }

  /** Returns the fields of {@code INFO ring} that determine whether the cache is serving. */
  private static Map<String, Long> summary(RingStatus ring) {
    Map<String, Long> summary = new HashMap<>();
    RING_FIELDS.forEach((name, field) -> summary.put(name, ring.numbers().get(field)));
    return summary;
  }

  private void gather() {
    try {
      long startNanos = System.nanoTime();
      Map<String, Object> next = new HashMap<>();
      addCache(next);
      addEvents(next);
      latest = new Sample(next, startNanos);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      gatheredNanos = System.nanoTime();
      isGathering.set(false);
    }
  }

  private void addCache(Map<String, Object> next) {
    try {
      if (keys != null) {
        next.put("hot", keys.topKeys("HOTKEYS"));
        next.put("big", keys.topKeys("BIGKEYS"));
      }
    } catch (RejectedRequestException e) {
      next.put("cacheTrouble", String.valueOf(e.getMessage()));
    }
  }

  private void addEvents(Map<String, Object> next) throws InterruptedException {
    EventServer server = systems.events();
    if (server == null) {
      return;
    }
    next.put("events", server.parts().reader().nextPosition());
    next.put("streams", server.parts().heads().streamCount());
    if (streams != null) {
      streams.groups().ifPresent(groups -> next.put("groups", shortened(groups)));
      List<ProjectionReports.Report> reports = server.parts().projections().all();
      next.put(
          "projections",
          shortened(reports.stream().map(report -> withLag(report, server)).toList()));
    }
  }

  private static ObjectNode withLag(ProjectionReports.Report report, EventServer server) {
    ObjectNode fields = Request.JSON.valueToTree(report);
    report.lagMs(server.parts().reader()).ifPresent(lagMs -> fields.put("lagMs", lagMs));
    return fields;
  }

  /** Returns as many leading items as fit into {@link #MAX_LIST_BYTES} of JSON. */
  static List<Object> shortened(List<?> items) {
    List<Object> kept = new ArrayList<>();
    long bytes = 0;
    for (Object item : items) {
      bytes += Request.JSON.writeValueAsBytes(item).length;
      if (bytes > MAX_LIST_BYTES) {
        break;
      }
      kept.add(item);
    }
    return kept;
  }
}
