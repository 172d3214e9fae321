package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.single;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One node that runs all three systems, and calls of its dashboard's routes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DataBrowserNode {

  record Response(int status, JsonNode body) {}

  final int port = FreePorts.pick();
  RunningRoles node;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    node = start(directory, port, Map.of(), "--roles=kv,cache,events");
    node.ready().join();
  }

  @AfterAll
  void stop() {
    node.close();
  }

  static RunningRoles start(
      Path directory, int port, Map<String, String> environment, String... more)
      throws IOException {
    List<String> words =
        new ArrayList<>(List.of("--heartbeat-interval-ms=20", "--election-timeout-ms=100"));
    words.add("--dashboard-listen=127.0.0.1:" + port);
    words.addAll(List.of(more));
    return launch(single(directory, environment, words));
  }

  static Response http(int port, String request, String body, String header) throws IOException {
    String text =
        "%s HTTP/1.0\r\nHost: localhost\r\n%sContent-Length: %s\r\n\r\n%s"
            .formatted(request, header, body.getBytes(UTF_8).length, body);
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(text.getBytes(UTF_8));
      String[] parts =
          new String(socket.getInputStream().readAllBytes(), UTF_8).split("\r\n\r\n", 2);
      return new Response(
          Integer.parseInt(parts[0].split(" ", 3)[1]), JsonMapper.shared().readTree(parts[1]));
    }
  }

  /** Calls a route such as {@code GET data/keys} with alternating field names and values. */
  Response call(String route, String... fields) throws IOException {
    Map<String, String> body = new HashMap<>();
    var query = new StringJoiner("&", "?", "");
    for (int i = 0; i < fields.length; i += 2) {
      body.put(fields[i], fields[i + 1]);
      query.add(fields[i] + "=" + URLEncoder.encode(fields[i + 1], UTF_8));
    }
    String request = route.replace(" ", " /api/");
    return route.startsWith("GET")
        ? http(port, request + query, "", "")
        : http(port, request, JsonMapper.shared().writeValueAsString(body), "");
  }

  JsonNode ok(String route, String... fields) throws IOException {
    Response response = call(route, fields);
    assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
    return response.body();
  }

  void assertRejected(int status, String message, String route, String... fields)
      throws IOException {
    Response response = call(route, fields);
    assertThat(response.body().path("error").asString("")).contains(message);
    assertThat(response.status()).isEqualTo(status);
  }

  Jedis redis(int database) {
    var redis =
        new Jedis(
            "127.0.0.1", requireNonNull(node.cache()).addresses().getFirst().getPort(), 30_000);
    redis.select(database);
    return redis;
  }
}
