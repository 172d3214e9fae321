package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.RingView;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.replication.Replica;
import dev.trimaran.cache.cluster.replication.ReplicationCounts;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingRules;
import dev.trimaran.cache.cluster.table.RingShape;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.commands.digest.Digest;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.VNodeStore;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.cache.node.model.SyncPolicy;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** The nodes of a simulated cluster, and the invariants that hold after each of their steps. */
final class SimulatedCluster {

  static final int VOTERS = 3;
  private static final boolean PRINTS = Boolean.getBoolean("cluster.print");

  /**
   * The configuration that all nodes share.
   *
   * @param maxBytes the memory limit of each node, or 0 for no limit
   * @param policy the eviction policy
   */
  record Shape(
      int vnodes,
      int copies,
      Durability durability,
      long maxBytes,
      String policy,
      RingRules rules) {

    static final Durability FSYNC_ALWAYS = new Durability(true, SyncPolicy.ALWAYS, List.of());

    /**
     * Creates a shape. If {@code logs} is set, nodes keep a log with {@code appendfsync always}.
     */
    Shape(int vnodes, int copies, boolean logs, long maxBytes, RingRules rules) {
      this(
          vnodes,
          copies,
          logs ? FSYNC_ALWAYS : Durability.NONE,
          maxBytes,
          StoreConfig.defaults().policy().text(),
          rules);
    }

    boolean logs() {
      return durability.appendOnly();
    }

    Shape with(Durability other) {
      return new Shape(vnodes, copies, other, maxBytes, policy, rules);
    }

    Shape withMemory(long limit, String evictionPolicy) {
      return new Shape(vnodes, copies, durability, limit, evictionPolicy, rules);
    }

    static Shape usual(int vnodes) {
      return new Shape(vnodes, 2, false, 0, RingRules.USUAL);
    }

    Shape with(Set<ClusterBug> bugs) {
      return new Shape(
          vnodes,
          copies,
          durability,
          maxBytes,
          policy,
          new RingRules(
              rules.minCopies(),
              rules.timeoutMs(),
              rules.moveBytesPerSecond(),
              rules.backlogBytes(),
              bugs));
    }
  }

  record LogLine(String node, Level level, String text) {}

  private record Epoch(int vnode, int number) {}

  private record State(int vnode, long version) {}

  final Simulation simulation;
  final Shape shape;
  final SortedMap<String, SimulatedCache> running = new TreeMap<>();
  final SimulatedTable table;

  /** The virtual nodes of which a quorum has lost its memory at once: they promise nothing. */
  final Set<Integer> excused = new TreeSet<>();

  @Nullable Throwable failure;

  /** Everything that the nodes have logged. A test may clear this list. */
  final List<LogLine> log = new ArrayList<>();

  /** Whether a node that the cluster rejects just exits. By default, the test fails. */
  boolean allowsRefusals;

  /** The passwords in the nodes' configurations, by node name. They apply from the next start. */
  final Map<String, String> passwords = new TreeMap<>();

  private final Map<Epoch, Member> served = new HashMap<>();

  SimulatedCluster(Simulation simulation, Shape shape, int nodes) {
    this.simulation = simulation;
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

  static boolean isVoter(String name) {
    return id(name).value() <= VOTERS;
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
            new RingShape(new Slots(shape.vnodes()), shape.copies(), VOTERS),
            isVoter(name) ? List.of() : List.of("n1", "n2", "n3"),
            shape.rules(),
            Consistency.DEFAULT,
            false);
    CacheConfig config =
        new CacheConfig(
            new CacheConfig.Listeners(List.of(), "nio", Optional.empty(), 10_000, 0),
            new CacheConfig.Memory(
                shape.maxBytes(), shape.policy(), StoreConfig.defaults().databases()),
            shape.durability(),
            Optional.ofNullable(passwords.get(name)),
            "",
            "yes");
    running.put(name, new SimulatedCache(this, settings, config, loadMs));
  }

  /** Simulates SIGKILL. Everything that the node has written stays readable. */
  void kill(String name) {
    end(name, "exit of ", simulation::kill);
  }

  /** Simulates a power loss. Whatever the node has not synced to disk may be lost. */
  void powerLoss(String name) {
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

  /** Simulates SIGTERM, and runs until the node has exited. */
  void stop(String name) {
    cache(name).stop();
    assertThat(simulation.runUntil(() -> !running.containsKey(name), Duration.ofMinutes(1)))
        .as("%s exits", name)
        .isTrue();
  }

  /** Kills the node if it is running, and deletes its cache directory. */
  void loseDirectory(String name) {
    kill(name);
    note("lost directory of " + name);
    disk(name).wipe();
  }

  /** Returns access to the files in a node's cache directory. */
  DiskFaults disk(String name) {
    return simulation.disk(id(name));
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

  int vnode(String key) {
    return new Slots(shape.vnodes()).vnode(key.getBytes(US_ASCII), 0, key.length());
  }

  Row row(String key) {
    return table.now.row(vnode(key));
  }

  /** Runs until every virtual node is where the plan wants it, and all its copies are equal. */
  void settle() {
    for (int tenths = 0; !unsettled().isEmpty(); tenths++) {
      assertThat(tenths)
          .as("all sets are complete again, but: %s in %s", unsettled(), table.now)
          .isLessThan(600);
      simulation.run(Duration.ofMillis(100));
    }
    checkCopies();
  }

  private List<String> unsettled() {
    List<String> all = new ArrayList<>();
    running.forEach((name, cache) -> {
      RingView view = cache.node.view();
      if (!view.obstacle().isEmpty() || !view.moving().isEmpty()) {
        all.add(name + " " + view.obstacle() + " " + view.moving());
      }
    });
    return all;
  }

  void tableChanged(OwnershipTable before, OwnershipTable next) {
    for (int vnode = 0; vnode < before.rows().size() && before.id() != 0; vnode++) {
      Row row = before.row(vnode);
      long ended = row.inSync().stream().filter(member -> !runs(member)).count();
      if (!shape.logs()
          && next.row(vnode).epoch() > row.epoch()
          && ended >= Row.quorum(row.inSync())) {
        excused.add(vnode);
      }
      if (!next.row(vnode).equals(row)) {
        note("virtual node " + vnode + ": " + next.row(vnode));
      }
    }
  }

  private boolean runs(Member member) {
    SimulatedCache cache = running.get(member.node());
    return cache != null && cache.node.view().self().equals(member);
  }

  void polled(SimulatedCache cache) {
    Member self = cache.node.view().self();
    for (int vnode = 0; vnode < shape.vnodes(); vnode++) {
      Primary primary = cache.node.primaries().of(vnode);
      if (primary != null && primary.serves()) {
        Member first = served.putIfAbsent(new Epoch(vnode, primary.epoch()), self);
        Checks.that(first == null || first.equals(self), "one primary acknowledges in an epoch");
      }
    }
    ReplicationCounts counts = cache.node.replicaStore().counts();
    Checks.that(counts.alarms() == 0, "no copy fails an effect, or differs from its primary");
  }

  /** Whole copies at equal positions are equal. */
  void checkCopies() {
    Map<State, String> seen = new HashMap<>();
    for (SimulatedCache cache : running.values()) {
      for (int vnode = 0; vnode < shape.vnodes(); vnode++) {
        Replica replica = cache.node.replicaStore().of(vnode);
        if (replica.isComplete()) {
          String entries = entries(cache.store, vnode);
          assertThat(seen.computeIfAbsent(new State(vnode, replica.last()), _ -> entries))
              .as("copies at equal positions are equal: %d on %s", vnode, cache.name)
              .isEqualTo(entries);
        }
      }
    }
  }

  private String entries(Store store, int vnode) {
    SortedSet<String> all = new TreeSet<>();
    for (int database = 0; database < 2; database++) {
      Keyspace keys = store.database(database);
      long cursor = shape.vnodes() == 1 ? 0 : VNodeStore.firstCursor(vnode);
      do {
        cursor = keys.scanAll(cursor, 1000, place -> all.add(entry(keys, place)));
      } while (cursor != 0 && (shape.vnodes() == 1 || VNodeStore.vnodeOfCursor(cursor) == vnode));
    }
    return all.toString();
  }

  private static String entry(Keyspace keys, long place) {
    String key =
        new String(keys.keyArray(place), keys.keyOffset(place), keys.keyLength(place), ISO_8859_1);
    return keys.number()
        + " "
        + key
        + " "
        + Version.text(keys.version(place))
        + " "
        + keys.expiryTime(place)
        + " "
        + new Digest().value(keys, place);
  }
}
