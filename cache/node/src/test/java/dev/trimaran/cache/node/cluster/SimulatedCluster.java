package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.ClusterView;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The nodes of a simulated cluster. {@link Invariants} are checked after each of their steps. */
final class SimulatedCluster {

  static final int VOTERS = 3;
  private static final int MAX_SETTLE_SECONDS = 90;
  private static final boolean PRINTS = Boolean.getBoolean("cluster.print");

  /**
   * The configuration that all nodes share.
   *
   * @param maxBytes the memory limit of each node, or 0 for no limit
   * @param policy the eviction policy
   */
  record Shape(
      int shards,
      int copies,
      Durability durability,
      long maxBytes,
      String policy,
      int databases,
      ClusterRules rules) {

    static final Durability FSYNC_ALWAYS = new Durability(true, SyncPolicy.ALWAYS, List.of());

    /**
     * Creates a shape. If {@code logs} is set, nodes keep a log with {@code appendfsync always}.
     */
    Shape(int shards, int copies, boolean logs, long maxBytes, ClusterRules rules) {
      this(
          shards,
          copies,
          logs ? FSYNC_ALWAYS : Durability.NONE,
          maxBytes,
          StoreConfig.defaults().policy().text(),
          StoreConfig.defaults().databases(),
          rules);
    }

    boolean logs() {
      return durability.appendOnly();
    }

    boolean persists() {
      return logs() || !durability.savePoints().isEmpty();
    }

    Shape with(Durability other) {
      return new Shape(shards, copies, other, maxBytes, policy, databases, rules);
    }

    Shape withDatabases(int count) {
      return new Shape(shards, copies, durability, maxBytes, policy, count, rules);
    }

    Shape withMemory(long limit, String evictionPolicy) {
      return new Shape(shards, copies, durability, limit, evictionPolicy, databases, rules);
    }

    static Shape defaults(int shards) {
      return new Shape(shards, 2, false, 0, ClusterRules.DEFAULT);
    }

    Shape with(Set<ClusterBug> bugs) {
      return new Shape(
          shards,
          copies,
          durability,
          maxBytes,
          policy,
          databases,
          new ClusterRules(
              rules.minCopies(),
              rules.timeoutMs(),
              rules.moveBytesPerSecond(),
              rules.backlogBytes(),
              bugs));
    }
  }

  record LogLine(String node, Level level, String text) {}

  final Simulation simulation;
  final Shape shape;
  final int voters;
  final SortedMap<String, SimulatedCache> running = new TreeMap<>();
  final SimulatedTable table;
  final Invariants invariants = new Invariants(this);

  /** For each shard, the last time that a majority of its replicas may have lost writes. */
  final Map<Integer, Long> mayHaveLostWritesNanos = new TreeMap<>();

  @Nullable Throwable failure;

  /** Everything that the nodes have logged. A test may clear this list. */
  final List<LogLine> log = new ArrayList<>();

  /** Whether a node that the cluster rejects just exits. By default, the test fails. */
  boolean allowsRefusals;

  /** The nodes that the cluster may reject once, each with the operator's reaction. */
  final Map<String, Runnable> afterRefusal = new TreeMap<>();

  /** Whether a node whose disk fails just exits. By default, the test fails. */
  boolean allowsDiskFailures;

  /** The passwords in the nodes' configurations, by node name. They apply from the next start. */
  final Map<String, String> passwords = new TreeMap<>();

  /** Memory limits that override the shape's, by node name. They apply from the next start. */
  final Map<String, Long> memoryLimits = new TreeMap<>();

  /** Heap sizes that override the default, by node name. They apply from the next start. */
  final Map<String, Long> heaps = new TreeMap<>();

  /** Cluster secrets by node name, from the next start. The simulated bus does not check them. */
  final Map<String, String> secrets = new TreeMap<>();

  /** Values of {@code min-copies} that override the shape's, by node name, from the next start. */
  final Map<String, Integer> minimums = new TreeMap<>();

  /** Whether a test has changed the memory of a replica on purpose. */
  boolean expectsChangedMemory;

  /** Whether a test has damaged files on purpose. */
  boolean expectsDamage;

  SimulatedCluster(Simulation simulation, Shape shape, int nodes) {
    this(simulation, shape, nodes, VOTERS);
  }

  SimulatedCluster(Simulation simulation, Shape shape, int nodes, int voters) {
    this.simulation = simulation;
    this.voters = voters;
    this.shape = shape;
    table = new SimulatedTable(this);
    simulation.afterEveryEvent(() -> {
      if (failure != null) {
        throw new AssertionError(failure.getMessage(), failure);
      }
    });
    note(shape.toString());
    IntStream.rangeClosed(1, nodes).forEach(number -> start("n" + number, 0));
    settle();
  }

  static NodeId id(String name) {
    return new NodeId(Long.parseLong(name.substring(1)));
  }

  boolean isVoter(String name) {
    return id(name).value() <= voters;
  }

  long nowMs() {
    return simulation.nowNanos() / 1_000_000;
  }

  void note(String text) {
    if (PRINTS) {
      System.out.println(nowMs() + " " + text);
    }
  }

  void logged(String node, Level level, String text) {
    // A repair would hide a bug that leaves the files unreadable after a crash.
    assertThat(expectsDamage || !text.contains("damaged files")).as(text).isTrue();
    log.add(new LogLine(node, level, text));
    note(node + " " + level + ": " + text);
  }

  /** Returns the text of all log lines. */
  List<String> logLines() {
    return log.stream().map(LogLine::text).toList();
  }

  /** Returns the text of all warnings and errors in the log. */
  List<String> warnings() {
    return log.stream().filter(line -> line.level() != Level.INFO).map(LogLine::text).toList();
  }

  /**
   * Starts a node.
   *
   * @param loadMs how long the node takes to read its files
   */
  void start(String name, long loadMs) {
    note("starts " + name);
    NodeSettings settings =
        new NodeSettings(
            new NodeFacts(
                name, name + ":1", name + ":2", name, "", 1, isVoter(name), NodeFacts.RELEASE),
            new ClusterShape(new Slots(shape.shards()), shape.copies(), voters),
            isVoter(name) ? List.of() : List.of("n1", "n2", "n3"),
            rules(name),
            Consistency.DEFAULT,
            false);
    CacheConfig config =
        new CacheConfig(
            new CacheConfig.Listeners(List.of(), "nio", Optional.empty(), 10_000, 0),
            new CacheConfig.Memory(
                memoryLimits.getOrDefault(name, shape.maxBytes()),
                shape.policy(),
                shape.databases()),
            shape.durability(),
            Optional.ofNullable(passwords.get(name)),
            "",
            "yes",
            false);
    running.put(name, new SimulatedCache(this, settings, config, loadMs));
  }

  private ClusterRules rules(String name) {
    ClusterRules shared = shape.rules();
    return new ClusterRules(
        minimums.getOrDefault(name, shared.minCopies()),
        shared.timeoutMs(),
        shared.moveBytesPerSecond(),
        shared.backlogBytes(),
        shared.restartGraceMs(),
        shared.bugs());
  }

  /** Simulates SIGKILL. Everything that the node has written stays readable. */
  void kill(String name) {
    end(name, "exit of ", simulation::kill);
  }

  /** Simulates a power loss. Whatever the node has not synced to disk may be lost. */
  void powerLoss(String name) {
    if (shape.durability().sync() != SyncPolicy.ALWAYS) {
      invariants.mayHaveLostWrites(name);
    }
    end(name, "power loss of ", simulation::crash);
  }

  private void end(String name, String event, Consumer<NodeId> how) {
    SimulatedCache cache = running.remove(name);
    if (cache != null) {
      note(event + name);
      how.accept(id(name));
      cache.ended();
    }
  }

  /** Simulates SIGSTOP. The node keeps its memory, and neither answers nor refuses connections. */
  void pause(String name) {
    note("pause of " + name);
    table.away.add(name);
    simulation.pause(id(name));
  }

  void resume(String name) {
    note("resumes " + name);
    table.away.remove(name);
    simulation.resume(id(name));
  }

  /** Simulates SIGTERM, and runs until the node has exited. */
  void stop(String name) {
    cache(name).stop();
    assertThat(simulation.runUntil(() -> !running.containsKey(name), Duration.ofMinutes(1)))
        .as("%s exits", name)
        .isTrue();
  }

  /** Saves a snapshot on one node. */
  void save(String name) {
    assertThat(ask(new SimulatedClient(cache(name), Session.Port.CLUSTER), "SAVE")).isEqualTo("OK");
  }

  /** Runs until a condition holds. */
  void await(String description, BooleanSupplier condition) {
    assertThat(simulation.runUntil(condition, Duration.ofSeconds(MAX_SETTLE_SECONDS)))
        .as(description)
        .isTrue();
  }

  /** Kills the node if it is running, and deletes its cache directory. */
  void loseDirectory(String name) {
    kill(name);
    note("lost directory of " + name);
    invariants.mayHaveLostWrites(name);
    disk(name).wipe();
  }

  /** Returns access to the files in a node's cache directory. */
  DiskFaults disk(String name) {
    return simulation.disk(id(name));
  }

  /** Fills a node's disk until only {@code freeBytes} remain. */
  void fillDisk(String name, long freeBytes) {
    DiskFaults disk = disk(name);
    long usedBytes = disk.paths().stream().mapToLong(disk::size).sum();
    disk.settings(disk.settings().withCapacity(usedBytes + freeBytes));
  }

  SimulatedCache cache(String name) {
    return requireNonNull(running.get(name), name);
  }

  SimulatedClient connect(String name) {
    return new SimulatedClient(cache(name), Session.Port.PLAIN);
  }

  /** Sends a request, and runs until its reply has come. */
  String ask(SimulatedClient client, String request) {
    return ask(client, List.of(request.split(" ")));
  }

  /** Sends a request whose words may contain spaces, and runs until its reply has come. */
  String ask(SimulatedClient client, List<String> request) {
    List<String> reply = new ArrayList<>();
    client.ask(request, reply::add);
    assertThat(simulation.runUntil(() -> !reply.isEmpty(), Duration.ofSeconds(60)))
        .as("%s is answered", request.getFirst())
        .isTrue();
    return reply.getFirst();
  }

  int shard(String key) {
    return table.now.shape().slots().shard(key.getBytes(US_ASCII), 0, key.length());
  }

  Row row(String key) {
    return table.now.row(shard(key));
  }

  /** Runs until every shard is placed as planned, and checks that its replicas are equal. */
  void settle() {
    for (int tenths = 0; !unsettled().isEmpty(); tenths++) {
      if (tenths == MAX_SETTLE_SECONDS * 10) {
        throw new AssertionError(
            "all in-sync replica sets become complete again, but: "
                + unsettled()
                + " in "
                + table.now);
      }
      simulation.run(Duration.ofMillis(100));
    }
    checkReplicas();
  }

  private List<String> unsettled() {
    List<String> all = new ArrayList<>();
    running.forEach((name, cache) -> {
      ClusterView view = cache.node.view();
      if (!view.obstacle().isEmpty() || !view.moving().isEmpty()) {
        all.add(name + " " + view.obstacle() + " " + view.moving());
      }
    });
    return all;
  }

  void tableChanged(OwnershipTable before, OwnershipTable next) {
    for (int shard = 0; PRINTS && shard < before.rows().size() && before.id() != 0; shard++) {
      if (!next.row(shard).equals(before.row(shard))) {
        note("shard " + shard + ": " + next.row(shard));
      }
    }
    invariants.tableChanged(before, next);
  }

  /** Checks that complete replicas at the same version have the same entries. */
  void checkReplicas() {
    invariants.checkReplicas();
  }
}
