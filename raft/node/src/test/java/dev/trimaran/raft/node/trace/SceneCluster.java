package dev.trimaran.raft.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Proposal;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the production Raft core for a guided scene of the dashboard. Unlike the simulations that
 * search for bugs, this cluster is as regular as possible, so that a beginner can follow it: every
 * message takes the same time, disks sync at once, and each node always draws the same timeout.
 */
final class SceneCluster {

  private static final int TICK_MILLIS = 10;
  private static final int DELAY_MILLIS = 4;
  private static final int MAX_WAIT_MILLIS = 2_000;

  /** The Raft paper's election timeout of 150 to 300 ms, and a heartbeat every 50 ms. */
  private static final RaftLimits LIMITS =
      new RaftLimits(15, 5, 1 << 16, 16, 1024, 1 << 20, 1 << 20, 1 << 10);

  private record Delivery(int atMillis, Node from, Effect.Send send) {}

  private final List<Node> nodes;
  private final Deque<Delivery> inFlight = new ArrayDeque<>();
  private final List<String> lines = new ArrayList<>();
  private Set<Integer> minority = Set.of();
  private int nowMillis;
  private long requests;

  /** Starts the nodes, and waits until n1 leads and all of them have committed its first entry. */
  SceneCluster(String title, int size) {
    nodes = IntStream.rangeClosed(1, size).mapToObj(Node::new).toList();
    note("title", title);
    nodes.forEach(Node::start);
    runUntil(() -> allHaveCommitted(1));
    run(DELAY_MILLIS);
  }

  List<String> lines() {
    return lines;
  }

  View view(int node) {
    return node(node).trace.view();
  }

  List<Long> logTerms(int node) {
    return node(node).storage.restored().entries().stream().map(Entry::term).toList();
  }

  boolean allHaveCommitted(long index) {
    return nodes.stream().allMatch(node -> !node.isUp || node.trace.view().committed() == index);
  }

  void caption(String text) {
    note("caption", text);
  }

  void write(int node) {
    node(node).step(new Input.Proposed(List.of(new Proposal(++requests, new byte[1]))));
  }

  void read(int node) {
    node(node).step(new Input.ReadRequested(++requests));
  }

  void crash(int node) {
    node(node).isUp = false;
    node(node).recordHealth();
  }

  void restart(int node) {
    node(node).start();
    node(node).recordHealth();
  }

  /** Separates these nodes from the others. Without arguments, heals the network. */
  void partition(Integer... side) {
    minority = Set.of(side);
    nodes.forEach(Node::recordHealth);
  }

  /** Runs until the leader has sent its next heartbeats. */
  void runUntilHeartbeat() {
    runUntil(inFlight::isEmpty);
    runUntil(() -> !inFlight.isEmpty());
  }

  void run(int millis) {
    int end = nowMillis + millis;
    runUntil(() -> nowMillis == end);
  }

  void runUntil(BooleanSupplier condition) {
    int end = nowMillis + MAX_WAIT_MILLIS;
    while (!condition.getAsBoolean()) {
      assertThat(++nowMillis).as("the time at which the scene still waits").isLessThan(end);
      while (!inFlight.isEmpty() && inFlight.getFirst().atMillis() <= nowMillis) {
        Delivery delivery = inFlight.removeFirst();
        Node to = node((int) delivery.send().to().value());
        if (!delivery.from().isSeparatedFrom(to)) {
          to.step(new Input.Received(delivery.from().id, delivery.send().message()));
        }
      }
      if (nowMillis % TICK_MILLIS == 0) {
        nodes.forEach(node -> node.step(new Input.Tick()));
      }
    }
  }

  private Node node(int number) {
    return nodes.get(number - 1);
  }

  private void note(String type, String text) {
    TraceLine line = TraceLine.of(nowMillis * 1000L, "n1", "note").with("group", "scene");
    lines.add(line.with("type", type).with("text", text).toString());
  }

  private final class Node implements Randomness {
    private final int number;
    private final NodeId id;
    private final MemoryStorage storage = new MemoryStorage();
    private boolean isUp;

    @SuppressWarnings("NullAway.Init") // The cluster's constructor starts every node.
    private Trace trace;

    Node(int number) {
      this.number = number;
      id = new NodeId(number);
    }

    void start() {
      var voters =
          Configuration.of(nodes.stream().map(node -> node.id).collect(Collectors.toSet()));
      Restored restored = storage.restored();
      var source =
          new Trace.Source(
              "scene", node -> "n" + node.value(), () -> nowMillis * 1000L, Trace.EVERYTHING);
      trace =
          new Trace(new RaftCore(id, voters, LIMITS, restored, this), restored, source, lines::add);
      isUp = true;
    }

    void step(Input input) {
      if (!isUp) {
        return;
      }
      List<Input> completions = new ArrayList<>();
      for (Effect effect : trace.step(input)) {
        if (effect instanceof Effect.Persist persist) {
          storage.store(persist);
          completions.add(new Input.Persisted(persist.sequence()));
        } else if (effect instanceof Effect.Apply apply) {
          completions.add(new Input.Applied(apply.entries().getLast().index()));
        } else if (effect instanceof Effect.Send send) {
          inFlight.add(new Delivery(nowMillis + DELAY_MILLIS, this, send));
        }
      }
      completions.forEach(this::step);
    }

    boolean isSeparatedFrom(Node other) {
      return minority.contains(number) != minority.contains(other.number);
    }

    void recordHealth() {
      String links =
          nodes.stream()
              .filter(this::isSeparatedFrom)
              .map(node -> "n" + node.number + "=cut")
              .collect(Collectors.joining(","));
      TraceLine line = TraceLine.of(nowMillis * 1000L, "n" + number, "health");
      lines.add(line.with("health", isUp ? "alive" : "dead").with("links", links).toString());
    }

    /** Spreads the nodes' timeouts over the allowed range, with the shortest for n1. */
    @Override
    public int nextInt(int bound) {
      return (3 * number - 1) % bound;
    }

    @Override
    public long nextLong() {
      return number;
    }
  }
}
