package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The run of {@link MachineSimulator} on three nodes, whose faults also drop and reorder commands.
 * Every second command has an ID and is repeated on another node. The clocks skip ahead to the next
 * timer, so that long timers fire too.
 */
final class ClusterScenario<M extends TypedMachine<C, R>, C, R> {

  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final int COMMANDS_PER_FAULT = 10;
  private static final Duration CLOCK_ERROR = Duration.ofHours(1);
  private static final KnownIds.Limits KEEP_ALL = new KnownIds.Limits(Long.MAX_VALUE, 1L << 30);

  private final Scenario<M, C, R> scenario;
  private final MachineType<M, C, R> type;
  private final Simulation simulation;
  private final RaftCluster<Replica<M, C, R>> cluster;
  private final Map<NodeId, Node> running = new TreeMap<>();
  private final Map<Replica.Step, String> observations = new HashMap<>();
  private final Map<LogEntry.Id, Long> indexes = new HashMap<>();
  private final Map<String, String> answers = new HashMap<>();
  private @Nullable Node starting;
  private @Nullable NodeId clockAhead;
  private @Nullable AssertionError wrongAnswer;
  private long lastIndex;

  /** One incarnation of a node. */
  private final class Node {
    final Replica<M, C, R> replica = new Replica<>(type, this::applied);
    final Feed<M, C, R> feed = new Feed<>(type, replica, () -> {});

    /** The results that the feed must deliver, unless it reports a gap. */
    final ArrayDeque<String> unreported = new ArrayDeque<>();

    @Nullable Proposer<C, R> proposer;

    private void applied(Replica.Step step, M state, Outcome outcome) {
      if (outcome instanceof Outcome.Failed failed) {
        throw new AssertionError("the machine threw " + failed.description(), failed.cause());
      }
      unreported.add(type.resultText(outcome.encode()));
      compareNodes(step, scenario.inspect(state, outcome.encode()));
    }

    void checkFeed() {
      for (Change<M, C, R> change = feed.poll(); change != null; change = feed.poll()) {
        switch (change) {
          case Change.Applied<M, C, R> applied ->
              Checks.that(
                  type.results().canonicalText(applied.result()).equals(unreported.poll()),
                  "a listener receives each command in order");
          case Change.Gap<M, C, R> gap -> {
            unreported.clear();
            String local = replica.query(type.states()::canonicalText);
            Checks.that(
                local.equals(type.states().canonicalText(gap.state())),
                "a gap has the state that a local query reads");
          }
        }
      }
      Checks.that(unreported.isEmpty(), "a listener misses no command without a gap");
    }
  }

  ClusterScenario(Scenario<M, C, R> scenario, Simulation simulation) {
    this.scenario = scenario;
    this.simulation = simulation;
    type = scenario.type();
    var config =
        RaftNodeConfig.of(NODES.getFirst(), 1, Set.copyOf(NODES))
            .withSnapshots(new SnapshotPolicy(10, 1 << 20, 2));
    cluster = new RaftCluster<>(config, simulation::world, () -> requireNonNull(starting).replica);
  }

  void run() {
    recover();
    for (int i = 0; i < scenario.length(); i++) {
      int position = i;
      byte[] command = node(i).replica.query(state -> scenario.commands().next(position, state));
      String id = i % 2 == 0 ? "command " + i : null;
      propose(node(i), id, command);
      simulation.run(Duration.ofMillis(100));
      if (id != null) {
        propose(node(i + 1), id, command);
      }
      check();
      if ((i + 1) % COMMANDS_PER_FAULT == 0) {
        skipToTimer();
        simulation.faults().inject(this::injectFault);
      }
    }
    recover();
    long reached = Math.max(1, lastIndex);
    await(
        "the nodes did not catch up after the faults had ended",
        () ->
            lastIndex > 0 && cluster.nodes().stream().allMatch(node -> node.applied() >= reached));
    int steps = observations.size();
    if (skipToTimer()) {
      await("a timer did not fire", () -> observations.size() > steps);
    }
  }

  private Node node(int turn) {
    return List.copyOf(running.values()).get(turn % running.size());
  }

  private void propose(Node node, @Nullable String id, byte[] encoded) {
    C command = type.commands().decode(encoded);
    var outcome = requireNonNull(node.proposer).propose(id, command);
    if (id != null) {
      outcome.thenAccept(result -> compareAnswers(id, type.resultText(result.encode())));
    }
  }

  private void compareAnswers(String id, String answer) {
    String first = answers.putIfAbsent(id, answer);
    if (first != null && !first.equals(answer)) {
      wrongAnswer = Scenario.difference("a repeated command has another result", first, answer);
    }
  }

  private void compareNodes(Replica.Step step, String actual) {
    lastIndex = Math.max(lastIndex, step.index());
    if (step.id() != null) {
      long first = indexes.computeIfAbsent(step.id(), _ -> step.index());
      Checks.that(first == step.index(), "a command with an ID is applied once");
    }
    String expected = observations.putIfAbsent(step, actual);
    if (expected != null && !expected.equals(actual)) {
      throw Scenario.difference(
          "the machine is not deterministic, or its state does not survive a snapshot."
              + " Two nodes differ at index "
              + step.index(),
          expected,
          actual);
    }
  }

  /** Moves all clocks to the next timer of the most advanced node. Returns whether it has one. */
  private boolean skipToTimer() {
    NodeId ahead =
        Collections.max(running.keySet(), Comparator.comparing(id -> cluster.node(id).applied()));
    Node node = requireNonNull(running.get(ahead));
    long waitMs = node.replica.timerMs() - requireNonNull(node.proposer).clock().now();
    if (waitMs > 0 && waitMs <= Scenario.MAX_SKIP_MS) {
      NODES.forEach(id -> simulation.clockJump(id, Duration.ofMillis(waitMs)));
    }
    return waitMs <= Scenario.MAX_SKIP_MS;
  }

  /** Replaces the previous fault, so that the cluster commits most commands. */
  private void injectFault() {
    recover();
    NodeId victim = NODES.get(simulation.randomness().nextInt(NODES.size()));
    switch (simulation.randomness().nextInt(4)) {
      case 0 -> {
        running.remove(victim);
        cluster.kill(victim);
        simulation.crash(victim);
      }
      case 1 -> simulation.network().isolate(victim);
      case 2 -> {
        clockAhead = victim;
        simulation.clockJump(victim, CLOCK_ERROR);
      }
      default -> simulation.clockJump(victim, Duration.ofSeconds(-1));
    }
  }

  private void recover() {
    simulation.network().heal();
    if (clockAhead != null) {
      simulation.clockJump(clockAhead, CLOCK_ERROR.negated());
      clockAhead = null;
    }
    NODES.stream().filter(id -> !running.containsKey(id)).forEach(this::start);
  }

  private void start(NodeId id) {
    Node node = new Node();
    starting = node;
    node.replica.attach(node.feed);
    RaftNode raft;
    try {
      raft = cluster.start(id);
    } catch (IOException e) {
      throw new AssertionError("a node cannot restart: " + e.getMessage(), e);
    }
    World world = simulation.world(id);
    var codecs = CompletableFuture.completedFuture(type);
    var clock =
        new ClusterClock(world, raft, NodeLimits.DEFAULT, node.replica::timeMs, () -> clocks(id));
    node.proposer = new Proposer<>(type, raft, clock, KEEP_ALL, () -> codecs);
    if (type.isTimed()) {
      TimerLoop.start(world.loops(), node.replica, node.proposer);
    }
    running.put(id, node);
  }

  private CompletableFuture<Map<NodeId, Long>> clocks(NodeId asking) {
    Map<NodeId, Long> clocks = new TreeMap<>();
    running.keySet().forEach(id -> clocks.put(id, clockMs(id)));
    clocks.remove(asking);
    return CompletableFuture.completedFuture(clocks);
  }

  private long clockMs(NodeId id) {
    return simulation.world(id).clock().currentTimeMillis();
  }

  private void await(String failure, BooleanSupplier condition) {
    boolean held = simulation.runUntil(condition, Duration.ofMinutes(1));
    check();
    if (!held) {
      throw new AssertionError(failure);
    }
  }

  private void check() {
    var failures = simulation.failures().all();
    if (!failures.isEmpty()) {
      Throwable cause = failures.getFirst().cause();
      throw new AssertionError("a node stopped: " + cause, cause);
    }
    if (wrongAnswer != null) {
      throw wrongAnswer;
    }
    long earliestMs = running.keySet().stream().mapToLong(this::clockMs).min().orElseThrow();
    for (Node node : running.values()) {
      node.checkFeed();
      Checks.that(
          node.replica.timeMs() <= earliestMs + ClusterClock.MAX_SKEW_MS,
          "a clock that is ahead does not advance the log's time");
    }
  }
}
