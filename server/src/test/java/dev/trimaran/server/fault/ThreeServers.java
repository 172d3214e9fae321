package dev.trimaran.server.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.server.cluster.NumberedServers;
import dev.trimaran.server.cluster.TestProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import redis.clients.jedis.Jedis;

/** Three server processes on loopback that run all roles and scrub their files every second. */
final class ThreeServers extends NumberedServers {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");

  private static final Program SERVER =
      TestProgram.withMasterKey(TestProgram.server("512m"))
          .with("--snapshot-count=20", "--scrub-interval=1s", "--scrub-rate=1gb")
          .with("--cache-vnodes=256", "--cache-append-only=true", "--cache-failure-timeout=2s");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  ThreeServers(Path directory) throws IOException {
    super(directory, Set.of(Role.values()), TIMEOUT, Duration.ofMillis(300));
  }

  Path dataDirectory(int node) {
    return layout.dataDirectory(node);
  }

  void start(int... nodes) {
    for (int node : nodes) {
      layout.server(node).start(layout.founder(node, SERVER));
    }
  }

  void awaitReady(int... nodes) throws Exception {
    for (int node : nodes) {
      awaitReadyOn(node, Port.CLIENT, Port.EVENTS);
    }
  }

  /** Adds the logs to a failure without the scrub's progress messages, which fill their tails. */
  @Override
  public void await(String goal, ServerGroup.Condition<Exception> condition) throws Exception {
    try {
      super.await(goal, condition);
    } catch (UnavailableException e) {
      StringBuilder text = new StringBuilder("failed while waiting until " + goal);
      for (ServerProcess server : group.running()) {
        List<String> lines =
            server.logSinceStart().stream().filter(line -> !line.contains("has verified")).toList();
        text.append("\n--- ").append(server.name()).append('\n');
        text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size())));
      }
      throw new AssertionError(text.toString(), e);
    }
  }

  /** Returns the number of lines with a text that a node has logged since its last start. */
  long count(int node, String text) throws IOException {
    return layout.server(node).logSinceStart().stream().filter(line -> line.contains(text)).count();
  }

  /** Returns the values of a metric, one for each group. */
  DoubleStream metric(int node, String name) throws IOException, InterruptedException {
    List<String> lines =
        send(request(node, Port.CLIENT, "/metrics"))
            .lines()
            .filter(l -> l.startsWith(name + "{"))
            .toList();
    assertThat(lines).as(name).isNotEmpty();
    return lines.stream().mapToDouble(l -> Double.parseDouble(l.substring(l.lastIndexOf(' '))));
  }

  double sum(int node, String name) throws IOException, InterruptedException {
    return metric(node, name).sum();
  }

  Jedis cache(int node) {
    return new Jedis("127.0.0.1", port(node, Port.CACHE), 20_000);
  }

  void put(int node, String key, String value) throws IOException, InterruptedException {
    post(node, "put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(encode(key), encode(value)));
  }

  /** Reads a key linearizably. Returns the empty string if the key does not exist. */
  String get(int node, String key) throws IOException, InterruptedException {
    Matcher value = VALUE.matcher(post(node, "range", "{\"key\":\"%s\"}".formatted(encode(key))));
    return value.find() ? new String(Base64.getDecoder().decode(value.group(1)), UTF_8) : "";
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private String post(int node, String call, String body) throws IOException, InterruptedException {
    return send(
        request(node, Port.CLIENT, "/v3/kv/" + call)
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(int node, Port port, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + address(node, port) + path))
        .timeout(TIMEOUT);
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  @Override
  public void close() {
    super.close();
    http.close();
  }
}
