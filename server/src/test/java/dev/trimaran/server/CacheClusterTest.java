package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/** In-process servers that form a cache cluster and replicate its ownership table with Raft. */
class CacheClusterTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String WHOLE = "--cache-shards=1";

  @TempDir Path directory;

  private InProcessCluster cluster;

  @BeforeEach
  void create() {
    cluster = new InProcessCluster(directory, 3);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Jedis client(int node) {
    return new Jedis("127.0.0.1", cluster.port(node, Port.CACHE), (int) TIMEOUT.toMillis());
  }

  private void assertHolds(int node, String value) {
    try (Jedis client = client(node)) {
      assertThat(client.get("key")).isEqualTo(value);
    }
  }

  private HttpResponse<String> get(int node, Port port, String path) throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
          HttpRequest.newBuilder(URI.create("http://" + cluster.address(node, port) + path))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  /** Polls for a sample, because a node refreshes its cluster metrics only once per heartbeat. */
  private String awaitMetric(int node, String sample) throws Exception {
    Await.asserted(() -> assertThat(get(node, Port.CLIENT, "/metrics").body()).contains(sample));
    return get(node, Port.CLIENT, "/metrics").body();
  }

  @Test
  @Tag("slow")
  void aStandaloneCacheBecomesReplicatedInAnExistingKvCluster() throws Exception {
    cluster.start(1, "--roles=kv,cache");
    cluster.start(2, "--roles=kv");
    cluster.start(3, "--roles=kv");
    cluster.awaitReady();
    try (Jedis client = client(1)) {
      client.set("key", "old");
    }
    cluster.close();
    cluster.startAll("--roles=kv,cache", WHOLE, "--initial-cluster-state=existing");
    assertThat(get(2, Port.CLIENT, "/readyz?verbose").body()).contains("[+]cache ok");
    assertThat(awaitMetric(2, "trimaran_cache_ring_nodes 3"))
        .containsPattern("etcd_network_peer_sent_bytes_total\\{To=\"\\w+\"} [1-9]")
        .containsPattern("etcd_network_peer_received_bytes_total\\{From=\"\\w+\"} [1-9]")
        .contains("etcd_network_peer_round_trip_time_seconds_bucket{To=")
        .contains("trimaran_cache_ring_nodes 3", "trimaran_cache_ring_takeovers_total ");
    cluster.stop(1);
    assertHolds(3, "old");
  }

  @Test
  @Tag("slow")
  void onlyAMemberThatIsDownCanBeRemovedBelowTheMinimumOfReplicas() {
    cluster.startAll("--roles=kv,cache", WHOLE, "--cache-copies=3", "--cache-min-copies=3");
    try (Jedis client = client(1)) {
      // The nodes record their minimum in the table just after they have joined.
      Await.asserted(() -> assertThat(plannedWarning(client)).contains("writes are rejected"));
    }
    var members = MembersGrpc.newBlockingStub(cluster.channel(1, Port.CLIENT));
    var request = RemoveMemberRequest.newBuilder().setMember("n3").build();
    assertThatThrownBy(() -> members.remove(request))
        .hasMessageContainingAll("FAILED_PRECONDITION", "(2) than --cache-min-copies (3)");
    cluster.stop(3);
    assertThat(members.remove(request).getWarning()).contains("writes are rejected");
  }

  private static String plannedWarning(Jedis client) {
    Object plan = client.sendCommand(() -> new byte[] {'R', 'I', 'N', 'G'}, "PLAN", "REMOVE", "n3");
    return SafeEncoder.encodeObject(plan).toString();
  }

  @Test
  @Tag("slow")
  void aNodeIsNotReadyBeforeItsCacheIs() throws Exception {
    cluster.start(1, "--roles=kv,events,cache", WHOLE);
    cluster.start(2, "--roles=kv,events");
    join(cluster.node(1).ready());
    for (Port port : List.of(Port.CLIENT, Port.EVENTS)) {
      HttpResponse<String> reply = get(1, port, "/readyz");
      assertThat(reply.statusCode()).isEqualTo(503);
      assertThat(reply.body()).contains("the cache has not joined its cluster");
    }
    assertThat(get(1, Port.CLIENT, "/readyz?exclude=cache").statusCode()).isEqualTo(200);
    assertThat(get(1, Port.EVENTS, "/health/ready").statusCode()).isEqualTo(204);
  }

  @Test
  @Tag("slow")
  void cacheOnlyVotersRejoinAndNewNodesNeedTheSameShardCount() throws Exception {
    cluster.startAll("--roles=cache", WHOLE);
    try (Jedis client = client(1)) {
      client.set("key", "kept");
    }
    cluster.stop(1);
    String empty = "--data-dir=" + directory.resolve("empty");
    cluster.start(1, "--roles=cache", WHOLE, empty, "--initial-cluster-state=rejoin");
    cluster.awaitReady();
    assertHolds(1, "kept");

    String seeds = "--cache-seeds=" + cluster.address(2, Port.CACHE_BUS);
    // The flag applies only to a new cluster.
    RunningRoles joined =
        cluster.start(
            4, "--cache-shards=256", seeds, "--listen-metrics=" + cluster.address(4, Port.CLIENT));
    cluster.awaitReady();
    assertHolds(4, "kept");
    assertThat(get(4, Port.CLIENT, "/readyz").statusCode()).isEqualTo(200);
    try (Jedis client = client(2)) {
      client.sendCommand(() -> new byte[] {'R', 'I', 'N', 'G'}, "REMOVE", "n4");
    }
    join(joined.anyStopped());
  }
}
