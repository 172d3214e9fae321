package dev.trimaran.cli.cache;

import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.connection.cache.InfoFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The statistics that a cache node reports.
 *
 * @param keys the number of keys in all databases; in a cluster, on all nodes
 * @param usedBytes the memory used by entries and indexes
 * @param maxBytes the memory limit, or 0 if there is none
 * @param clients the number of connected clients, including this one
 * @param opsPerSecond the number of commands in the last full second
 * @param hits the number of lookups since startup that found their key
 * @param misses the number of lookups since startup that did not find their key
 * @param expiryLagMs the 99th percentile of the delay between a key's expiry time and its removal
 * @param isAppendOnly whether the append-only log is enabled
 * @param warnings what the node's lack of memory endangers, and how to get more
 * @param inRing the node's cluster state, or empty for a standalone cache
 */
public record CacheStatus(
    String endpoint,
    long keys,
    long usedBytes,
    long maxBytes,
    long clients,
    long opsPerSecond,
    long hits,
    long misses,
    long expiryLagMs,
    boolean isAppendOnly,
    List<String> warnings,
    Optional<InRing> inRing) {

  /**
   * The state of a node in its cache cluster. The keys are divided into shards, which are called
   * shards.
   *
   * @param heldKeys the number of keys that the node stores as primary or replica
   * @param primaryOf the number of shards for which the node is the primary
   * @param storedShards the number of shards that the node stores as primary or replica
   * @param tableVersion the version of the ownership table that was used to compute {@code health};
   *     that table assigns shards to nodes
   */
  public record InRing(
      String name,
      long heldKeys,
      long primaryOf,
      long storedShards,
      long tableVersion,
      RingHealth health) {}

  /**
   * Fetches the statistics of the cache at {@code host:port}.
   *
   * @param connection the connection to that address
   * @throws dev.trimaran.client.failure.TrimaranException if the request fails
   */
  public static CacheStatus fetch(String endpoint, CacheConnection connection) {
    Object text = connection.request("INFO", List.of("everything"));
    return of(endpoint, InfoFields.of(String.valueOf(text)));
  }

  static CacheStatus of(String endpoint, Map<String, String> info) {
    long keys = 0;
    for (Map.Entry<String, String> field : info.entrySet()) {
      if (field.getKey().matches("db\\d+")) {
        keys += Long.parseLong(field.getValue().replaceAll("keys=(\\d+),.*", "$1"));
      }
    }
    return new CacheStatus(
        endpoint,
        keys,
        number(info, "used_memory"),
        number(info, info.containsKey("maxmemory_effective") ? "maxmemory_effective" : "maxmemory"),
        number(info, "connected_clients"),
        number(info, "instantaneous_ops_per_sec"),
        number(info, "keyspace_hits"),
        number(info, "keyspace_misses"),
        number(info, "expiry_lag_p99_ms"),
        number(info, "aof_enabled") == 1,
        warnings(endpoint, info),
        Optional.ofNullable(info.get("ring_node")).map(name -> inRing(name, info)));
  }

  private static List<String> warnings(String endpoint, Map<String, String> info) {
    long shards = number(info, "ring_vnodes");
    String remedy =
        shards > 1
            ? "add a node with trimaran ring add"
            : shards == 1
                ? "to use the memory of all nodes, see trimaran ring shard --plan"
                : "raise maxmemory or the heap, or set maxmemory-policy";
    List<String> warnings = new ArrayList<>();
    if (number(info, "maxmemory_nearly_full") == 1) {
      warnings.add(
          "the cache on "
              + info.getOrDefault("ring_node", endpoint)
              + " is nearly full and cannot evict keys, so it will reject writes; "
              + remedy);
    }
    if (number(info, "ring_too_full_to_replace_node") == 1) {
      warnings.add(
          "the cache is too full to replace a failed node, so a failure would leave keys without a replica; "
              + remedy);
    }
    return warnings;
  }

  private static InRing inRing(String name, Map<String, String> info) {
    String waiting = info.getOrDefault("ring_waiting", "");
    return new InRing(
        name,
        number(info, "ring_keys_held"),
        number(info, "ring_primary_of"),
        number(info, "ring_in_sets_of"),
        number(info, "ring_table_version"),
        new RingHealth(
            number(info, "ring_nodes"),
            number(info, "ring_nodes_alive"),
            number(info, "ring_vnodes"),
            number(info, "ring_copies"),
            number(info, "ring_vnodes_unavailable"),
            number(info, "ring_vnodes_degraded"),
            number(info, "ring_vnodes_moving"),
            waiting.isEmpty() ? List.of() : List.of(waiting.split("; ", -1))));
  }

  private static long number(Map<String, String> info, String field) {
    return Long.parseLong(info.getOrDefault(field, "0"));
  }

  /** Returns the hit ratio as a percentage, or a dash if there have been no lookups. */
  public String hitRatio() {
    long lookups = hits + misses;
    return lookups == 0 ? "-" : Math.round(100.0 * hits / lookups) + " %";
  }

  /** Returns the fields for JSON and YAML output. */
  public Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("endpoint", endpoint);
    data.put("keys", keys);
    data.put("used_bytes", usedBytes);
    data.put("max_bytes", maxBytes);
    data.put("clients", clients);
    data.put("ops_per_second", opsPerSecond);
    data.put("hits", hits);
    data.put("misses", misses);
    data.put("expiry_lag_p99_ms", expiryLagMs);
    data.put("append_only", isAppendOnly);
    data.put("warnings", warnings);
    inRing.ifPresent(node -> {
      data.put("name", node.name());
      data.put("held_keys", node.heldKeys());
      data.put("primary_of", node.primaryOf());
      data.put("in_sets_of", node.storedShards());
    });
    return data;
  }
}
