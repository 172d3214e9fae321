package dev.trimaran.client.cache;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Chooses the node for a key. Every node forwards requests, so an outdated choice costs time but is
 * never wrong. This class is thread-safe, but only one thread may call {@link #update}.
 */
final class Routes {

  /** After this many older tables in a row, the cluster has evidently been created again. */
  private static final int MAX_OLDER_TABLES = 16;

  /** The nodes' addresses, and the address of each shard's primary or an empty string. */
  private record Table(
      long version, List<String> nodes, List<String> primaries, Set<String> unavailable) {
    int shard(byte[] key) {
      return primaries.size() == 1 ? 0 : HashSlots.of(key) * primaries.size() / HashSlots.COUNT;
    }
  }

  private volatile Table table = new Table(0, List.of(), List.of(""), Set.of());
  private int olderTables;

  /** The nodes to avoid, numbered in the order of their latest failures. */
  private final Map<String, Long> failed = new ConcurrentHashMap<>();

  private final AtomicLong failures = new AtomicLong();

  /** Returns the key's primary, else any working node, else the node that failed longest ago. */
  String choose(byte[] key, List<String> configured) {
    Table known = table;
    String primary = known.primaries.get(known.shard(key));
    if (!primary.isEmpty() && !hasFailed(primary)) {
      return primary;
    }
    return hasFailed(configured.getFirst())
        ? Collections.min(
            nodes(configured), Comparator.comparing(node -> failed.getOrDefault(node, 0L)))
        : configured.getFirst();
  }

  int shard(byte[] key) {
    return table.shard(key);
  }

  /**
   * Returns the key's primary, or an empty string if that is unknown or the shard is known to be
   * unavailable.
   */
  String servingPrimary(byte[] key) {
    Table known = table;
    int shard = known.shard(key);
    return known.unavailable.contains(Integer.toString(shard)) ? "" : known.primaries.get(shard);
  }

  List<String> nodes(List<String> configured) {
    return Stream.concat(configured.stream(), table.nodes().stream()).distinct().toList();
  }

  boolean hasFailed(String node) {
    return failed.containsKey(node);
  }

  void markFailed(String node) {
    failed.put(node, failures.incrementAndGet());
  }

  void markWorking(String node) {
    failed.remove(node);
  }

  /** Applies a node's reply to {@code RING SHOW}. */
  void update(String from, RingReply ring) {
    Map<String, String> addresses = new LinkedHashMap<>();
    ring.parts("nodes").forEach(node -> addresses.put(node.text("name"), node.text("plain")));
    List<String> primaries =
        ring.parts("vnodes").stream()
            .map(shard -> addresses.getOrDefault(shard.text("primary"), ""))
            .toList();
    if (ring.list("unavailable").size() == primaries.size()) {
      markFailed(from);
    } else {
      markWorking(from);
    }
    // Behind a forwarded port, the advertised addresses may belong to entirely different servers.
    boolean isUsable = from.equals(addresses.get(ring.text("self"))) && !primaries.isEmpty();
    if (isUsable
        && (ring.number("version") >= table.version() || ++olderTables > MAX_OLDER_TABLES)) {
      table =
          new Table(
              ring.number("version"),
              List.copyOf(addresses.values()),
              primaries,
              Set.copyOf(ring.texts("unavailable")));
      olderTables = 0;
    }
  }
}
