package dev.trimaran.server.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

/**
 * Routine operations on unsharded and sharded clusters of real processes, under a recording load.
 */
@Tag("long")
@Timeout(900)
class CacheOperationsIT {

  private static final List<String> POLICIES =
      List.of(
          "noeviction",
          "allkeys-s3fifo",
          "allkeys-lru",
          "allkeys-lfu",
          "allkeys-random",
          "volatile-lru",
          "volatile-lfu",
          "volatile-random",
          "volatile-ttl");
  private static final int BATCH = 1000;
  private static final long MAX_MEMORY = 20 << 20;
  private static final String SMALL = "v".repeat(16);
  private static final String LARGE = "v".repeat(300);

  /** After a failure, it keeps the nodes' logs and data. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aRollingRestartOfFullNodesEvictsNothing(int vnodes) throws Exception {
    String limit = "--cache-max-memory=" + MAX_MEMORY;
    try (var cluster = new CacheProcesses(directory, vnodes)) {
      cluster.startVoters(limit, "--cache-save=");
      int keys = 0;
      for (; fullest(cluster) < MAX_MEMORY * 0.85; keys += BATCH) {
        write(cluster, keys, keys + BATCH, LARGE);
      }
      try (var load = new RecordingLoad(cluster)) {
        for (String policy : POLICIES) {
          try (Jedis client = cluster.connect(1)) {
            client.configSet("maxmemory-policy", policy);
          }
          for (int node : CacheProcesses.VOTERS) {
            cluster.restart(node, limit, "--cache-save=", "--cache-max-memory-policy=" + policy);
          }
          assertThat(count(cluster, keys, LARGE)).as("keys with %s", policy).isEqualTo(keys);
        }
        load.verify("rolling restarts, " + vnodes + " virtual nodes");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aMillionKeysSurviveAddingAndRemovingANode(int vnodes) throws Exception {
    int keys = 1_000_000;
    try (var cluster = new CacheProcesses(directory, vnodes)) {
      cluster.startVoters("--cache-save=");
      write(cluster, 0, keys, SMALL);
      try (var load = new RecordingLoad(cluster)) {
        cluster.start(4, "--cache-save=");
        cluster.awaitSettled();
        // An unsharded cluster moves data to a new node only when other nodes leave.
        List<String> leaving = vnodes == 1 ? List.of("n1", "n2") : List.of();
        leaving.forEach(name -> cluster.ring("REMOVE", name));
        cluster.await("n4 has data", () -> cluster.info(4, "ring", "ring_keys_held") > keys / 4);
        cluster.awaitSettled();
        leaving.forEach(name -> cluster.ring("ADD", name));
        cluster.ring("REMOVE", "n4");
        cluster.awaitExit(4);
        cluster.awaitSettled();
        load.verify("a million keys, " + vnodes + " virtual nodes");
      }
      assertThat(count(cluster, keys, SMALL)).isEqualTo(keys);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void noKeyReturnsAfterFlushAllDuringAMove(int vnodes) throws Exception {
    int keys = 30_000;
    try (var cluster = new CacheProcesses(directory, vnodes)) {
      cluster.startVoters("--cache-move-rate=1mb");
      write(cluster, 0, keys, LARGE);
      try (var load = new RecordingLoad(cluster);
          Jedis client = cluster.connect(3)) {
        int leaving = cluster.info(1, "ring", "ring_keys_held") > 0 ? 1 : 2;
        long before = resyncBytes(cluster);
        cluster.ring("REMOVE", "n" + leaving);
        cluster.await("data is moving", () -> resyncBytes(cluster) > before + 500_000);
        assertThat(cluster.info(3, "ring", "ring_vnodes_moving")).isPositive();
        load.whileDeleting(client::flushAll);
        cluster.awaitSettled();
        cluster.ring("ADD", "n" + leaving);
        cluster.restart(3 - leaving); // Replicas become primaries, so their data is read too.
        cluster.awaitSettled();
        load.verify("FLUSHALL during a move, " + vnodes + " virtual nodes");
      }
      assertThat(count(cluster, keys, LARGE)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aStandaloneNodeGrowsToThree(int vnodes) throws Exception {
    int keys = 20_000;
    try (var cluster = new CacheProcesses(directory, vnodes)) {
      cluster.startStandalone(1);
      cluster.awaitReady(1);
      write(cluster, 0, keys, SMALL);
      try (var load = new RecordingLoad(cluster)) {
        load.awaitProgress();
        cluster.stop(1);
        cluster.start(1);
        cluster.start(2);
        cluster.start(3);
        cluster.awaitSettled();
        cluster.stop(1);
        load.verify("one node to three, " + vnodes + " virtual nodes");
      }
      assertThat(count(cluster, keys, SMALL)).isEqualTo(keys);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aRollingUpgradeKeepsAllKeys(int vnodes) throws Exception {
    int keys = 20_000;
    try (var cluster = new CacheProcesses(directory, vnodes)) {
      cluster.startRelease("0.2.0");
      write(cluster, 0, keys, LARGE);
      try (var load = new RecordingLoad(cluster)) {
        for (int node : CacheProcesses.VOTERS) {
          load.awaitProgress();
          cluster.restart(node);
        }
        cluster.awaitSettled();
        load.verify("rolling upgrade, " + vnodes + " virtual nodes");
      }
      assertThat(count(cluster, keys, LARGE)).isEqualTo(keys);
    }
  }

  private static long fullest(CacheProcesses cluster) {
    return cluster.running().stream()
        .mapToLong(node -> cluster.info(node, "memory", "used_memory"))
        .max()
        .orElseThrow();
  }

  private static long resyncBytes(CacheProcesses cluster) {
    return cluster.running().stream()
        .mapToLong(node -> cluster.info(node, "ring", "ring_resync_bytes_total"))
        .sum();
  }

  /** The keys have a TTL, so that the volatile policies could evict them too. */
  private static void write(CacheProcesses cluster, int from, int to, String value) {
    try (Jedis client = cluster.connect(1)) {
      for (int first = from; first < to; first += BATCH) {
        Pipeline pipeline = client.pipelined();
        var replies =
            IntStream.range(first, first + BATCH)
                .mapToObj(
                    key -> pipeline.set("key:" + key, value, SetParams.setParams().ex(86_400)))
                .toList();
        pipeline.sync();
        replies.forEach(reply -> assertThat(reply.get()).isEqualTo("OK"));
      }
    }
  }

  /** Returns how many of the first keys have the value. */
  private static long count(CacheProcesses cluster, int keys, String value) {
    long found = 0;
    try (Jedis client = cluster.connect(3)) {
      for (int first = 0; first < keys; first += BATCH) {
        String[] names =
            IntStream.range(first, first + BATCH)
                .mapToObj(key -> "key:" + key)
                .toArray(String[]::new);
        found += client.mget(names).stream().filter(value::equals).count();
      }
    }
    return found;
  }
}
