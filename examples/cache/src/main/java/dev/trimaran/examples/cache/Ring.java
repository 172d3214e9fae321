package dev.trimaran.examples.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.trimaran.testcluster.TrimaranCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;
import redis.clients.jedis.util.SafeEncoder;

/** Inspects and changes the hash ring, with commands that also work in redis-cli. */
final class Ring implements AutoCloseable {

  private static final int SLOTS = 16_384;
  private static final int TIMEOUT_MS = 60_000;

  record Location(long slot, long shard, String primary, String replica) {
    @Override
    public String toString() {
      return "slot %s, shard %s, primary %s, replica %s".formatted(slot, shard, primary, replica);
    }
  }

  private final TrimaranCluster cluster;
  private final Map<String, Jedis> clients = new HashMap<>();

  Ring(TrimaranCluster cluster) {
    this.cluster = cluster;
  }

  Jedis client(String node) {
    return clients.computeIfAbsent(
        node, name -> new Jedis(cluster.node(name).redisUri(), TIMEOUT_MS));
  }

  Location locate(String key) {
    Object reply = call("n1", "RING", "LOOKUP", key);
    String primary = (String) field(reply, "primary");
    var replicas = list(reply, "in-sync").stream().filter(node -> !node.equals(primary));
    String replica = (String) replicas.findFirst().orElseThrow();
    return new Location(
        (long) field(reply, "slot"), (long) field(reply, "vnode"), primary, replica);
  }

  /** A key's CRC16 selects its slot, and each shard covers an equal range of slots. */
  List<String> primaries(List<String> keys) {
    List<?> shards = list(call("n1", "RING", "SHOW"), "vnodes");
    return keys.stream()
        .map(key -> shards.get(JedisClusterCRC16.getSlot(key) * shards.size() / SLOTS))
        .map(shard -> (String) field(shard, "primary"))
        .toList();
  }

  /** Returns the result of gossip about a node, as n1 knows it: alive, suspect or dead. */
  String health(String node) {
    return (String) field(describe(node), "health");
  }

  void add(String node) {
    call("n1", "RING", "ADD", node);
    Narration.await(node + " has shards", () -> (long) field(describe(node), "in-sets-of") > 0);
    awaitRebalancing();
  }

  void remove(String node) {
    call("n1", "RING", "REMOVE", node);
    Narration.await(node + " is empty", () -> (long) field(describe(node), "in-sets-of") == 0);
    awaitRebalancing();
  }

  void awaitRebalancing() {
    Narration.await(
        "the ring is balanced",
        () -> total("ring_vnodes_moving") == 0 && total("ring_resyncs_running") == 0);
  }

  /** Makes the primary compare each key that is read through n1 with its replicas. */
  void useQuorumReads() {
    call("n1", "CLIENT", "CONSISTENCY", "READ", "QUORUM");
  }

  /** Removes a key from one replica without notifying its primary. */
  void damage(String node, String key) {
    call(node, "DEBUG", "EVICT", key);
  }

  /** Looks into a node's own memory. The digest of a missing key is all zeros. */
  boolean stores(String node, String key) {
    return !List.of("0".repeat(40)).equals(call(node, "DEBUG", "DIGEST-VALUE", key));
  }

  /** Adds up a field of INFO over all nodes. */
  long total(String name) {
    return cluster.nodes().stream()
        .flatMap(node -> client(node.name()).info("everything").lines())
        .filter(line -> line.startsWith(name + ":"))
        .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1)))
        .reduce(Long::sum)
        .orElseThrow();
  }

  private Object describe(String node) {
    return list(call("n1", "RING", "SHOW"), "nodes").stream()
        .filter(each -> field(each, "name").equals(node))
        .findFirst()
        .orElseThrow();
  }

  private Object call(String node, String command, String... arguments) {
    return SafeEncoder.encodeObject(
        client(node).sendCommand(() -> command.getBytes(UTF_8), arguments));
  }

  /** In a reply, names and values alternate. */
  private static Object field(Object reply, String name) {
    List<?> words = (List<?>) reply;
    return requireNonNull(words.get(words.indexOf(name) + 1));
  }

  private static List<?> list(Object reply, String name) {
    return (List<?>) field(reply, name);
  }

  @Override
  public void close() {
    clients.values().forEach(Jedis::close);
  }
}
