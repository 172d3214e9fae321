package dev.trimaran.server.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.gossip.MemberInfo;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MoveLeaderRequest;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import dev.trimaran.server.Main;
import io.grpc.StatusRuntimeException;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Three server processes, each of which runs either an earlier release or this build. */
final class MixedCluster implements AutoCloseable {

  static final List<Integer> NODES = List.of(1, 2, 3);

  /** The node that joins after the upgrade. */
  static final int JOINER = 4;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final long POLL_MS = 100;
  private static final String JVM_FLAGS = "-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";

  enum Port {
    CLIENT,
    PEER,
    EVENTS,
    CACHE,
    CACHE_CLUSTER,
    CACHE_BUS
  }

  @FunctionalInterface
  interface Condition {
    boolean holds() throws Exception;
  }

  private final Path directory;
  private final String earlierLauncher;
  private final boolean hasCache;
  private final List<Integer> ports = FreePorts.pick(JOINER * Port.values().length);
  private final Map<Integer, Process> processes = new TreeMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  MixedCluster(Path directory, String release, boolean hasCache)
      throws IOException, InterruptedException {
    this.directory = directory;
    this.hasCache = hasCache;
    Process build =
        new ProcessBuilder("../.ci/build-release", release).redirectError(Redirect.INHERIT).start();
    earlierLauncher = new String(build.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(build.waitFor()).as("exit code of .ci/build-release %s", release).isZero();
  }

  int port(int node, Port port) {
    return ports.get((node - 1) * Port.values().length + port.ordinal());
  }

  String address(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  String addresses(Port port) {
    return processes.keySet().stream()
        .map(node -> address(node, port))
        .collect(Collectors.joining(","));
  }

  // ---- processes

  /** Starts n2 with this build, and the other nodes with the earlier release. */
  void start() throws Exception {
    for (int node : NODES) {
      start(node, node == 2 ? thisBuild() : List.of(earlierLauncher));
    }
    awaitReady();
  }

  void upgrade(int node) throws Exception {
    restart(node, thisBuild());
  }

  private static List<String> thisBuild() {
    List<String> java = new ArrayList<>();
    java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.addAll(List.of(JVM_FLAGS.split(" ")));
    java.add("--enable-native-access=ALL-UNNAMED");
    java.add("--sun-misc-unsafe-memory-access=allow");
    java.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    return java;
  }

  /** Starts a node that is not running with this build, and waits until all nodes are ready. */
  void startUpgraded(int node) throws Exception {
    start(node, thisBuild());
    awaitReady();
  }

  void startJoiner() throws IOException {
    start(JOINER, thisBuild());
  }

  /** Waits for a node to exit by itself, as it does once it has been removed. */
  void awaitRemoval(int node) throws Exception {
    Process process = requireNonNull(processes.get(node));
    assertThat(process.waitFor(TIMEOUT)).as("n%s exits%s", node, logs()).isTrue();
    assertThat(process.exitValue()).isZero();
    processes.remove(node);
  }

  void downgrade(int node) throws Exception {
    restart(node, List.of(earlierLauncher));
  }

  private void restart(int node, List<String> program) throws Exception {
    stop(node);
    start(node, program);
    awaitReady();
  }

  /** Stops a node gracefully, so it hands over whatever it leads. */
  void stop(int node) throws InterruptedException {
    Process process = requireNonNull(processes.get(node));
    process.destroy();
    assertThat(process.waitFor(TIMEOUT)).as("n%s stops", node).isTrue();
    processes.remove(node);
  }

  private void start(int node, List<String> program) throws IOException {
    List<String> command = new ArrayList<>(program);
    command.add("server");
    command.addAll(flags(node));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.redirectOutput(Redirect.appendTo(log(node).toFile()));
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.matches("TRIMARAN_(?!JAVA_HOME).*"));
    environment.put("TRIMARAN_NO_BUILD", "1");
    environment.put("TRIMARAN_JAVA_OPTS", JVM_FLAGS);
    environment.put("TRIMARAN_EVENTS_MASTER_KEY", "0123456789abcdef".repeat(4));
    processes.put(node, builder.start());
  }

  private List<String> flags(int node) {
    List<String> flags = new ArrayList<>();
    flags.add("--name=n" + node);
    flags.add("--data-dir=" + directory.resolve("n" + node));
    flags.add("--roles=kv,events" + (hasCache ? ",cache" : ""));
    flags.add("--listen-client=" + address(node, Port.CLIENT));
    flags.add("--listen-peer=" + address(node, Port.PEER));
    flags.add("--events-listen=" + address(node, Port.EVENTS));
    flags.add(
        node == JOINER
            ? "--join=" + address(1, Port.PEER)
            : "--initial-cluster=n1=%s,n2=%s,n3=%s"
                .formatted(address(1, Port.PEER), address(2, Port.PEER), address(3, Port.PEER)));
    flags.add("--election-timeout-ms=2000"); // Leaders change only when the test says so.
    flags.add("--snapshot-count=20"); // Each release gets to read the other's snapshots.
    if (hasCache) {
      flags.add("--cache-listen=" + address(node, Port.CACHE));
      flags.add("--cache-cluster-listen=" + address(node, Port.CACHE_CLUSTER));
      flags.add("--cache-bus-listen=" + address(node, Port.CACHE_BUS));
      flags.add("--cache-vnodes=256");
      flags.add("--cache-copies=3"); // The old node replicates every write.
      flags.add("--cache-write-consistency=all");
      flags.add("--cache-append-only=true");
      flags.add("--cache-failure-timeout=3s");
    }
    return flags;
  }

  private Path log(int node) {
    return directory.resolve("n" + node + ".log");
  }

  void awaitReady() throws Exception {
    for (int node : processes.keySet()) {
      await(
          "n" + node + " is ready", () -> isReady(node, Port.CLIENT) && isReady(node, Port.EVENTS));
    }
  }

  private boolean isReady(int node, Port port) throws InterruptedException {
    URI probe = URI.create("http://" + address(node, port) + "/readyz");
    try {
      var request = HttpRequest.newBuilder(probe).timeout(TIMEOUT).build();
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() < 300;
    } catch (IOException _) {
      return false;
    }
  }

  /** Polls until the condition holds. Fails at once when a node has exited. */
  void await(String what, Condition condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.holds()) {
      if (System.nanoTime() > deadline || !processes.values().stream().allMatch(Process::isAlive)) {
        throw new AssertionError("a node exited or time ran out before: " + what + logs());
      }
      requireNonNull(processes.get(1)).waitFor(POLL_MS, TimeUnit.MILLISECONDS);
    }
  }

  private List<Integer> startedNodes() {
    return Files.exists(log(JOINER)) ? List.of(1, 2, 3, JOINER) : NODES;
  }

  /** The last lines of each node's log. */
  private String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int node : startedNodes()) {
      List<String> lines = Files.readAllLines(log(node));
      text.append("\n--- n").append(node).append('\n');
      text.append(String.join("\n", lines.subList(Math.max(0, lines.size() - 12), lines.size())));
    }
    return text.toString();
  }

  /** What the nodes have logged as errors, such as a record that they could not read. */
  List<String> errors() throws IOException {
    List<String> errors = new ArrayList<>();
    for (int node : startedNodes()) {
      Files.readAllLines(log(node)).stream()
          .filter(line -> line.contains(" ERROR ") || line.contains("cannot use"))
          .forEach(line -> errors.add("n" + node + ": " + line));
    }
    return errors;
  }

  // ---- leaders

  /** Makes a node the leader of the key-value store and of the event store. */
  void lead(int node) throws Exception {
    try (Clients n1 = new Clients(this, 1);
        Clients n2 = new Clients(this, 2);
        Clients n3 = new Clients(this, 3)) {
      List<Clients> all = List.of(n1, n2, n3);
      Clients target = all.get(node - 1);
      // Earlier releases always report priority 0, so the other nodes need a negative one.
      for (Clients each : all) {
        var priority = SetNodePriorityReq.newBuilder().setPriority(each == target ? 1 : -1);
        OperationsGrpc.newBlockingStub(each.events()).setNodePriority(priority.build());
      }
      await("n" + node + " leads the key-value store", () -> leadsStore(target, all));
      await("n" + node + " leads the event store", () -> leadsEvents(node, all));
    }
  }

  private static boolean leadsStore(Clients target, List<Clients> all) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(target.store()).status(StatusRequest.getDefaultInstance());
    long id = status.getHeader().getMemberId();
    if (status.getLeader() == id) {
      return true;
    }
    var move = MoveLeaderRequest.newBuilder().setTargetID(id).build();
    for (Clients each : all) {
      attempt(() -> MaintenanceGrpc.newBlockingStub(each.store()).moveLeader(move));
    }
    return false;
  }

  /** True once every node's gossip says so, because clients may ask any of them. */
  private boolean leadsEvents(int node, List<Clients> all) {
    boolean agreed = true;
    for (int other : NODES) {
      Clients each = all.get(other - 1);
      List<Integer> leaders =
          GossipGrpc.newBlockingStub(each.events())
              .read(Empty.getDefaultInstance())
              .getMembersList()
              .stream()
              .filter(member -> member.getState() == MemberInfo.VNodeState.Leader)
              .map(member -> member.getHttpEndPoint().getPort())
              .toList();
      agreed &= leaders.equals(List.of(port(node, Port.EVENTS)));
      if (other != node && leaders.contains(port(other, Port.EVENTS))) {
        attempt(() ->
            OperationsGrpc.newBlockingStub(each.events()).resignNode(Empty.getDefaultInstance()));
      }
    }
    return agreed;
  }

  private static void attempt(Runnable transfer) {
    try {
      transfer.run();
    } catch (StatusRuntimeException _) {
      // That node does not lead, or a transfer is under way. The caller polls.
    }
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    http.close();
  }
}
