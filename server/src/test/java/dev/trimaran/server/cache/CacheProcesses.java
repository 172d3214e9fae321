package dev.trimaran.server.cache;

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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** Up to four cache server processes. The first three are the voters. */
final class CacheProcesses implements AutoCloseable {

  static final List<Integer> VOTERS = List.of(1, 2, 3);

  private static final int MAX_NODES = 4;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String JVM_FLAGS = "-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

  private enum Port {
    PLAIN,
    CLUSTER,
    BUS,
    PEER,
    METRICS
  }

  private final Path directory;
  private final int vnodes;
  private final List<Integer> ports = FreePorts.pick(MAX_NODES * Port.values().length);
  private final Map<Integer, Process> processes = new ConcurrentSkipListMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private List<String> program = thisBuild();

  CacheProcesses(Path directory, int vnodes) throws IOException {
    this.directory = directory;
    this.vnodes = vnodes;
  }

  private static List<String> thisBuild() {
    List<String> java = new ArrayList<>();
    java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(List.of(JVM_FLAGS.split(" ")));
    java.addAll(
        List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
    java.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    return java;
  }

  /** Starts the voters with an earlier release. Later starts use this build. */
  void startRelease(String release) throws Exception {
    Process build =
        new ProcessBuilder("../.ci/build-release", release).redirectError(Redirect.INHERIT).start();
    program = List.of(new String(build.getInputStream().readAllBytes(), UTF_8).strip());
    assertThat(build.waitFor()).as("exit code of .ci/build-release %s", release).isZero();
    startVoters();
    program = thisBuild();
  }

  void startVoters(String... flags) throws Exception {
    for (int node : VOTERS) {
      start(node, flags);
    }
    awaitSettled();
  }

  /** Starts a member of the cluster. */
  void start(int node, String... flags) throws IOException {
    List<String> all = new ArrayList<>(List.of(flags));
    all.add("--cache-vnodes=" + vnodes);
    all.add("--cache-cluster-listen=" + address(node, Port.CLUSTER));
    all.add("--cache-bus-listen=" + address(node, Port.BUS));
    all.add("--cache-failure-timeout=2s"); // A busy machine must not cause failovers.
    if (VOTERS.contains(node)) {
      all.add("--listen-peer=" + address(node, Port.PEER));
      all.add(
          "--initial-cluster=n1=%s,n2=%s,n3=%s"
              .formatted(address(1, Port.PEER), address(2, Port.PEER), address(3, Port.PEER)));
    } else {
      all.add("--cache-seeds=" + address(1, Port.BUS));
    }
    startServer(node, all);
  }

  /** Starts a server, which is standalone unless the flags say otherwise. */
  void startServer(int node, List<String> flags) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of("server", "--roles=cache", "--name=n" + node));
    command.add("--data-dir=" + directory.resolve("n" + node));
    command.add("--cache-listen=" + address(node, Port.PLAIN));
    command.add("--listen-metrics=" + address(node, Port.METRICS));
    command.addAll(flags);
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(Redirect.appendTo(directory.resolve("n" + node + ".log").toFile()));
    builder.environment().keySet().removeIf(name -> name.matches("TRIMARAN_(?!JAVA_HOME).*"));
    builder.environment().putAll(Map.of("TRIMARAN_NO_BUILD", "1", "TRIMARAN_JAVA_OPTS", JVM_FLAGS));
    processes.put(node, builder.start());
  }

  /** Sends SIGTERM, and waits for the process to exit. */
  void stop(int node) throws InterruptedException {
    requireNonNull(processes.get(node)).destroy();
    awaitExit(node);
  }

  void awaitExit(int node) throws InterruptedException {
    assertThat(requireNonNull(processes.get(node)).waitFor(TIMEOUT)).as("n%s exits", node).isTrue();
    processes.remove(node);
  }

  /** Restarts a node as the manual says: it waits only until that node is ready. */
  void restart(int node, String... flags) throws Exception {
    stop(node);
    start(node, flags);
    awaitReady(node);
  }

  List<Integer> running() {
    return List.copyOf(processes.keySet());
  }

  Jedis connect(int node) {
    var config =
        DefaultJedisClientConfig.builder()
            .serverDefaultProtocol()
            .timeoutMillis((int) TIMEOUT.toMillis());
    return new Jedis("127.0.0.1", port(node, Port.PLAIN), config.build());
  }

  /** Returns a numeric field of a node's {@code INFO}. */
  long info(int node, String section, String field) {
    try (Jedis client = connect(node)) {
      return client
          .info(section)
          .lines()
          .filter(line -> line.startsWith(field + ":"))
          .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
          .findFirst()
          .orElseThrow();
    }
  }

  void ring(String... arguments) {
    try (Jedis client = connect(3)) {
      client.sendCommand(() -> "RING".getBytes(UTF_8), arguments);
    }
  }

  void awaitReady(int node) throws Exception {
    var probe =
        HttpRequest.newBuilder(URI.create("http://" + address(node, Port.METRICS) + "/readyz"))
            .timeout(TIMEOUT)
            .build();
    await(
        "n" + node + " is ready",
        () -> {
          try {
            return http.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode() < 300;
          } catch (IOException _) {
            return false;
          }
        });
  }

  /**
   * Waits until all nodes are ready, and every virtual node is fully replicated where it belongs.
   */
  void awaitSettled() throws Exception {
    for (int node : running()) {
      awaitReady(node);
    }
    await("the ring has settled", () -> running().stream().allMatch(this::seesSettledRing));
  }

  private boolean seesSettledRing(int node) {
    return List.of("unavailable", "degraded", "moving").stream()
        .allMatch(state -> info(node, "ring", "ring_vnodes_" + state) == 0);
  }

  void await(String what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() > deadline || !processes.values().stream().allMatch(Process::isAlive)) {
        throw new AssertionError(
            "a node exited or time ran out before: " + what + "; the logs are in " + directory);
      }
      processes.values().iterator().next().waitFor(50, TimeUnit.MILLISECONDS);
    }
  }

  private int port(int node, Port port) {
    return ports.get((node - 1) * Port.values().length + port.ordinal());
  }

  private String address(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    http.close();
  }
}
