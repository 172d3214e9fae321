package dev.trimaran.chaos.process.cache;

import static java.net.InetAddress.getLoopbackAddress;
import static java.util.stream.Collectors.joining;

import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.chaos.process.cluster.Member;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A cache cluster under test. It has up to five nodes, which are connected through a simulated
 * network ({@link SimulatedNetwork}). Three nodes are voters, that is, members of the Raft group
 * that decides which node stores each shard (virtual node). The other two nodes are added and
 * removed during the run. Only one thread may modify the cluster.
 */
final class CacheCluster implements AutoCloseable {

  static final int VOTER_COUNT = 3;
  static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final int MAX_NODES = 5;
  private static final long POLL_MILLIS = 50;

  /**
   * The rate at which data moves between nodes. It is low, so that a move is still in progress when
   * a fault is injected.
   */
  private static final String MOVE_RATE = "512kb";

  private static final List<String> UNSETTLED_FIELDS =
      List.of("ring_vnodes_unavailable", "ring_vnodes_degraded", "ring_vnodes_moving");
  private static final List<String> ALARM_FIELDS =
      List.of("ring_differences_total", "ring_read_repairs_total", "ring_failed_effects_total");

  /**
   * A node and its TCP ports. The Raft peer port and the port for ordinary (non-cluster) Redis
   * clients are part of {@code member}.
   */
  record Node(int number, Member member, int clusterPort, int busPort) {

    String name() {
      return member.name();
    }

    InetSocketAddress clientAddress() {
      return new InetSocketAddress(getLoopbackAddress(), member.clientPort());
    }

    InetSocketAddress cluster() {
      return new InetSocketAddress(getLoopbackAddress(), clusterPort);
    }
  }

  private final CachePlan plan;
  private final ServerGroup group;
  private final SimulatedNetwork wires = new SimulatedNetwork();
  private final List<Node> nodes = new ArrayList<>();
  private final List<ServerProcess> processes = new ArrayList<>();
  private volatile List<Node> members = List.of();

  /** Prepares the nodes without starting them. */
  CacheCluster(CachePlan plan, ServerGroup group) throws IOException {
    this.plan = plan;
    this.group = group;
    for (int number = 1; number <= MAX_NODES; number++) {
      List<Integer> ports = FreePorts.pick(4);
      Member member = new Member("n" + number, ports.get(0), ports.get(1), 0);
      nodes.add(new Node(number, member, ports.get(2), ports.get(3)));
    }
    for (Node node : nodes) {
      processes.add(group.add(node.member(), commandLine(node), environment(node)));
      for (Node caller : nodes) {
        wires.add(caller.number(), node.number(), node.busPort());
        wires.add(caller.number(), node.number(), node.member().peerPort());
      }
    }
  }

  private Map<String, String> environment(Node node) throws IOException {
    Path hosts = group.directory().resolve(node.name() + ".hosts");
    Map<String, String> all = new HashMap<>(plan.program().environment());
    String others = System.getenv().getOrDefault("JAVA_TOOL_OPTIONS", "");
    all.put("JAVA_TOOL_OPTIONS", others + " " + SimulatedNetwork.hostsFlag(node.number(), hosts));
    return all;
  }

  private List<String> commandLine(Node node) {
    List<String> line = new ArrayList<>(plan.program().command());
    line.addAll(List.of("--name", node.name(), "--data-dir", group.data(node.member()).toString()));
    line.addAll(List.of("--roles", "cache", "--cache-vnodes", Integer.toString(plan.vnodes())));
    line.addAll(List.of("--cache-listen", node.member().endpoint()));
    line.addAll(List.of("--cache-cluster-listen", "127.0.0.1:" + node.clusterPort()));
    line.addAll(List.of("--cache-bus-listen", "127.0.0.1:" + node.busPort()));
    line.addAll(List.of("--cache-bus-advertise", SimulatedNetwork.HOST + ":" + node.busPort()));
    if (line.stream().noneMatch(word -> word.startsWith("--cache-move-rate"))) {
      line.addAll(List.of("--cache-move-rate", MOVE_RATE));
    }
    if (node.number() <= VOTER_COUNT) {
      line.addAll(List.of("--listen-peer", "127.0.0.1:" + node.member().peerPort()));
      line.addAll(List.of("--initial-cluster", voters(true, voter -> voter.member().peerPort())));
    } else {
      line.addAll(List.of("--cache-seeds", voters(false, Node::busPort)));
    }
    return line;
  }

  private String voters(boolean includeNames, ToIntFunction<Node> port) {
    return nodes.subList(0, VOTER_COUNT).stream()
        .map(node ->
            (includeNames ? node.name() + "=" : "")
                + SimulatedNetwork.HOST
                + ":"
                + port.applyAsInt(node))
        .collect(joining(","));
  }

  List<Node> all() {
    return List.copyOf(nodes);
  }

  /** Returns the nodes that should currently be in the cluster. Any thread may call this method. */
  List<Node> members() {
    return members;
  }

  private ServerProcess process(Node node) {
    return processes.get(node.number() - 1);
  }

  private void start(Node node) throws IOException {
    wires.listen(node.number());
    process(node).start();
  }

  /** Starts nodes until the cluster has {@code count} nodes, and waits until they have joined. */
  void growTo(int count) throws IOException, InterruptedException {
    List<Node> added = nodes.subList(members.size(), count);
    for (Node node : added) {
      start(node);
    }
    members = List.copyOf(nodes.subList(0, count));
    for (Node node : added) {
      await(() ->
          info(node).getOrDefault("ring_run", "0").equals("0")
              ? node.name() + " has not joined"
              : "");
    }
  }

  /**
   * Removes all nodes except the voters. The removed nodes exit automatically after their data has
   * moved.
   */
  void shrink() throws IOException {
    members = List.copyOf(nodes.subList(0, VOTER_COUNT));
    try (var client = new RespClient(nodes.getFirst().clientAddress())) {
      for (Node node : nodes.subList(VOTER_COUNT, MAX_NODES)) {
        client.call("RING", "REMOVE", node.name());
      }
    }
  }

  /** Injects a fault and returns once it is in effect. */
  void injectFault(Fault fault, Node node) {
    switch (fault) {
      case KILL -> {
        wires.stopListening(node.number());
        process(node).signalKill();
        process(node).awaitExit();
      }
      case HANG -> process(node).pause();
      case CUT -> wires.setPartitioned(node.number(), true);
    }
  }

  void endFault(Fault fault, Node node) throws IOException {
    switch (fault) {
      case KILL -> start(node);
      case HANG -> process(node).resume();
      case CUT -> wires.setPartitioned(node.number(), false);
    }
  }

  /** Returns the in-sync replicas of a key, with the primary first. */
  List<Node> replicas(String key) throws IOException {
    try (var client = new RespClient(nodes.getFirst().clientAddress())) {
      List<String> words = client.call("RING", "LOOKUP", key).lines().toList();
      return words.subList(words.indexOf("primary"), words.indexOf("planned")).stream()
          .distinct()
          .flatMap(word -> nodes.stream().filter(node -> node.name().equals(word)))
          .toList();
    }
  }

  boolean isController(Node node) {
    return "1".equals(info(node).get("ring_controller"));
  }

  /** Returns the number of virtual nodes whose data has not finished moving. */
  int moving() {
    return Integer.parseInt(info(nodes.getFirst()).getOrDefault("ring_vnodes_moving", "0"));
  }

  /** Returns the node's {@code INFO ring} fields, or an empty map if it does not respond. */
  private static Map<String, String> info(Node node) {
    try (var client = new RespClient(node.clientAddress())) {
      return client.fields("INFO", "ring");
    } catch (IOException _) {
      return Map.of();
    }
  }

  /**
   * Waits until all virtual nodes are fully replicated, no data is moving, and removed nodes have
   * exited.
   */
  void awaitSettled() throws InterruptedException {
    await(this::unsettledReason);
  }

  /** Waits until all virtual nodes are fully replicated, even if data is still moving. */
  void awaitFullReplication() throws InterruptedException {
    await(() ->
        nodes.subList(0, VOTER_COUNT).stream()
            .filter(node -> !"0".equals(info(node).get("ring_vnodes_degraded")))
            .map(node -> node.name() + " reports under-replicated virtual nodes")
            .findAny()
            .orElse(""));
  }

  private String unsettledReason() {
    Set<String> versions = new HashSet<>();
    for (Node node : members) {
      Map<String, String> info = info(node);
      if (!"1".equals(info.get("ring_ready"))
          || !Integer.toString(members.size()).equals(info.get("ring_nodes"))
          || !UNSETTLED_FIELDS.stream().allMatch(field -> "0".equals(info.get(field)))) {
        return node.name() + " is not settled: " + info;
      }
      if (!ALARM_FIELDS.stream().allMatch(field -> "0".equals(info.get(field)))) {
        throw new UnavailableException(node.name() + " has found replicas that differ: " + info);
      }
      versions.add(info.get("ring_table_version"));
    }
    for (Node node : nodes.subList(members.size(), MAX_NODES)) {
      if (process(node).isAlive()) {
        return node.name() + " was removed but has not exited";
      }
      wires.stopListening(node.number());
    }
    return versions.size() == 1 ? "" : "the nodes have different tables: " + versions;
  }

  /**
   * Polls {@code obstacle} until it returns an empty string. Any other string describes why the
   * wait must continue.
   */
  private void await(Supplier<String> obstacle) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    for (String reason = obstacle.get(); !reason.isEmpty(); reason = obstacle.get()) {
      for (Node node : members) {
        if (!process(node).isAlive()) {
          throw new UnavailableException(
              node.name() + " exited unexpectedly:\n" + process(node).tail());
        }
      }
      if (System.nanoTime() - deadline > 0) {
        throw new UnavailableException("timed out after " + TIMEOUT.toSeconds() + " s: " + reason);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  @Override
  public void close() {
    group.close();
    wires.close();
  }
}
