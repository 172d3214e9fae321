package dev.trimaran.server.metrics;

import com.sun.management.OperatingSystemMXBean;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.node.CacheNode;
import java.lang.management.ManagementFactory;
import java.util.Map;

/** The metrics of a cache, under the names that redis_exporter uses for Redis. */
final class RedisMetrics {

  /**
   * The names that redis_exporter uses for {@code INFO} fields. A gauge that is not listed here is
   * exported under its field name.
   */
  private static final Map<String, String> GAUGES =
      Map.of(
          "maxclients", "max_clients",
          "used_memory", "memory_used_bytes",
          "used_memory_peak", "memory_used_peak_bytes",
          "maxmemory", "config_maxmemory",
          "maxmemory_effective", "memory_max_bytes",
          "rdb_last_save_time", "rdb_last_save_timestamp_seconds");

  /**
   * The {@code INFO} fields that redis_exporter also exports under a second name, because it reads
   * the same value with {@code CONFIG GET}.
   */
  private static final Map<String, String> SETTINGS = Map.of("maxclients", "config_maxclients");

  private static final Map<String, String> COUNTERS =
      Map.of(
          "total_connections_received", "connections_received",
          "total_commands_processed", "commands_processed",
          "total_net_input_bytes", "net_input_bytes",
          "total_net_output_bytes", "net_output_bytes",
          "rejected_connections", "rejected_connections",
          "evicted_clients", "evicted_clients",
          "expired_keys", "expired_keys",
          "evicted_keys", "evicted_keys",
          "keyspace_hits", "keyspace_hits",
          "keyspace_misses", "keyspace_misses");

  private static final double MICROS_PER_SECOND = 1e6;

  private RedisMetrics() {}

  static void addTo(Samples samples, CacheNode node) {
    boolean up = !node.stopped().isDone();
    samples.gauge("up", "Whether the cache is running, 1 or 0.", up ? 1 : 0);
    if (up) {
      ServerFigures statistics = node.metrics();
      statistics.fields().forEach((field, value) -> field(samples, field, value));
      statistics.commands().forEach(command -> command(samples, command));
      statistics.databases().forEach(database -> database(samples, database));
      memory(samples);
      int clustered = node.ring().isPresent() ? 1 : 0;
      samples.gauge(
          "cluster_enabled", "Whether the cache is part of a cluster, 1 or 0.", clustered);
      node.ring().ifPresent(ring -> cluster(samples, ring.numbers()));
    }
  }

  private static void field(Samples samples, String field, long value) {
    String help = "The field " + field + " of INFO.";
    String counter = COUNTERS.get(field);
    if (counter != null) {
      samples.counter(counter, help, value);
    } else {
      samples.gauge(GAUGES.getOrDefault(field, field), help, value);
    }
    String setting = SETTINGS.get(field);
    if (setting != null) {
      samples.gauge(setting, help, value);
    }
  }

  private static void command(Samples samples, ServerFigures.OfCommand command) {
    String[] labels = {"cmd", command.name()};
    samples.counter("commands", "Calls of a command.", command.calls(), labels);
    samples.counter(
        "commands_duration_seconds",
        "Total time spent in a command, in seconds.",
        command.micros() / MICROS_PER_SECOND,
        labels);
    samples.counter(
        "commands_rejected_calls", "Calls rejected before execution.", command.rejected(), labels);
    samples.counter(
        "commands_failed_calls", "Calls that returned an error.", command.failed(), labels);
  }

  private static void database(Samples samples, ServerFigures.OfDatabase database) {
    String[] labels = {"db", "db" + database.number()};
    samples.gauge("db_keys", "Number of keys in a database.", database.keys(), labels);
    samples.gauge(
        "db_keys_expiring",
        "Number of keys with a TTL in a database.",
        database.expiring(),
        labels);
  }

  private static void memory(Samples samples) {
    long total =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    samples.gauge("total_system_memory_bytes", "Memory of the machine or container.", total);
    Long resident = ProcessFiles.fields("self/status").get("VmRSS");
    if (resident != null) {
      samples.gauge("memory_used_rss_bytes", "Resident memory of the process.", resident);
    }
  }

  /** Adds the values that {@code CLUSTER INFO} reports. */
  private static void cluster(Samples samples, Map<String, Long> ring) {
    Long shards = ring.get("ring_vnodes");
    Long unavailable = ring.get("ring_vnodes_unavailable");
    Long nodes = ring.get("ring_nodes");
    if (shards == null || unavailable == null || nodes == null) {
      return; // This node has not received the cluster's state yet.
    }
    long failed = unavailable * Slots.COUNT / shards;
    samples.gauge(
        "cluster_state", "1 if any slot has a primary, otherwise 0.", failed < Slots.COUNT ? 1 : 0);
    samples.gauge("cluster_slots_ok", "Slots with a primary.", Slots.COUNT - failed);
    samples.gauge("cluster_slots_fail", "Slots without a primary.", failed);
    samples.gauge("cluster_known_nodes", "Number of nodes in the cluster.", nodes);
  }
}
