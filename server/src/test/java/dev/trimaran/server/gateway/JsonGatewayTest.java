package dev.trimaran.server.gateway;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.RunningRoles;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected responses are etcd 3.4.23's responses to the same requests. */
class JsonGatewayTest {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @TempDir static Path directory;
  private static RunningRoles store;

  @BeforeAll
  static void start() throws Exception {
    store = startReady(single(directory));
  }

  @AfterAll
  static void stop() throws Exception {
    store.close();
    CLIENT.close();
  }

  private static HttpRequest.Builder post(String path, String body) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + kv(store).clientPorts().getFirst() + path))
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  /** Returns the status and the body without etcd's response headers, whose values vary. */
  private static String answer(String path, String body) throws Exception {
    var response = CLIENT.send(post(path, body).build(), HttpResponse.BodyHandlers.ofString());
    return response.statusCode()
        + " "
        + response.body().strip().replaceAll("\"header\":\\{[^}]*},?", "");
  }

  private static String refusal(int status, int code, String text) {
    return "%s {\"error\":\"%s\",\"message\":\"%s\",\"code\":%s}"
        .formatted(status, text, text, code);
  }

  @Test
  void callsAreAnsweredInJson() throws Exception {
    String key = "{\"key\":\"aw==\"}";
    String[][] table = {
      {"/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"djE=\"}", "200 {}"},
      {"/v3beta/kv/put", "{\"key\":\"aw==\",\"value\":\"djI=\",\"unknown\":1}", "200 {}"},
      {
        "/v3/kv/txn",
        "{\"compare\":[{\"target\":\"VERSION\",\"key\":\"aw==\",\"version\":\"2\"}],"
            + "\"success\":[{\"requestDeleteRange\":"
            + key
            + "}]}",
        "200 {\"succeeded\":true,\"responses\":[{\"response_delete_range\":"
            + "{\"deleted\":\"1\"}}]}"
      },
      {"/v3/kv/range", key, "200 {}"},
      {"/v3/kv/range", "{}", refusal(400, 3, "etcdserver: key is not provided")},
      {"/v3/lease/grant", "{\"TTL\":60,\"ID\":\"7\"}", "200 {\"ID\":\"7\",\"TTL\":\"60\"}"},
      {"/v3/lease/keepalive", "{\"ID\":7}", "200 {\"result\":{\"ID\":\"7\",\"TTL\":\"60\"}}"},
      {"/v3/kv/lease/revoke", "{\"ID\":\"7\"}", "200 {}"},
      {"/v3/lease/leases", "", "200 {}"},
      {"/v3/lease/revoke", "{\"ID\":9}", refusal(404, 5, "etcdserver: requested lease not found")},
      {
        "/v3/auth/authenticate",
        "{\"name\":\"root\",\"password\":\"x\"}",
        refusal(400, 9, "etcdserver: authentication is not enabled")
      },
    };
    for (String[] row : table) {
      assertThat(answer(row[0], row[1])).as(row[0]).isEqualTo(row[2]);
    }
    assertThat(answer("/v3/kv/range", "{bad")).startsWith("400 {\"error\":");
    assertThat(answer("/v3/cluster/member/list", "{}")).contains("\"clientURLs\":[\"http://127.");
    assertThat(answer("/v3/none", "{}")).startsWith("404 ");
  }

  @Test
  @Tag("slow")
  void largeResponsesReleaseTheirMemory() throws Exception {
    long shared = Runtime.getRuntime().maxMemory() / 4; // the budget for responses in flight
    String value = Base64.getEncoder().encodeToString(new byte[1 << 20]);
    assertThat(answer("/v3/kv/put", "{\"key\":\"YmlnCg==\",\"value\":\"" + value + "\"}"))
        .isEqualTo("200 {}");
    for (long read = 0; read <= shared + (8 << 20); read += 1 << 20) {
      assertThat(answer("/v3/kv/range", "{\"key\":\"YmlnCg==\"}")).startsWith("200 {\"kvs\"");
    }
  }

  @Test
  void aWatchStreamsOneJsonResponsePerLine() throws Exception {
    String value =
        Base64.getEncoder().encodeToString("x".repeat(1_000_000).getBytes(StandardCharsets.UTF_8));
    assertThat(answer("/v3/kv/put", "{\"key\":\"dw==\",\"value\":\"" + value + "\"}"))
        .isEqualTo("200 {}");
    HttpRequest watch =
        post("/v3/watch", "{\"create_request\":{\"key\":\"dw==\",\"start_revision\":1}}").build();
    HttpResponse<InputStream> response =
        CLIENT.send(watch, HttpResponse.BodyHandlers.ofInputStream());
    try (var lines =
        new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
      assertThat(lines.readLine()).startsWith("{\"result\":{").endsWith("\"created\":true}}");
      assertThat(lines.readLine()).contains("\"value\":\"" + value + "\"");
      answer("/v3/kv/deleterange", "{\"key\":\"dw==\"}");
      assertThat(lines.readLine()).contains("\"type\":\"DELETE\"");
    }
  }

  /** Otherwise, any web page open in a browser could write to a store on the same machine. */
  @Test
  void rejectsCrossOriginRequests() throws Exception {
    var response =
        CLIENT.send(
            post("/v3/kv/put", "{\"key\":\"cA==\"}").header("Origin", "http://example.com").build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(403);
    assertThat(answer("/v3/kv/range", "{\"key\":\"cA==\"}")).isEqualTo("200 {}");
  }
}
