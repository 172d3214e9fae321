package dev.trimaran.server.gateway;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.cluster.HttpExchange;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests how JSON calls are rejected and terminated. The last test stops the shared server. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayLifecycleTest {

  private static final String WATCH = "{'create_request':{'key':'dw=='}}";

  @TempDir static Path directory;
  private static RunningRoles store;
  private static String endpoint;
  private static boolean stopped;

  @BeforeAll
  static void start() throws IOException {
    store = startReady(single(directory));
    endpoint = "127.0.0.1:" + kv(store).clientPorts().getFirst();
  }

  @AfterAll
  static void stop() {
    if (!stopped) {
      stopped = true;
      store.close();
    }
  }

  private static HttpExchange post(String path, String body, String... headers) throws IOException {
    return HttpExchange.post(endpoint, path, body, headers);
  }

  private static String answer(String path, String body, String... headers) throws IOException {
    HttpExchange exchange = post(path, body, headers);
    return exchange.status() + " " + exchange.body().replace('"', '\'');
  }

  @Test
  @Order(1)
  void anEmptyStoreReportsANonZeroDbSize() throws IOException {
    assertThat(answer("maintenance/status", ""))
        .contains("'dbSize':'4096'", "'dbSizeInUse':'4096'");
  }

  @Test
  void aMalformedRequestIsRejectedAndWritesNothing() throws IOException {
    String put = "'success':[{'request_put':{'key':'Zw=='}}]";
    assertThat(answer("kv/txn", "{'compare':[{'key':'Zw==','result':'not_equal'}]," + put + "}"))
        .startsWith("400 ")
        .contains("not_equal", "NOT_EQUAL");
    assertThat(answer("kv/txn", "{'compare':[{'key':'Zw==','version':0,'lease':0}]," + put + "}"))
        .startsWith("400 ");
    assertThat(answer("kv/put", "{'key':'Zw==','value':'hello'}")).contains("illegal base64");
    assertThat(answer("watch", "{'create_request':{'filters':['noput']}}")).startsWith("400 ");
    assertThat(answer("kv/range?a=b", "{'key':'Zw==\\n'}"))
        .startsWith("200 ")
        .doesNotContain("kvs");
  }

  @Test
  void unambiguousFormsThatTheLastReleaseAcceptedStillWork() throws IOException {
    assertThat(answer("kv/put", "{'key':'-_8','value':'YQ'}")).startsWith("200 ");
    assertThat(answer("kv/range", "{'key':'+/8=','limit':1e2}")).contains("'value':'YQ=='");
    assertThat(answer("kv/range", "{'key':'+/8=','keys_only':'true'}"))
        .contains("'key':'+/8='")
        .doesNotContain("'value'");
    assertThat(answer("lease/grant", "{'TTL':600.0,'ID':9007199254740993.0}"))
        .contains("'TTL':'600'", "'ID':'9007199254740993'");
  }

  @Test
  void nestingIsLimitedToWhatTheLogCanReadBack() throws IOException {
    String deepest = "{'success':[{'request_range':{'key':'Zw=='}}]}";
    for (int depth = 2; depth < JsonRequests.MAX_DEPTH; depth += 2) {
      deepest = "{'success':[{'request_txn':" + deepest + "}]}";
    }
    assertThat(answer("kv/txn", deepest)).startsWith("200 ");
    assertThat(answer("kv/txn", "{'success':[{'request_txn':" + deepest + "}]}"))
        .startsWith("400 ")
        .contains("nested more than 100");
  }

  @Test
  void aStreamServesItsValidRequestsAndThenReportsTheMalformedOne() throws IOException {
    assertThat(answer("watch", WATCH + WATCH + "," + WATCH).lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("200 ").contains("'created':true"),
            line -> assertThat(line).contains("'watch_id':'1'"),
            line -> assertThat(line).contains("'grpc_code':3", "not valid JSON"));
    assertThat(answer("lease/keepalive", "{'ID':1}{'ID':'x'}").lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("'ID':'1'"),
            line -> assertThat(line).contains("'grpc_code':3"));
  }

  @Test
  void requestsAreLimitedInNumberAndSize() throws IOException {
    assertThat(answer("watch", "{}".repeat(JsonGateway.MAX_REQUESTS_PER_BODY + 1)))
        .startsWith("429 ")
        .contains("10000 requests");
    assertThat(answer("kv/range", "{'key':'" + "AAAA".repeat(700_000) + "'}"))
        .startsWith("429 ")
        .contains("larger than max");
  }

  @Test
  void aWatchFromANegativeRevisionIsRejected() throws IOException {
    try (var watch = post("watch", "{'create_request':{'key':'dw==','start_revision':-1}}")) {
      assertThat(watch.message())
          .contains("\"watch_id\":\"-1\"", "\"canceled\":true", "revision has been compacted");
    }
  }

  @Test
  void aWaiterThatDisconnectsOrTimesOutLeavesTheQueue() throws IOException {
    String lock = "{'name':'bA=='}";
    assertThat(answer("lock/lock", lock)).startsWith("200 ");
    try (var queue = post("watch", "{'create_request':{'key':'bC8=','range_end':'bDA='}}")) {
      assertThat(queue.message()).contains("created");
      try (var _ = post("lock/lock", lock)) {
        assertThat(queue.message()).contains("create_revision");
      }
      assertThat(queue.message()).contains("DELETE");
      assertThat(answer("lock/lock", lock, "Grpc-Timeout: 500m")).startsWith("504 ");
      assertThat(queue.message()).contains("create_revision");
      assertThat(queue.message()).contains("DELETE");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void shutdownNotifiesEveryWaitingClient() throws IOException {
    ManagedChannel channel = NettyChannelBuilder.forTarget(endpoint).usePlaintext().build();
    String campaign = "{'name':'ZQ=='}";
    assertThat(answer("election/campaign", campaign)).startsWith("200 ");
    try (var watch = post("watch", "{'create_request':{'key':'ZS8=','range_end':'ZTA='}}");
        var observer = post("election/observe", campaign)) {
      var health = HealthGrpc.newBlockingStub(channel);
      var server = HealthCheckRequest.getDefaultInstance();
      assertThat(health.check(server).getStatus()).isEqualTo(ServingStatus.SERVING);
      var states = health.watch(server);
      assertThat(states.next().getStatus()).isEqualTo(ServingStatus.SERVING);
      assertThat(watch.message()).contains("created");
      assertThat(observer.message()).contains("kv");
      HttpExchange candidate = post("election/campaign", campaign);
      assertThat(watch.message()).contains("events");

      stop();

      assertThat(watch.body()).contains("\"grpc_code\":14", "\"http_code\":503");
      assertThat(observer.body()).contains("\"grpc_code\":14");
      assertThat(candidate.status() + candidate.body()).startsWith("503").contains("\"code\":14");
      assertThat(states.next().getStatus()).isEqualTo(ServingStatus.NOT_SERVING);
      assertThatThrownBy(states::hasNext).hasMessageStartingWith("UNAVAILABLE");
    } finally {
      channel.shutdownNow();
    }
  }
}
