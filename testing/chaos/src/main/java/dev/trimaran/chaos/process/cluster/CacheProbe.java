package dev.trimaran.chaos.process.cluster;

import dev.trimaran.chaos.process.resp.ErrorReply;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Queries the state of the cache cluster with {@code INFO ring} and {@code RING LOOKUP}. */
public final class CacheProbe {

  private static final String DEGRADED = "ring_vnodes_degraded";
  private static final List<String> UNSETTLED_FIELDS =
      List.of("ring_vnodes_unavailable", "ring_vnodes_moving");
  private static final List<String> ALARM_FIELDS =
      List.of("ring_differences_total", "ring_read_repairs_total", "ring_failed_effects_total");

  private CacheProbe() {}

  /** Returns the in-sync replicas of a key, with the primary first. */
  public static List<Node> replicas(ClusterUnderTest cluster, String key) throws IOException {
    try (var client = cluster.members().getFirst().connectToCache()) {
      List<String> words = client.call("RING", "LOOKUP", key).lines().toList();
      List<Node> replicas =
          words.subList(words.indexOf("primary"), words.indexOf("planned")).stream()
              .distinct()
              .flatMap(word -> cluster.nodes().stream().filter(node -> node.name().equals(word)))
              .toList();
      if (replicas.isEmpty()) {
        throw new UnavailableException("the key " + key + " has no in-sync replica: " + words);
      }
      return replicas;
    }
  }

  /** Returns whether a node is the controller, which decides on failovers and data moves. */
  public static boolean isController(Node node) {
    return "1".equals(info(node).get("ring_controller"));
  }

  /** Returns the number of shards whose data has not finished moving. */
  public static int moving(Node node) {
    return Integer.parseInt(info(node).getOrDefault("ring_vnodes_moving", "0"));
  }

  public static int replicationFactor(Node node) {
    return Integer.parseInt(info(node).getOrDefault("ring_copies", "0"));
  }

  /** Starts to change the replication factor. Returns false if the request must be repeated. */
  public static boolean setFactor(Node node, int factor) throws IOException {
    try (var client = node.connectToCache()) {
      client.call("RING", "REPLICATION-FACTOR", Integer.toString(factor));
      return true;
    } catch (ErrorReply e) {
      if (e.text().startsWith("ERR ")) {
        throw e;
      }
      return false;
    }
  }

  static boolean hasJoined(Node node) {
    return !info(node).getOrDefault("ring_run", "0").equals("0");
  }

  static boolean isFullyReplicated(Node node) {
    return "0".equals(info(node).get(DEGRADED));
  }

  /**
   * Returns why the cache has not settled on exactly the given nodes, or an empty string if all
   * shards have their planned replicas and no data is moving.
   *
   * @throws ViolationException if a node has found replicas that differ
   */
  static String unsettledReason(List<Node> nodes) {
    Set<String> versions = new HashSet<>();
    for (Node node : nodes) {
      Map<String, String> info = info(node);
      if (!"1".equals(info.get("ring_ready"))
          || !Integer.toString(nodes.size()).equals(info.get("ring_nodes"))
          || !areZero(info, UNSETTLED_FIELDS)) {
        return node.name() + " is not settled: " + info;
      }
      if (!areZero(info, ALARM_FIELDS)) {
        throw new ViolationException(node.name() + " has found replicas that differ: " + info);
      }
      versions.add(info.get("ring_table_version"));
    }
    return versions.size() == 1 ? "" : "the nodes have different tables: " + versions;
  }

  private static boolean areZero(Map<String, String> info, List<String> fields) {
    return fields.stream().allMatch(field -> "0".equals(info.get(field)));
  }

  /** Returns the node's {@code INFO ring} fields, or an empty map if it does not respond. */
  private static Map<String, String> info(Node node) {
    try (var client = node.connectToCache()) {
      return client.fields("INFO", "ring");
    } catch (IOException e) {
      return Map.of();
    }
  }
}
