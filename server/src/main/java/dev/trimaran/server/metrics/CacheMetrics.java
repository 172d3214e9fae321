package dev.trimaran.server.metrics;

import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.model.CacheStats;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.function.ToLongFunction;

/** The metrics of a cache. Each value is read at scrape time. */
public final class CacheMetrics {

  private final CacheNode node;

  public CacheMetrics(CacheNode node) {
    this.node = node;
  }

  /**
   * Returns the totals of {@code INFO commandstats}. Durations cover only a command's execution.
   */
  public RequestCounts requests() {
    return node.metrics().commands().stream()
        .map(each ->
            new RequestCounts(
                each.calls() + each.rejected(),
                each.failed() + each.rejected(),
                each.calls(),
                each.micros()))
        .reduce(RequestCounts.NONE, RequestCounts::plus);
  }

  /** Registers all metrics. */
  public void register(PrometheusRegistry registry) {
    gauge(registry, "clients", "Clients connected.", CacheStats::clients);
    counter(registry, "clients_accepted", "Clients accepted.", CacheStats::accepted);
    counter(
        registry,
        "clients_refused",
        "Clients rejected because the connection limit was reached.",
        CacheStats::refusedClients);
    counter(registry, "commands", "Commands executed.", CacheStats::commands);
    gauge(registry, "keys", "Number of keys.", CacheStats::keys);
    gauge(registry, "volatile_keys", "Number of keys with a TTL.", CacheStats::volatileKeys);
    gauge(
        registry,
        "used_bytes",
        "Memory used by entries and indexes, in bytes.",
        CacheStats::usedBytes);
    gauge(
        registry,
        "max_bytes",
        "Effective memory limit in bytes: maxmemory or the cache's share of the heap, whichever is"
            + " lower.",
        CacheStats::maxBytes);
    counter(registry, "hits", "Lookups that found a key.", CacheStats::hits);
    counter(registry, "misses", "Lookups that did not find a key.", CacheStats::misses);
    counter(
        registry, "expired_keys", "Keys removed because their TTL expired.", CacheStats::expired);
    counter(registry, "evicted_keys", "Keys evicted to free memory.", CacheStats::evicted);
    gauge(
        registry,
        "append_log_bytes",
        "Size of the append-only log, in bytes.",
        CacheStats::logBytes);
    gauge(
        registry,
        "last_save_timestamp_seconds",
        "Start time of the last successful snapshot, in seconds since the Unix epoch.",
        stats -> stats.lastSaveMs() / 1000);
    registry.register(
        new RingMetrics(
            () -> node.ring().<Map<String, Long>>map(RingStatus::numbers).orElse(Map.of())));
    registry.register(new RedisMetrics(node));
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToLongFunction<CacheStats> value) {
    GaugeWithCallback.builder()
        .name("trimaran_cache_" + name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsLong(node.stats())))
        .register(registry);
  }

  private void counter(
      PrometheusRegistry registry, String name, String help, ToLongFunction<CacheStats> value) {
    CounterWithCallback.builder()
        .name("trimaran_cache_" + name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsLong(node.stats())))
        .register(registry);
  }
}
