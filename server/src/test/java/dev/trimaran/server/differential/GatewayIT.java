package dev.trimaran.server.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.server.cluster.HttpExchange;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Seeds;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares Trimaran's JSON gateway and metrics with etcd's. The tests share two servers, and always
 * send the same requests to both. The last test stops the Trimaran server.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
@Tag("soak")
class GatewayIT {

  @TempDir static Path directory;

  private static final int OPERATIONS = Integer.getInteger("differential.operations", 300);
  private static final int STOP_ATTEMPTS = 10;

  /** etcd's metrics that docs/reference/etcd-compatibility.md lists as absent. */
  private static final String ABSENT =
      "(go|promhttp|os_fd|process_virtual_memory_max|etcd_(grpc_proxy|snap|disk_(backend|defrag|wal_write)"
          + "|mvcc_(txn|hash|db_open)|debugging_(auth|disk|snap|store|lease_ttl"
          + "|mvcc_(txn|db_compaction|index_compaction|pending_events|total_put_size))"
          + "|server_(client_requests|go_version|health|heartbeat|learner|read_indexes|slow|snapshot))).*";

  /** Metrics whose values follow from the requests alone. */
  private static final String EQUAL =
      "etcd_(server_(has_leader|is_leader|is_learner|leader_changes_seen_total)"
          + "|mvcc_(put|delete)_total|debugging_(lease_(granted|revoked)_total"
          + "|mvcc_(keys_total|current_revision|compact_revision))).*"
          + "|grpc_server_(started|handled|msg_received|msg_sent)_total.*\"(Put|Txn|LeaseGrant|Lock)\".*";

  private static final List<ClusterUnderTest> RUNNING = new ArrayList<>();
  private static ClusterUnderTest etcd;
  private static ClusterUnderTest ours;

  @BeforeAll
  static void start() throws Exception {
    TestProgram.assumeEtcd();
    etcd = TestProgram.startHealthy(Program.etcd(), 1, directory);
    RUNNING.add(etcd);
    ours = TestProgram.startHealthy(TestProgram.trimaran(), 1, directory);
    RUNNING.add(ours);
  }

  @AfterAll
  static void stop() throws IOException {
    for (ClusterUnderTest cluster : RUNNING) {
      cluster.close();
    }
  }

  /** Sends requests to one server, and returns the result to compare. */
  private interface Conversation {
    Object with(String endpoint) throws IOException;
  }

  private static String endpoint(ClusterUnderTest cluster) {
    return cluster.endpoints().getFirst();
  }

  private static void compare(SoftAssertions softly, String what, Conversation conversation)
      throws IOException {
    Object expected = conversation.with(endpoint(etcd));
    softly.assertThat(conversation.with(endpoint(ours))).as(what).isEqualTo(expected);
  }

  /** Removes the server's IDs and the text of any parse error from a message. */
  private static JsonNode normal(String json) {
    JsonNode message =
        JsonMapper.shared()
            .readTree(json.replaceAll("\"(cluster_id|member_id|raft_term)\":\"\\d+\"", "\"$1\":0"));
    if (message.path("code").asInt(0) == 3 && !json.contains("\"etcdserver: ")) {
      message.asObject().put("error", "malformed").put("message", "malformed");
    }
    return message;
  }

  private static List<Object> response(HttpExchange exchange) throws IOException {
    String body = exchange.body();
    boolean json = exchange.header("content-type").equals("application/json");
    return List.of(
        exchange.status() == 412 ? 400 : exchange.status(), // etcd 3.6 has replaced 412.
        exchange.header("location"),
        json ? body.lines().map(GatewayIT::normal).toList() : List.of());
  }

  @Test
  @Order(1)
  void parsesRequestBodiesAsEtcdDoes() throws IOException {
    String script;
    try (var in = requireNonNull(GatewayIT.class.getResourceAsStream("gateway.txt"))) {
      script = new String(in.readAllBytes(), UTF_8);
    }
    assertThat(script).contains("kv/put");
    var softly = new SoftAssertions();
    for (String line : script.lines().filter(one -> one.matches("[^#].*")).toList()) {
      String[] parts = (line + " ").split(" ", 2);
      compare(softly, line, at -> response(HttpExchange.post(at, parts[0], parts[1])));
    }
    softly.assertAll();
  }

  @Test
  @Order(2)
  void parsesUrlsAndHeadersAsEtcdDoes() throws IOException {
    String body = "{\"key\":\"YQ==\"}";
    List<String> heads = new ArrayList<>();
    for (String url :
        List.of(
            "/v3/kv/range?key=Yg==",
            "/v3/kv/range?",
            "/v3beta/kv/range?a",
            "/v3/kv/%72ange",
            "/v3/kv/range/",
            "//v3/kv/range",
            "/v3/kv/./range?a=1",
            "/v3/kv/Range",
            "/v3alpha/kv/range",
            "http://ENDPOINT/v3/kv/range")) {
      heads.add("POST " + url + " HTTP/1.1");
    }
    heads.addAll(List.of("GET /v3/kv/range HTTP/1.1", "PUT /v3/kv/range?a HTTP/1.1"));
    heads.addAll(List.of("GET //version HTTP/1.1", "POST /v3/kv/range HTTP/1.0"));
    for (String header :
        List.of(
            "Content-Type: application/x-www-form-urlencoded",
            "Expect: 100-continue",
            "Accept-Encoding: gzip",
            "Grpc-Metadata-Hasleader: true",
            "Grpc-Timeout: 1H",
            "Grpc-Timeout: soon",
            "Connection: Upgrade\nUpgrade: h2c")) {
      heads.add("POST /v3/kv/range HTTP/1.1\n" + header);
    }
    var softly = new SoftAssertions();
    for (String head : heads) {
      compare(
          softly, head, at -> response(new HttpExchange(at, head.replace("ENDPOINT", at), body)));
    }
    String chunks = "7\r\n{'key':\r\n7\r\n'YQ=='}\r\n0\r\n\r\n";
    compare(
        softly,
        "chunks",
        at -> response(HttpExchange.post(at, "kv/range", chunks, "Transfer-Encoding: chunked")));
    softly.assertAll();
  }

  @Test
  @Order(3)
  void streamsCarryTheSameMessages() throws IOException {
    var softly = new SoftAssertions();
    for (String version : List.of("1.1", "1.0")) {
      compare(softly, "a watch over HTTP/" + version, at -> watch(at, version));
    }
    softly.assertAll();
  }

  private static List<Object> watch(String endpoint, String version) throws IOException {
    String requests =
        """
        {"create_request":{"key":"dzE="}}
        {"create_request":{"key":"dzI=","prev_kv":true,"filters":["NODELETE"]}}
        {"cancel_request":{"watch_id":0}}{"progress_request":{}}
        """;
    List<Object> heard = new ArrayList<>();
    try (var stream = new HttpExchange(endpoint, "POST /v3/watch HTTP/" + version, requests)) {
      heard.add(stream.header("transfer-encoding"));
      for (int i = 0; i < 4; i++) {
        heard.add(normal(stream.message()));
      }
      HttpExchange.post(endpoint, "kv/put", "{'key':'dzE='}").body();
      HttpExchange.post(endpoint, "kv/put", "{'key':'dzI='}").body();
      heard.add(normal(stream.message()));
    }
    return heard;
  }

  @Test
  @Order(4)
  void metricsHaveTheSameTypesAndCounts() throws IOException {
    Page expected = Page.of(etcd);
    Page served = Page.of(ours);
    expected.types().keySet().removeIf(name -> name.matches(ABSENT));
    assertThat(served.types()).containsAllEntriesOf(expected.types());
    expected.samples().keySet().removeIf(series -> !series.matches(EQUAL));
    assertThat(expected.samples()).hasSizeGreaterThan(20);
    assertThat(served.samples()).containsAllEntriesOf(expected.samples());
    // The script renews three times. etcd can count more, because its Lock service sometimes
    // renews.
    assertThat(served.samples())
        .containsEntry("etcd_debugging_lease_renewed_total", 3.0)
        .containsEntry("etcd_cluster_version{cluster_version=\"3.6\"}", 1.0)
        .containsEntry("etcd_server_version{server_version=\"3.6.14\"}", 1.0);
  }

  private record Page(Map<String, String> types, Map<String, Double> samples) {

    static Page of(ClusterUnderTest cluster) throws IOException {
      var page = new Page(new TreeMap<>(), new TreeMap<>());
      String text = new HttpExchange(endpoint(cluster), "GET /metrics HTTP/1.1", "").body();
      for (String line : text.lines().toList()) {
        String[] words = line.split(" ", -1);
        if (line.startsWith("# TYPE ")) {
          page.types().put(words[2], words[3]);
        } else if (line.matches("(etcd|grpc)_.*")) {
          page.samples().put(words[0], Double.valueOf(words[1]));
        }
      }
      return page;
    }
  }

  @Test
  @Order(5)
  void randomOperationsHaveTheSameResults() {
    try (var comparison = new Comparison(etcd, ours)) {
      comparison.useGateways(
          new JsonCalls(endpoint(etcd), Seeds.first()),
          new JsonCalls(endpoint(ours), Seeds.first()));
      comparison.run(Seeds.first(), OPERATIONS);
    }
  }

  /**
   * Compares the format of the errors. Because of a race, etcd returns either UNAVAILABLE or
   * CANCELLED. {@code GatewayLifecycleTest} checks that Trimaran returns UNAVAILABLE.
   */
  @Test
  @Order(6)
  void shutdownClosesStreamsAndWaitingCallsAsInEtcd() throws Exception {
    assertThat(stopDuringCalls(ours)).isEqualTo(stopEtcdDuringCalls());
  }

  /** etcd sometimes exits before it has sent its errors, and then has to be started again. */
  private static Map<String, Object> stopEtcdDuringCalls() throws Exception {
    for (int attempt = 1; ; attempt++) {
      try (var started = TestProgram.startHealthy(Program.etcd(), 1, directory)) {
        return stopDuringCalls(started);
      } catch (EOFException | SocketException e) {
        if (attempt == STOP_ATTEMPTS) {
          throw new AssertionError("etcd never answered while it was stopping", e);
        }
      }
    }
  }

  private static Map<String, Object> stopDuringCalls(ClusterUnderTest cluster) throws IOException {
    String at = endpoint(cluster);
    String queue = "{'create_request':{'key':'cS8=','range_end':'cTA='}}";
    HttpExchange.post(at, "lock/lock", "{'name':'cQ=='}").body();
    try (var watch = HttpExchange.post(at, "watch", queue)) {
      watch.message();
      try (var waiter = HttpExchange.post(at, "lock/lock", "{'name':'cQ=='}")) {
        watch.message(); // The waiter has joined the queue.
        cluster.shutDown(1);
        Map<String, Object> ends = new HashMap<>();
        ends.put("lock failed", waiter.status() >= 400);
        ends.put("lock error", Set.copyOf(normal(waiter.body()).propertyNames()));
        JsonNode error = normal(watch.body().lines().toList().getLast()).path("error");
        for (String field : List.of("grpc_code", "http_code", "http_status", "message")) {
          ends.put(field, error.required(field).getNodeType());
        }
        return ends;
      }
    }
  }
}
