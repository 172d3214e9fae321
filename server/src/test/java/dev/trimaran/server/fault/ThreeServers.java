package dev.trimaran.server.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.server.Main;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import redis.clients.jedis.Jedis;

/** Three server processes on loopback that run all roles and scrub their files every second. */
final class ThreeServers implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");

  enum Port {
    CLIENT,
    PEER,
    EVENTS,
    CACHE,
    CACHE_CLUSTER,
    CACHE_BUS
  }

  private final Path directory;
  private final List<Integer> ports = FreePorts.pick(3 * Port.values().length);
  private final Map<Integer, Process> processes = new TreeMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  ThreeServers(Path directory) throws IOException {
    this.directory = directory;
  }

  private int port(int node, Port port) {
    return ports.get((node - 1) * Port.values().length + port.ordinal());
  }

  String address(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  Path dataDirectory(int node) {
    return directory.resolve("n" + node);
  }

  private Path log(int node) {
    return directory.resolve("n" + node + ".log");
  }

  /** Starts nodes, each with an empty log file. */
  void start(int... nodes) throws IOException {
    for (int node : nodes) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
      command.add("--enable-native-access=ALL-UNNAMED");
      command.add("--sun-misc-unsafe-memory-access=allow");
      command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
      command.add("server");
      command.addAll(flags(node));
      var builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.redirectOutput(Redirect.to(log(node).toFile()));
      builder.environment().keySet().removeIf(name -> name.startsWith("TRIMARAN_"));
      builder.environment().put("TRIMARAN_EVENTS_MASTER_KEY", "0123456789abcdef".repeat(4));
      processes.put(node, builder.start());
    }
  }

  private List<String> flags(int node) {
    return List.of(
        "--name=n" + node,
        "--data-dir=" + dataDirectory(node),
        "--roles=kv,events,cache",
        "--listen-client=" + address(node, Port.CLIENT),
        "--listen-peer=" + address(node, Port.PEER),
        "--events-listen=" + address(node, Port.EVENTS),
        "--initial-cluster=n1=%s,n2=%s,n3=%s"
            .formatted(address(1, Port.PEER), address(2, Port.PEER), address(3, Port.PEER)),
        "--snapshot-count=20",
        "--scrub-interval=1s",
        "--scrub-rate=1gb",
        "--cache-listen=" + address(node, Port.CACHE),
        "--cache-cluster-listen=" + address(node, Port.CACHE_CLUSTER),
        "--cache-bus-listen=" + address(node, Port.CACHE_BUS),
        "--cache-vnodes=256",
        "--cache-append-only=true",
        "--cache-failure-timeout=2s");
  }

  void stop(int... nodes) throws InterruptedException {
    for (int node : nodes) {
      requireNonNull(processes.get(node)).destroy();
    }
    for (int node : nodes) {
      assertThat(requireNonNull(processes.remove(node)).waitFor(TIMEOUT)).isTrue();
    }
  }

  void awaitReady(int... nodes) throws Exception {
    for (int node : nodes) {
      await(
          "n" + node + " is ready", () -> isReady(node, Port.CLIENT) && isReady(node, Port.EVENTS));
    }
  }

  private boolean isReady(int node, Port port) throws InterruptedException {
    try {
      send(request(node, port, "/readyz"));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Polls until the condition holds. Fails at once if a node has exited. */
  void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline || !processes.values().stream().allMatch(Process::isAlive)) {
        throw new AssertionError("a node exited or the time ran out before: " + what + logs());
      }
      processes.values().iterator().next().waitFor(300, TimeUnit.MILLISECONDS);
    }
  }

  private String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int node = 1; node <= 3; node++) {
      List<String> lines =
          Files.readAllLines(log(node)).stream().filter(l -> !l.contains("has verified")).toList();
      text.append("\n--- n").append(node).append('\n');
      text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size())));
    }
    return text.toString();
  }

  /** Returns the number of lines with a text that a node has logged since its last start. */
  long count(int node, String text) throws IOException {
    return Files.readAllLines(log(node)).stream().filter(line -> line.contains(text)).count();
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
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    http.close();
  }
}
