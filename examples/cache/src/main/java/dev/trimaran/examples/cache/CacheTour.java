package dev.trimaran.examples.cache;

import static dev.trimaran.examples.cache.Narration.await;
import static dev.trimaran.examples.cache.Narration.check;
import static dev.trimaran.examples.cache.Narration.print;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.trimaran.testcluster.TrimaranCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/**
 * Takes a cache cluster through six scenarios, and fails if it observes a wrong result. The servers
 * run in this JVM, and an ordinary Redis client sends all requests to them over loopback.
 */
final class CacheTour {

  private static final List<String> KEYS =
      IntStream.range(0, 1000).mapToObj(number -> "user:" + number).toList();

  private final TrimaranCluster cluster;
  private final Ring ring;
  private final Jedis redis;

  private CacheTour(TrimaranCluster cluster, Ring ring) {
    this.cluster = cluster;
    this.ring = ring;
    redis = ring.client("n1");
  }

  static void main() {
    var servers = TrimaranCluster.builder().nodes(4).shardedCache("--cache-failure-timeout=3s");
    try (var cluster = servers.build().start();
        var ring = new Ring(cluster)) {
      ring.remove("n4"); // This server waits outside the ring until scenario 4.
      var tour = new CacheTour(cluster, ring);
      tour.basics();
      tour.hashing();
      tour.expiry();
      tour.rebalancing();
      tour.readRepair();
      tour.gossip();
    }
  }

  private void basics() {
    IO.println("1. Get, set, delete and statistics");
    print("SET tea 490", redis.set("tea", "490"), "OK");
    print("GET tea", redis.get("tea"), "490");
    print("DEL tea", redis.del("tea"), 1L);
    print("GET tea", redis.get("tea"), null);
    print("hits", ring.total("keyspace_hits"), 1L);
    print("misses", ring.total("keyspace_misses"), 1L);
  }

  private void hashing() {
    IO.println("\n2. Consistent hashing spreads 1,000 keys over 256 shards (virtual nodes)");
    try (var pipeline = redis.pipelined()) {
      KEYS.forEach(key -> pipeline.set(key, valueOf(key)));
    }
    KEYS.subList(0, 3).forEach(key -> print(key, ring.locate(key)));
    printSpread(3);
  }

  private void expiry() {
    IO.println("\n3. A key expires, and is cleaned up although nobody reads it");
    print("SET otp 42 EX 1", redis.set("otp", "42", SetParams.setParams().ex(1)), "OK");
    await("the key expires", () -> ring.total("expired_keys") > 0);
    print("expired keys", ring.total("expired_keys"), 1L);
    print("DBSIZE", redis.dbSize(), (long) KEYS.size());
    print("GET otp", redis.get("otp"), null);
  }

  private void rebalancing() {
    IO.println("\n4. A node joins and another leaves, and only their share of the keys moves");
    rebalance("n4 joins", () -> ring.add("n4"));
    printSpread(4);
    rebalance("n2 leaves", () -> ring.remove("n2"));
    printSpread(3);
  }

  /** With "hash modulo the number of nodes", three quarters of the keys would move. */
  private void rebalance(String step, Runnable change) {
    List<String> before = ring.primaries(KEYS);
    change.run();
    List<String> after = ring.primaries(KEYS);
    long moved =
        IntStream.range(0, KEYS.size()).filter(i -> !before.get(i).equals(after.get(i))).count();
    long percent = Math.round(100.0 * moved / KEYS.size());
    print(step, percent + "% of the keys have a new primary");
    check(percent > 15 && percent < 35, "about a quarter of the keys moves");
    print("lost keys", lostKeys(), 0L);
  }

  private void readRepair() {
    IO.println("\n5. A quorum read repairs a replica");
    String key = KEYS.getFirst();
    String replica = ring.locate(key).replica();
    print(replica + " stores " + key, ring.stores(replica, key), true);
    ring.damage(replica, key);
    print("fault", key + " disappears from the memory of its replica " + replica);
    print(replica + " stores " + key, ring.stores(replica, key), false);

    ring.useQuorumReads();
    print("GET " + key, redis.get(key), valueOf(key));
    await("the replica is repaired", () -> ring.stores(replica, key));
    print("read repairs", ring.total("ring_read_repairs_total"), 1L);
    print(replica + " stores " + key, ring.stores(replica, key), true);
  }

  private void gossip() {
    IO.println("\n6. Gossip suspects a crashed node and declares it dead");
    ring.awaitRebalancing();
    print("n1 considers n3", ring.health("n3"), "alive");
    cluster.node("n3").kill();
    print("fault", "n3 crashes");
    for (String health : List.of("suspect", "dead")) {
      await("n3 is " + health, () -> ring.health("n3").equals(health));
      print("n1 considers n3", health);
    }
    await("the replicas take over", () -> !ring.primaries(KEYS).contains("n3"));
    print("lost keys", lostKeys(), 0L);
  }

  private void printSpread(int nodes) {
    Map<String, Long> keys =
        ring.primaries(KEYS).stream().collect(groupingBy(identity(), TreeMap::new, counting()));
    print("keys per primary", keys);
    long share = KEYS.size() / nodes;
    check(
        keys.values().stream().allMatch(count -> Math.abs(count - share) < share / 4),
        "each node has about " + share + " keys");
  }

  private long lostKeys() {
    List<String> values = redis.mget(KEYS.toArray(String[]::new));
    return IntStream.range(0, KEYS.size())
        .filter(i -> !valueOf(KEYS.get(i)).equals(values.get(i)))
        .count();
  }

  private static String valueOf(String key) {
    return "profile of " + key;
  }
}
