package dev.trimaran.server.cache;

import static dev.trimaran.server.cache.RecordingLoad.connect;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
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
@Tag("slow")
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

  private static final List<Integer> VOTERS = List.of(1, 2, 3);

  /** The nodes run no key-value store, so its port is free for the metrics and health checks. */
  private static final Port METRICS = Port.CLIENT;

  @SuppressWarnings("NullAway.Init")
  private ClusterUnderTest cluster;

  /** Holds the nodes' logs and data, and is kept if the test fails. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  @Tag("soak")
  void aRollingRestartOfFullNodesEvictsNothing(int shards) throws Exception {
    String limit = "--cache-max-memory=" + MAX_MEMORY;
    prepare(shards);
    startVoters(limit, "--cache-save=", "--cache-max-memory-policy=allkeys-s3fifo");
    int keys = 0;
    for (; fullest() < MAX_MEMORY * 0.85; keys += BATCH) {
      write(keys, keys + BATCH, LARGE);
    }
    try (var load = new RecordingLoad(cluster)) {
      for (String policy : POLICIES.subList(0, Soak.size(2, POLICIES.size()))) {
        try (Jedis client = connect(cluster, 1)) {
          client.configSet("maxmemory-policy", policy);
        }
        for (int node : VOTERS) {
          restart(node, limit, "--cache-save=", "--cache-max-memory-policy=" + policy);
        }
        assertThat(count(keys, LARGE)).as("keys with %s", policy).isEqualTo(keys);
      }
      load.verify("rolling restarts, " + shards + " shards");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  @Tag("soak")
  void allKeysSurviveAddingAndRemovingANode(int shards) throws Exception {
    int keys = Soak.size(50_000, 1_000_000);
    prepare(shards);
    startVoters("--cache-save=");
    write(0, keys, SMALL);
    try (var load = new RecordingLoad(cluster)) {
      start(4, "--cache-save=");
      awaitSettled();
      // An unsharded cluster moves data to a new node only when other nodes leave.
      List<String> leaving = shards == 1 ? List.of("n1", "n2") : List.of();
      leaving.forEach(name -> ring("REMOVE", name));
      cluster.await("n4 has data", () -> info(4, "ring", "ring_keys_held") > keys / 4);
      awaitSettled();
      leaving.forEach(name -> ring("ADD", name));
      ring("REMOVE", "n4");
      assertThat(cluster.layout().server(4).awaitExit(Await.TIMEOUT)).isZero();
      awaitSettled();
      load.verify(keys + " keys, " + shards + " shards");
    }
    assertThat(count(keys, SMALL)).isEqualTo(keys);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void noKeyReappearsAfterFlushAllDuringAMigration(int shards) throws Exception {
    int keys = 30_000;
    prepare(shards);
    startVoters("--cache-move-rate=1mb");
    write(0, keys, LARGE);
    try (var load = new RecordingLoad(cluster);
        Jedis client = connect(cluster, 3)) {
      int leaving = info(1, "ring", "ring_keys_held") > 0 ? 1 : 2;
      long before = resyncBytes();
      ring("REMOVE", "n" + leaving);
      // The other nodes may send their first batches before n3 has applied the new plan.
      cluster.await(
          "data is moving",
          () -> resyncBytes() > before + 500_000 && info(3, "ring", "ring_vnodes_moving") > 0);
      load.whileDeleting(client::flushAll);
      awaitSettled();
      ring("ADD", "n" + leaving);
      restart(3 - leaving); // Replicas become primaries, so their data is read too.
      awaitSettled();
      load.verify("FLUSHALL during a move, " + shards + " shards");
    }
    assertThat(count(keys, LARGE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aStandaloneNodeGrowsToThree(int shards) throws Exception {
    int keys = 20_000;
    prepare(shards);
    launch(1, cluster.layout().standaloneCache(1, cluster.program()));
    cluster.awaitProbe(METRICS, "/readyz");
    write(0, keys, SMALL);
    try (var load = new RecordingLoad(cluster)) {
      load.awaitProgress();
      cluster.shutDown(1);
      start(1);
      start(2);
      start(3);
      awaitSettled();
      cluster.shutDown(1);
      load.verify("one node to three, " + shards + " shards");
    }
    assertThat(count(keys, SMALL)).isEqualTo(keys);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void aRollingUpgradeFromTheLastReleaseKeepsAllKeys(int shards) throws Exception {

    int keys = 20_000;
    prepare(shards);
    Program earlier = TestProgram.release(TestProgram.LAST_RELEASE, "1g");
    VOTERS.forEach(node -> start(earlier, node));
    awaitSettled();
    write(0, keys, LARGE);
    try (var load = new RecordingLoad(cluster)) {
      for (int node : VOTERS) {
        load.awaitProgress();
        restart(node);
      }
      awaitSettled();
      load.verify("rolling upgrade, " + shards + " shards");
    }
    assertThat(count(keys, LARGE)).isEqualTo(keys);
  }

  private long fullest() {
    return cluster.layout().running().stream()
        .mapToLong(node -> info(node, "memory", "used_memory"))
        .max()
        .orElseThrow();
  }

  private long resyncBytes() {
    return cluster.layout().running().stream()
        .mapToLong(node -> info(node, "ring", "ring_resync_bytes_total"))
        .sum();
  }

  /** The keys have a TTL, so that the volatile policies could evict them too. */
  private void write(int from, int to, String value) {
    try (Jedis client = connect(cluster, 1)) {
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
  private long count(int keys, String value) {
    long found = 0;
    try (Jedis client = connect(cluster, 3)) {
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

  private void prepare(int shards) throws IOException {
    var spec =
        new ClusterSpec(
            TestProgram.server(), Set.of(Role.CACHE), 3, shards, false, Duration.ofMinutes(2));
    cluster = ClusterUnderTest.prepare(spec, directory);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void startVoters(String... flags) throws Exception {
    VOTERS.forEach(node -> start(node, flags));
    awaitSettled();
  }

  private void start(int node, String... flags) {
    start(cluster.program().with(flags), node);
  }

  private void start(Program program, int node) {
    // The failure timeout is long, because a busy machine must not cause failovers.
    Program member =
        program.with("--cache-shards=" + cluster.spec().shards(), "--cache-failure-timeout=2s");
    ClusterLayout layout = cluster.layout();
    launch(
        node,
        VOTERS.contains(node)
            ? layout.founder(node, member)
            : layout.cacheNode(node, member, List.of(1)));
  }

  private void launch(int node, Program command) {
    ClusterLayout layout = cluster.layout();
    layout.server(node).start(command.with("--listen-metrics=" + layout.address(node, METRICS)));
  }

  /** Restarts a node as the manual says: it waits only until that node is ready. */
  private void restart(int node, String... flags) throws Exception {
    cluster.shutDown(node);
    start(node, flags);
    String probe = cluster.layout().address(node, METRICS);
    cluster.await(
        "n" + node + " is ready", () -> cluster.connector().httpStatus(probe, "/readyz") == 200);
  }

  /** Waits until all nodes are ready, and every shard is fully replicated on its assigned nodes. */
  private void awaitSettled() throws Exception {
    cluster.awaitProbe(METRICS, "/readyz");
    cluster.await(
        "the ring has settled",
        () -> cluster.layout().running().stream().allMatch(this::seesSettledRing));
  }

  private boolean seesSettledRing(int node) {
    return List.of("unavailable", "degraded", "moving").stream()
        .allMatch(state -> info(node, "ring", "ring_vnodes_" + state) == 0);
  }

  /** Returns a numeric field of a node's {@code INFO}. */
  private long info(int node, String section, String field) {
    try (Jedis client = connect(cluster, node)) {
      return client
          .info(section)
          .lines()
          .filter(line -> line.startsWith(field + ":"))
          .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
          .findFirst()
          .orElseThrow();
    }
  }

  private void ring(String... arguments) {
    try (Jedis client = connect(cluster, 3)) {
      client.sendCommand(() -> "RING".getBytes(UTF_8), arguments);
    }
  }
}
