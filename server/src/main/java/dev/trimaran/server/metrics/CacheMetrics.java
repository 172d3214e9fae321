package dev.trimaran.server.metrics;

import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.model.CacheStats;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.concurrent.TimeUnit;

/** The metrics of a cache. Each value is read at scrape time. */
public final class CacheMetrics implements MultiCollector {

  private final CacheNode node;

  public CacheMetrics(CacheNode node) {
    this.node = node;
  }

  /**
   * Returns the totals of {@code INFO commandstats}. Durations cover only a command's execution.
   */
  public RequestCounts requests() {
    ServerFigures metrics = node.metrics();
    long calls = 0;
    long rejected = 0;
    long failed = 0;
    long micros = 0;
    for (ServerFigures.OfCommand command : metrics.commands()) {
      calls += command.calls();
      rejected += command.rejected();
      failed += command.failed();
      micros += command.micros();
    }
    return new RequestCounts(
        calls + rejected, failed + rejected, calls, micros, new LatencyCounts(metrics.latency()));
  }

  /** Returns whether the cache is close to its memory limit, and cannot evict keys. */
  public boolean isNearlyFull() {
    return node.metrics().fields().getOrDefault("maxmemory_nearly_full", 0L) == 1;
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("trimaran_cache_");
    CacheStats stats = node.stats();
    samples.gauge("clients", "Clients connected.", stats.clients());
    samples.counter("clients_accepted", "Clients accepted.", stats.accepted());
    samples.counter(
        "clients_refused",
        "Clients rejected because the connection limit was reached.",
        stats.refusedClients());
    samples.counter("commands", "Commands executed.", stats.commands());
    samples.gauge("keys", "Number of keys.", stats.keys());
    samples.gauge("volatile_keys", "Number of keys with a TTL.", stats.volatileKeys());
    samples.gauge("used_bytes", "Memory used by entries and indexes, in bytes.", stats.usedBytes());
    samples.gauge(
        "max_bytes",
        "Effective memory limit in bytes: maxmemory or the cache's share of the heap, whichever is"
            + " lower.",
        stats.maxBytes());
    samples.gauge(
        "nearly_full",
        "1 if the cache has filled 90% of its memory limit and cannot evict keys, otherwise 0.",
        isNearlyFull() ? 1 : 0);
    samples.counter("hits", "Lookups that found a key.", stats.hits());
    samples.counter("misses", "Lookups that did not find a key.", stats.misses());
    samples.counter("expired_keys", "Keys removed because their TTL expired.", stats.expired());
    samples.counter("evicted_keys", "Keys evicted to free memory.", stats.evicted());
    samples.gauge("append_log_bytes", "Size of the append-only log, in bytes.", stats.logBytes());
    samples.gauge(
        "last_save_timestamp_seconds",
        "Start time of the last successful snapshot, in seconds since the Unix epoch.",
        TimeUnit.MILLISECONDS.toSeconds(stats.lastSaveMs()));
    node.ring()
        .ifPresent(
            ring -> ring.numbers().forEach((field, value) -> ringField(samples, field, value)));
    RedisMetrics.addTo(samples.withPrefix("redis_"), node);
    return samples.all();
  }

  private static void ringField(Samples samples, String field, long value) {
    String help = "The field " + field + " of INFO ring.";
    if (field.endsWith("_total")) {
      samples.counter(field.substring(0, field.lastIndexOf('_')), help, value);
    } else {
      samples.gauge(field, help, value);
    }
  }
}
