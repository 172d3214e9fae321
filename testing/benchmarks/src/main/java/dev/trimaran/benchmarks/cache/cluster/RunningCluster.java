package dev.trimaran.benchmarks.cache.cluster;

import static java.net.InetAddress.getLoopbackAddress;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.chaos.process.cluster.ClusterLayout;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A cache cluster whose nodes listen on the loopback interface. */
public final class RunningCluster {

  static final int SLOTS = 16_384;

  private static final Duration START_TIMEOUT = Duration.ofSeconds(120);
  private static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration MOVE_POLL_INTERVAL = Duration.ofMillis(200);

  private final CacheProgram program;
  private final int primaryCount;
  private final int replicationFactor;
  private final ServerGroup group;
  private final ClusterLayout layout;

  private RunningCluster(
      CacheProgram program, ServerGroup group, int primaryCount, int replicationFactor) {
    this.program = program;
    this.replicationFactor = replicationFactor;
    this.primaryCount = primaryCount;
    this.group = group;
    int count = program.isRedis() ? primaryCount * replicationFactor : primaryCount;
    this.layout = new ClusterLayout(group, count, Set.of(Role.CACHE));
  }

  /** Starts the nodes and waits until every slot is fully replicated. */
  public static RunningCluster start(
      CacheProgram program, ServerGroup group, int primaryCount, int replicationFactor)
      throws IOException, InterruptedException {
    var cluster = new RunningCluster(program, group, primaryCount, replicationFactor);
    cluster.form();
    return cluster;
  }

  private void form() throws IOException, InterruptedException {
    for (int node : layout.founders()) {
      layout.server(node).start(command(node, Files.createDirectory(layout.dataDirectory(node))));
    }
    if (program.isRedis()) {
      formRedisCluster();
      return;
    }
    for (int node : layout.founders()) {
      await(
          node,
          "INFO ring",
          "ring_ready:1",
          "ring_nodes:" + primaryCount,
          "ring_vnodes_degraded:0");
      await(node, "INFO ring", "ring_vnodes_moving:0", "ring_vnodes_unavailable:0");
    }
  }

  private Program command(int node, Path data) {
    int port = layout.port(node, program.isRedis() ? Port.CACHE_CLUSTER : Port.CACHE);
    Program standalone = program.at(port, data);
    if (program.isRedis()) {
      return standalone
          .with("--cluster-enabled", "yes", "--repl-diskless-sync-delay", "0")
          .with("--cluster-port", Integer.toString(layout.port(node, Port.CACHE_BUS)));
    }
    Program member =
        node <= primaryCount
            ? layout.founder(node, standalone)
            : layout.cacheNode(node, standalone, layout.founders());
    return member.with(
        "--cache-shards", "256", "--cache-copies", Integer.toString(replicationFactor));
  }

  /** Returns the cluster ports of the running nodes. */
  public List<InetSocketAddress> addresses() {
    return layout.running().stream().map(this::address).toList();
  }

  /**
   * Stops a Trimaran node with SIGTERM, and waits until it has handed over its shards and exited.
   */
  public void stop(int node) {
    layout.server(node).signalStop();
    layout.server(node).awaitExit(MOVE_TIMEOUT);
  }

  public void kill(int node) {
    layout.server(node).kill();
  }

  /** Starts a stopped or a new Trimaran node, and waits until it serves its share of the shards. */
  public void join(int node) throws InterruptedException {
    layout.server(node).start(command(node, layout.dataDirectory(node)));
    List<Integer> running = layout.running();
    List<String> settled =
        List.of(
            "ring_ready:1",
            "ring_nodes_alive:" + running.size(),
            "ring_vnodes_degraded:0",
            "ring_vnodes_moving:0",
            "ring_vnodes_unavailable:0");
    group.await(
        "n" + node + " serves its share of the shards",
        MOVE_TIMEOUT,
        MOVE_POLL_INTERVAL,
        () ->
            running.reversed().stream().allMatch(each -> reports(each, "INFO ring", settled))
                && !reports(node, "INFO ring", List.of("ring_primary_of:0")));
  }

  /** Forms a Redis Cluster, as {@code redis-cli --cluster create} does. */
  private void formRedisCluster() throws IOException, InterruptedException {
    int count = layout.founders().size();
    String first = layout.port(1, Port.CACHE_CLUSTER) + " " + layout.port(1, Port.CACHE_BUS);
    for (int node : layout.founders()) {
      await(node, "PING", "PONG");
      if (node <= primaryCount) {
        int end = SLOTS * node / primaryCount;
        call(node, "CLUSTER ADDSLOTSRANGE " + SLOTS * (node - 1) / primaryCount + " " + (end - 1));
      }
      call(node, "CLUSTER MEET 127.0.0.1 " + first);
    }
    for (int node : layout.founders()) {
      await(node, "CLUSTER INFO", "cluster_state:ok", "cluster_known_nodes:" + count);
    }
    for (int node = primaryCount + 1; node <= count; node++) {
      int primary = (node - 1) % primaryCount + 1;
      call(node, "CLUSTER REPLICATE " + call(primary, "CLUSTER MYID"));
      await(node, "INFO replication", "master_link_status:up");
    }
  }

  private RespClient connect(int node) throws IOException {
    return new RespClient(address(node));
  }

  /** Returns the cluster port of a node. */
  public InetSocketAddress address(int node) {
    return new InetSocketAddress(getLoopbackAddress(), layout.port(node, Port.CACHE_CLUSTER));
  }

  private String call(int node, String command) throws IOException {
    try (var client = connect(node)) {
      return client.call(command.split(" "));
    }
  }

  private void await(int node, String command, String... lines) throws InterruptedException {
    String goal = "n" + node + " reports " + List.of(lines);
    group.await(goal, START_TIMEOUT, () -> reports(node, command, List.of(lines)));
  }

  private boolean reports(int node, String command, List<String> lines) {
    try {
      return call(node, command).lines().toList().containsAll(lines);
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Returns whether a client must send {@code WAIT} to have its writes acknowledged by replicas.
   */
  boolean needsWait() {
    return program.isRedis() && replicationFactor > 1;
  }

  /** Groups the keys by the primary that serves them. */
  Map<InetSocketAddress, List<String>> groupByPrimary(List<String> keys) throws IOException {
    Map<InetSocketAddress, List<String>> sorted = new LinkedHashMap<>();
    try (var client = connect(1)) {
      InetSocketAddress[] primaries = primaries(client);
      for (String key : keys) {
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        sorted
            .computeIfAbsent(primaries[Slots.of(bytes, 0, bytes.length)], _ -> new ArrayList<>())
            .add(key);
      }
    }
    return sorted;
  }

  /** Returns the primary of each slot. */
  public InetSocketAddress[] primaries() throws IOException {
    try (var client = connect(1)) {
      return primaries(client);
    }
  }

  private static InetSocketAddress[] primaries(RespClient client) throws IOException {
    var primaries = new InetSocketAddress[SLOTS];
    client.send("CLUSTER", "SLOTS");
    for (Object each : (List<?>) client.nestedReply()) {
      List<?> range = (List<?>) each;
      int port = number(((List<?>) range.get(2)).get(1));
      var primary = new InetSocketAddress(getLoopbackAddress(), port);
      Arrays.fill(primaries, number(range.get(0)), number(range.get(1)) + 1, primary);
    }
    return primaries;
  }

  private static int number(Object word) {
    return Integer.parseInt((String) word);
  }
}
