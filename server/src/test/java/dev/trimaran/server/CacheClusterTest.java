package dev.trimaran.server;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.base.net.FreePorts;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Servers in this process whose caches are one cluster, with the table on their Raft group. */
class CacheClusterTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String WHOLE = "--cache-vnodes=1";

  private enum Port {
    CLIENT,
    PEER,
    EVENTS,
    PLAIN,
    CLUSTER,
    BUS
  }

  @TempDir Path directory;

  private final Map<Integer, RunningRoles> running = new ConcurrentSkipListMap<>();
  private List<Integer> ports = List.of();

  @BeforeEach
  void pickPorts() throws IOException {
    ports = FreePorts.pick(4 * Port.values().length);
  }

  @AfterEach
  void stopAll() throws InterruptedException {
    List<Thread> closing =
        running.values().stream().map(node -> Thread.ofPlatform().start(node::close)).toList();
    for (Thread thread : closing) {
      thread.join();
    }
    running.clear();
  }

  private int port(int node, Port port) {
    return ports.get((node - 1) * Port.values().length + port.ordinal());
  }

  private String at(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  private RunningRoles start(int node, String... more) throws IOException {
    List<String> words = new ArrayList<>();
    words.add("--name=n" + node);
    words.add("--data-dir=" + directory.resolve("n" + node));
    words.add("--listen-client=" + at(node, Port.CLIENT));
    words.add("--listen-peer=" + at(node, Port.PEER));
    words.add("--events-listen=" + at(node, Port.EVENTS));
    words.add("--cache-listen=" + at(node, Port.PLAIN));
    words.add(
        "--initial-cluster=n1=%s,n2=%s,n3=%s"
            .formatted(at(1, Port.PEER), at(2, Port.PEER), at(3, Port.PEER)));
    words.addAll(List.of(more));
    if (words.stream().anyMatch(word -> word.startsWith("--cache-vnodes"))) {
      words.add("--cache-cluster-listen=" + at(node, Port.CLUSTER));
      words.add("--cache-bus-listen=" + at(node, Port.BUS));
    }
    RunningRoles started =
        RunningRoles.start(
            ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of())));
    running.put(node, started);
    return started;
  }

  private void stop(int node) {
    requireNonNull(running.remove(node)).close();
  }

  private void awaitReady() {
    for (RunningRoles node : running.values()) {
      node.ready()
          .thenCompose(_ -> requireNonNull(node.cache()).ready())
          .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          .join();
    }
  }

  private Jedis client(int node) {
    return new Jedis("127.0.0.1", port(node, Port.PLAIN), (int) TIMEOUT.toMillis());
  }

  private void assertHolds(int node, String value) {
    try (Jedis client = client(node)) {
      assertThat(client.get("key")).isEqualTo(value);
    }
  }

  private HttpResponse<String> get(int node, Port port, String path) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
          HttpRequest.newBuilder(URI.create("http://" + at(node, port) + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  /** Polls for a sample, because a node refreshes its cluster metrics only once per heartbeat. */
  private String awaitMetric(int node, String sample) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    String page;
    do {
      page = get(node, Port.CLIENT, "/metrics").body();
    } while (!page.contains(sample) && System.nanoTime() - deadline < 0);
    return page;
  }

  @Test
  @Tag("long")
  void storesThatNeverHadTheTableBeginItAndTheCacheOfOneGetsCopies() throws Exception {
    start(1, "--roles=kv,cache");
    start(2, "--roles=kv");
    start(3, "--roles=kv");
    for (RunningRoles node : running.values()) {
      assertThat(node.ready()).succeedsWithin(TIMEOUT);
    }
    try (Jedis client = client(1)) {
      client.set("key", "old");
    }
    stopAll();

    // A node with a new role waits for a majority, so the nodes must be started concurrently.
    List<FutureTask<RunningRoles>> starting =
        IntStream.of(3, 2, 1)
            .mapToObj(node ->
                new FutureTask<>(() ->
                    start(node, "--roles=kv,cache", WHOLE, "--initial-cluster-state=existing")))
            .toList();
    starting.forEach(Thread.ofPlatform().daemon()::start);
    starting.forEach(node -> assertThat(node).succeedsWithin(TIMEOUT));
    awaitReady();
    assertThat(get(2, Port.CLIENT, "/readyz?verbose").body()).contains("[+]cache ok");
    assertThat(awaitMetric(2, "trimaran_cache_ring_nodes 3"))
        .containsPattern("etcd_network_peer_sent_bytes_total\\{To=\"\\w+\"} [1-9]")
        .containsPattern("etcd_network_peer_received_bytes_total\\{From=\"\\w+\"} [1-9]")
        .contains("etcd_network_peer_round_trip_time_seconds_bucket{To=")
        .contains("trimaran_cache_ring_nodes 3", "trimaran_cache_ring_takeovers_total ");
    stop(1);
    assertHolds(3, "old");
  }

  @Test
  @Tag("long")
  void aNodeIsNotReadyBeforeItsCacheIs() throws Exception {
    start(1, "--roles=kv,events,cache", WHOLE);
    start(2, "--roles=kv,events");
    assertThat(requireNonNull(running.get(1)).ready()).succeedsWithin(TIMEOUT);
    for (Port port : List.of(Port.CLIENT, Port.EVENTS)) {
      HttpResponse<String> reply = get(1, port, "/readyz");
      assertThat(reply.statusCode()).isEqualTo(503);
      assertThat(reply.body()).contains("the cache has not joined its cluster");
    }
    assertThat(get(1, Port.CLIENT, "/readyz?exclude=cache").statusCode()).isEqualTo(200);
    assertThat(get(1, Port.EVENTS, "/health/ready").statusCode()).isEqualTo(204);
  }

  @Test
  @Tag("long")
  void votersOfTheCacheAloneComeBackAndOthersJoinOrAreRefused() throws Exception {
    for (int node = 1; node <= 3; node++) {
      start(node, "--roles=cache", WHOLE);
    }
    awaitReady();
    try (Jedis client = client(1)) {
      client.set("key", "kept");
    }
    stop(1);
    String empty = "--data-dir=" + directory.resolve("empty");
    start(1, "--roles=cache", WHOLE, empty, "--initial-cluster-state=rejoin");
    awaitReady();
    assertHolds(1, "kept");

    String seeds = "--cache-seeds=" + at(2, Port.BUS);
    assertThat(start(4, "--cache-vnodes=256", seeds).anyStopped())
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(RefusedByClusterException.class)
        .withMessageContaining("--cache-vnodes 1");
    stop(4);
    RunningRoles joined = start(4, WHOLE, seeds, "--listen-metrics=" + at(4, Port.CLIENT));
    awaitReady();
    assertHolds(4, "kept");
    assertThat(get(4, Port.CLIENT, "/readyz").statusCode()).isEqualTo(200);
    try (Jedis client = client(2)) {
      client.sendCommand(() -> new byte[] {'R', 'I', 'N', 'G'}, "REMOVE", "n4");
    }
    assertThat(joined.anyStopped()).succeedsWithin(TIMEOUT);
  }
}
