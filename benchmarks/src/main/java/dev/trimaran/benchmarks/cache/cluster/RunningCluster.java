package dev.trimaran.benchmarks.cache.cluster;

import static java.net.InetAddress.getLoopbackAddress;
import static java.util.stream.Collectors.joining;

import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.benchmarks.process.ServerProcess;
import dev.trimaran.benchmarks.process.TempDirectory;
import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A cache cluster with three primaries. Its nodes listen on the loopback interface and have
 * persistence disabled. Closing the cluster stops the nodes and deletes their files.
 */
final class RunningCluster implements AutoCloseable {

  static final int SLOTS = 16_384;
  private static final int PRIMARIES = 3;
  private static final int PORTS_PER_NODE = 4;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(120);

  /**
   * The name and TCP ports of a node. {@code port} serves cluster clients, and {@code bus} serves
   * other nodes. Only Trimaran uses {@code plain} (for non-cluster clients) and {@code peer} (for
   * Raft).
   */
  private record Node(String name, int port, int bus, int plain, int peer) {
    InetSocketAddress address() {
      return new InetSocketAddress(getLoopbackAddress(), port);
    }
  }

  private final CacheProgram program;
  private final int replicationFactor;
  private final TempDirectory scratch;
  private final List<Node> nodes = new ArrayList<>();
  private final List<ServerProcess> processes = new ArrayList<>();

  private RunningCluster(CacheProgram program, int replicationFactor) throws IOException {
    this.program = program;
    this.replicationFactor = replicationFactor;
    this.scratch = TempDirectory.create("trimaran-bench-" + program.name() + "-");
    int count = program.isRedis() ? PRIMARIES * replicationFactor : PRIMARIES;
    Iterator<Integer> ports = FreePorts.pick(count * PORTS_PER_NODE).iterator();
    for (int i = 1; i <= count; i++) {
      nodes.add(new Node("n" + i, ports.next(), ports.next(), ports.next(), ports.next()));
    }
  }

  /** Starts the nodes and waits until every slot is fully replicated. */
  static RunningCluster start(CacheProgram program, int replicationFactor)
      throws IOException, InterruptedException {
    var cluster = new RunningCluster(program, replicationFactor);
    try {
      cluster.form();
      return cluster;
    } catch (IOException e) {
      IOException failure = cluster.keepLogsAndWrap(e);
      cluster.close();
      throw failure;
    } catch (InterruptedException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private void form() throws IOException, InterruptedException {
    for (Node node : nodes) {
      Path data = Files.createDirectory(scratch.directory().resolve(node.name()));
      List<String> line =
          new ArrayList<>(
              program.commandLine(program.isRedis() ? node.port() : node.plain(), data));
      line.addAll(List.of((program.isRedis() ? redisFlags(node) : trimaranFlags(node)).split(" ")));
      processes.add(ServerProcess.start(line, scratch.directory().resolve(node.name() + ".log")));
    }
    if (program.isRedis()) {
      formRedisCluster();
      return;
    }
    for (Node node : nodes) {
      await(node, "INFO ring", "ring_ready:1", "ring_nodes:3", "ring_vnodes_degraded:0");
      await(node, "INFO ring", "ring_vnodes_moving:0", "ring_vnodes_unavailable:0");
    }
  }

  private String trimaranFlags(Node node) {
    String voters =
        nodes.stream().map(each -> each.name() + "=127.0.0.1:" + each.peer()).collect(joining(","));
    return String.join(
        " ",
        "--name " + node.name() + " --cache-vnodes 256 --cache-copies " + replicationFactor,
        "--cache-cluster-listen 127.0.0.1:" + node.port(),
        "--cache-bus-listen 127.0.0.1:" + node.bus(),
        "--listen-peer 127.0.0.1:" + node.peer(),
        "--initial-cluster " + voters);
  }

  private static String redisFlags(Node node) {
    return "--cluster-enabled yes --repl-diskless-sync-delay 0 --cluster-port " + node.bus();
  }

  /** Forms a Redis Cluster, as {@code redis-cli --cluster create} does. */
  private void formRedisCluster() throws IOException, InterruptedException {
    Node first = nodes.getFirst();
    for (int i = 0; i < nodes.size(); i++) {
      Node node = nodes.get(i);
      await(node, "PING", "PONG");
      if (i < PRIMARIES) {
        int end = SLOTS * (i + 1) / PRIMARIES;
        call(node, "CLUSTER ADDSLOTSRANGE " + SLOTS * i / PRIMARIES + " " + (end - 1));
      }
      call(node, "CLUSTER MEET 127.0.0.1 " + first.port() + " " + first.bus());
    }
    for (Node node : nodes) {
      await(node, "CLUSTER INFO", "cluster_state:ok", "cluster_known_nodes:" + nodes.size());
    }
    for (int i = PRIMARIES; i < nodes.size(); i++) {
      Node primary = nodes.get(i % PRIMARIES);
      call(nodes.get(i), "CLUSTER REPLICATE " + call(primary, "CLUSTER MYID"));
      await(nodes.get(i), "INFO replication", "master_link_status:up");
    }
  }

  private static String call(Node node, String command) throws IOException {
    try (var client = new RespClient(node.address())) {
      return client.call(command.split(" "));
    }
  }

  private void await(Node node, String command, String... lines)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    while (!reports(node, command, List.of(lines))) {
      if (System.nanoTime() - deadline > 0
          || !processes.stream().allMatch(ServerProcess::isAlive)) {
        throw new IOException(node.name() + " did not reach the state " + List.of(lines));
      }
      Thread.sleep(100);
    }
  }

  private static boolean reports(Node node, String command, List<String> lines) {
    try {
      return call(node, command).lines().toList().containsAll(lines);
    } catch (IOException _) {
      return false;
    }
  }

  String name() {
    return program.name();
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
    try (var client = new RespClient(nodes.getFirst().address())) {
      InetSocketAddress[] primaries = primaries(client);
      for (int first = 0; first < keys.size(); first += 1_000) {
        List<String> batch = keys.subList(first, Math.min(keys.size(), first + 1_000));
        for (String key : batch) {
          client.send("CLUSTER", "KEYSLOT", key);
        }
        for (String key : batch) {
          InetSocketAddress primary = primaries[Integer.parseInt(client.reply().getFirst())];
          sorted.computeIfAbsent(primary, _ -> new ArrayList<>()).add(key);
        }
      }
    }
    return sorted;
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

  List<Long> pids() {
    return processes.stream().map(ServerProcess::pid).toList();
  }

  /** Returns the total resident memory of all nodes, in bytes. */
  long residentBytes() throws IOException {
    long sum = 0;
    for (long pid : pids()) {
      sum += Memory.resident(pid);
    }
    return sum;
  }

  /** Preserves the log files and returns an exception whose message gives their location. */
  IOException keepLogsAndWrap(IOException cause) {
    return new IOException(
        name() + ": " + cause.getMessage() + "; its logs are kept in " + scratch.keep(), cause);
  }

  @Override
  public void close() throws IOException {
    // Kill the nodes, because a graceful shutdown would first try to hand over their keys.
    processes.forEach(ServerProcess::kill);
    scratch.close();
  }
}
