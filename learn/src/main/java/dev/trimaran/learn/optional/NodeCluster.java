package dev.trimaran.learn.optional;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.linearizability.Recorder;
import dev.trimaran.linearizability.Verdict;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.ConsensusFactory;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.StateMachine;
import dev.trimaran.raft.node.model.NodeLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.LinkSettings;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Production nodes, with their log and snapshot files, that replicate a {@link Counter} on
 * simulated disks and links. The cluster records the calls of its clients, and checks that their
 * history is linearizable.
 */
final class NodeCluster {

  /** The rules under which an exercise reports a wrong result and a lack of progress. */
  record Rules(Rule safety, Rule progress) {}

  private enum Operation {
    INCREMENT,
    READ
  }

  private static final class CounterModel implements Model<Long, Operation, Long> {
    @Override
    public Long initial() {
      return 0L;
    }

    @Override
    public Model.Step<Long, Long> apply(Long state, Operation operation) {
      long next = operation == Operation.READ ? state : state + 1;
      return new Model.Step<>(next, next);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
      return operation == Operation.READ;
    }

    /** The counter never decreases. */
    @Override
    public boolean isTooLate(Long state, Call<Operation, Long> call) {
      return requireNonNull(call.result()) < apply(state, call.operation()).state();
    }
  }

  private static final int TIMEOUT_MILLIS = 10_000;

  /** An election timeout of 200 to 400 ms, and snapshot files of several chunks. */
  private static final RaftLimits RAFT = new RaftLimits(10, 3, 2000, 4, 8, 8000, 1 << 20, 64);

  private static final NodeLimits LIMITS =
      new NodeLimits(256, 64, 64, 1000, 1000, 256, Duration.ofSeconds(1), Duration.ofSeconds(1));

  private final Simulation simulation;
  private final Story story;
  private final Rules rules;
  private final ConsensusFactory consensus;
  private final Supplier<Counter> machines;
  private final Set<NodeId> ids;
  private final Map<Integer, RaftNode> nodes = new TreeMap<>();
  private final Map<Integer, Counter> counters = new TreeMap<>();
  private final Map<Long, Integer> leaders = new HashMap<>();
  private final Recorder<Operation, Long> history;
  private @Nullable Throwable failure;
  private long clients;
  private boolean hidesClients;

  NodeCluster(
      int size,
      long seed,
      Story story,
      Rules rules,
      ConsensusFactory consensus,
      Supplier<Counter> machines) {
    this.story = story;
    this.rules = rules;
    this.consensus = consensus;
    this.machines = machines;
    simulation = new Simulation(seed);
    history = new Recorder<>(_ -> false, simulation::nowNanos);
    ids = ids(IntStream.rangeClosed(1, size).toArray());
    startAll();
  }

  static Set<NodeId> ids(int... numbers) {
    return IntStream.of(numbers)
        .mapToObj(NodeId::new)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static String names(Collection<NodeId> nodes) {
    return nodes.stream().sorted().map(id -> "n" + id).collect(Collectors.joining(" ", "{", "}"));
  }

  static String describe(Configuration configuration) {
    return "voters "
        + names(configuration.voters())
        + (configuration.joint() ? ", outgoing " + names(configuration.outgoing()) : "")
        + (configuration.learners().isEmpty()
            ? ""
            : ", learners " + names(configuration.learners()));
  }

  int size() {
    return ids.size();
  }

  /** Returns the node that comes {@code steps} places after {@code node}, wrapping around. */
  int after(int node, int steps) {
    return (node - 1 + steps) % size() + 1;
  }

  Counter counter(int node) {
    return requireNonNull(counters.get(node));
  }

  View view(int node) {
    return requireNonNull(nodes.get(node)).view();
  }

  private void narrate(String line) {
    story.add("%5d ms  %s", simulation.nowNanos() / 1_000_000, line);
  }

  void startAll() {
    IntStream.rangeClosed(1, size()).forEach(this::start);
  }

  void start(int number) {
    if (nodes.containsKey(number)) {
      return;
    }
    var id = new NodeId(number);
    RaftNodeConfig config =
        RaftNodeConfig.of(id, 1, ids)
            .withRaft(Duration.ofMillis(20), RAFT)
            .withLimits(LIMITS)
            .withWal(new WalConfig(64 << 10, 16 << 10, 1, 0))
            .withSnapshots(new SnapshotPolicy(8, Long.MAX_VALUE, 2));
    Counter counter = machines.get();
    if (counters.put(number, counter) != null) {
      narrate("n" + number + " restarts");
    }
    try {
      RaftNode node = RaftNode.start(simulation.world(id), config, counter, consensus);
      nodes.put(number, node);
      node.onRoleChange(view -> roleChanged(number, view));
      var _ = node.stopped().whenComplete((_, cause) -> fail(cause));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fail(@Nullable Throwable cause) {
    failure = failure == null ? cause : failure;
  }

  private void roleChanged(int node, View view) {
    if (view.role() != Role.LEADER) {
      return;
    }
    Integer other = leaders.putIfAbsent(view.term(), node);
    if (other == null || other != node) {
      narrate("n" + node + " becomes the leader of term " + view.term());
    }
    if (other != null && other != node) {
      String detail = "expected one leader in term %d, got n%d and n%d";
      fail(
          new Violation(
              rules.safety(), String.format(Locale.ROOT, detail, view.term(), other, node)));
    }
  }

  void crash(int node) {
    if (nodes.remove(node) != null) {
      narrate("n" + node + " loses power");
      simulation.crash(new NodeId(node));
    }
  }

  void partition(int... group) {
    Set<NodeId> inside = ids(group);
    List<NodeId> outside = ids.stream().filter(id -> !inside.contains(id)).toList();
    narrate("a network partition separates " + names(inside) + " from " + names(outside));
    simulation.network().heal();
    simulation.network().partition(List.of(List.copyOf(inside), outside));
  }

  /** Slows a node's clock, which keeps an isolated leader from stepping down in time. */
  void slowClock(int node) {
    narrate("the clock of n" + node + " runs 20 times too slowly");
    simulation.clockRate(new NodeId(node), 0.05);
  }

  void makeUnreliable() {
    narrate("links lose, duplicate and reorder 10% of the messages");
    LinkSettings links = LinkSettings.CALM.withDelay(1_000_000, 20_000_000);
    simulation.network().settings(links.withLoss(0.1).withDuplication(0.1).withReordering(0.1));
  }

  void heal() {
    narrate("all network and clock faults end");
    simulation.network().heal();
    simulation.network().settings(LinkSettings.CALM);
    ids.forEach(id -> simulation.clockRate(id, 1));
  }

  void run(int millis) {
    runUntil(millis, () -> false);
  }

  boolean runUntil(int millis, BooleanSupplier condition) {
    boolean held =
        simulation.runUntil(
            () -> failure != null || condition.getAsBoolean(), Duration.ofMillis(millis));
    simulation.failures().all().forEach(each -> fail(each.cause()));
    Throwable cause = failure;
    if (cause == null) {
      return held;
    }
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof Violation violation) {
      throw violation;
    }
    if (cause instanceof Error error) {
      throw error;
    }
    throw cause instanceof RuntimeException unchecked
        ? unchecked
        : new Violation(rules.safety(), "a node stopped: " + cause);
  }

  /** Runs until the condition holds, and reports a lack of progress otherwise. */
  void await(String expected, BooleanSupplier condition) {
    if (!runUntil(TIMEOUT_MILLIS, condition)) {
      throw stuck(expected);
    }
  }

  private Violation stuck(String expected) {
    var states = new StringBuilder();
    nodes.forEach((number, node) -> {
      View view = node.view();
      states.append(
          String.format(
              Locale.ROOT,
              "\n    n%d: %s, term %d, snapshot %d, commit %d, last %d, %s",
              number,
              view.role().name().toLowerCase(Locale.ROOT),
              view.term(),
              view.snapshotIndex(),
              view.committed(),
              view.lastIndex(),
              describe(view.configuration())));
    });
    return new Violation(rules.progress(), "expected " + expected + " within 10 s, got" + states);
  }

  /** Returns the running leader with the highest term, or 0 if there is none. */
  int leader() {
    int leader = 0;
    for (int node : nodes.keySet()) {
      if (view(node).role() == Role.LEADER
          && (leader == 0 || view(node).term() > view(leader).term())) {
        leader = node;
      }
    }
    return leader;
  }

  /** Waits for a leader other than {@code former}, which may be 0. */
  int awaitLeader(int former) {
    await("a new leader", () -> leader() != 0 && leader() != former);
    return leader();
  }

  /** Sends an increment. The future never completes if the outcome remains unknown. */
  CompletableFuture<Long> increment(int node) {
    var call = new Increment(++clients, 1);
    call.send(node);
    return call.result;
  }

  /** Sends increments to a node until it has acknowledged {@code count} of them. */
  void increment(int node, int count) {
    hidesClients = count > 1;
    if (hidesClients) {
      narrate("clients send " + count + " increments to n" + node + ", one after another");
    }
    for (int i = 0; i < count; i++) {
      retry("n" + node + " to acknowledge an increment", () -> increment(node));
    }
    hidesClients = false;
  }

  /** One logical command of a client, which the client may send any number of times. */
  final class Increment {
    final CompletableFuture<Long> result = new CompletableFuture<>();
    private final long client;
    private final long sequence;
    private final Recorder<Operation, Long>.PendingCall call;

    Increment(long client, long sequence) {
      this.client = client;
      this.sequence = sequence;
      call = history.invoke("of client " + client, Operation.INCREMENT);
    }

    /** Sends the command and discards the reply, as if the network had lost it. */
    CompletableFuture<StateMachine.Result> sendAndLoseReply(int node) {
      narrateClient("sends increment " + sequence + " to n" + node);
      RaftNode target = nodes.get(node);
      return target == null
          ? new CompletableFuture<>()
          : target.propose(Counter.bytes(client, sequence));
    }

    void send(int node) {
      var _ =
          sendAndLoseReply(node)
              .thenAccept(reply -> ((Counter.Reply) reply).value().ifPresent(this::complete));
    }

    private void narrateClient(String action) {
      if (!hidesClients) {
        narrate("client " + client + " " + action);
      }
    }

    private void complete(long value) {
      if (!result.isDone()) {
        narrateClient("gets the result " + value);
        call.ok(value);
        result.complete(value);
      }
    }
  }

  /** Sends a linearizable read. The future never completes if the node rejects the read. */
  CompletableFuture<Long> read(int node) {
    var result = new CompletableFuture<Long>();
    RaftNode target = nodes.get(node);
    if (target != null) {
      narrate("a read arrives at n" + node);
      Recorder<Operation, Long>.PendingCall call = history.invoke("at n" + node, Operation.READ);
      Counter counter = counter(node);
      var _ =
          target
              .readIndex()
              .thenRun(() -> {
                narrate("n" + node + " answers the read with " + counter.value());
                call.ok(counter.value());
                result.complete(counter.value());
              });
    }
    return result;
  }

  /** Repeats a call until it completes, and returns its result. */
  long retry(String expected, Supplier<CompletableFuture<Long>> call) {
    for (int waited = 0; waited < TIMEOUT_MILLIS; waited += 1000) {
      CompletableFuture<Long> result = call.get();
      if (runUntil(1000, result::isDone)) {
        return result.join();
      }
    }
    throw stuck(expected);
  }

  /** Asks a node to make these nodes the voters, and all other nodes learners. */
  CompletableFuture<Void> changeVoters(int node, int... voters) {
    Set<NodeId> learners = new TreeSet<>(ids);
    learners.removeAll(ids(voters));
    narrate("n" + node + " is asked to change the voters to " + names(ids(voters)));
    return change(node, new Configuration(ids(voters), Set.of(), learners));
  }

  CompletableFuture<Void> change(int node, Configuration target) {
    return requireNonNull(nodes.get(node)).changeMembers(view(node), target);
  }

  /** Checks that the results so far are possible on a single counter. */
  void checkHistory() {
    Verdict<Operation, Long> verdict = Checker.of(new CounterModel()).check(history.history());
    if (verdict instanceof Verdict.Violation<Operation, Long> violation) {
      Call<Operation, Long> call = violation.stuck().getFirst();
      throw new Violation(
          rules.safety(),
          String.format(
              Locale.ROOT,
              "the %s %s returned %d, which does not fit the other results: they leave the counter at %s",
              call.operation().name().toLowerCase(Locale.ROOT),
              call.client(),
              call.result(),
              violation.state()));
    }
    Checks.that(verdict.isLinearizable(), "the check of a short history must reach a verdict");
  }

  /** Ends all faults, checks that every node serves a read, and returns the counter's value. */
  long recover() {
    checkHistory();
    heal();
    startAll();
    long value = 0;
    for (int node = 1; node <= size(); node++) {
      int at = node;
      runUntil(1000, () -> leader() != 0 && view(leader()).self().equals(view(at).leader()));
      value = retry("n" + node + " to answer a read", () -> read(at));
    }
    checkHistory();
    return value;
  }
}
