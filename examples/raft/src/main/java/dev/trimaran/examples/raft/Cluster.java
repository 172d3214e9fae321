package dev.trimaran.examples.raft;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A simulated clock and network, so that each run is the same. A message takes one tick. */
final class Cluster {

  private static final int TICK_MS = 10;
  private static final int MAX_WAIT_MS = 60_000;

  private record Packet(NodeId from, NodeId to, Message message) {}

  private final List<Node> nodes = new ArrayList<>();
  private final List<Packet> inFlight = new ArrayList<>();
  private @Nullable NodeId isolated;
  private long nowMs;

  Cluster(int size, long seed) {
    var ids = LongStream.rangeClosed(1, size).mapToObj(NodeId::new).toList();
    var voters = Configuration.of(Set.copyOf(ids));
    var randomness = new SeededRandomness(seed);
    ids.forEach(id -> nodes.add(new Node(id, voters, randomness.split(), this)));
  }

  void send(NodeId from, NodeId to, Message message) {
    inFlight.add(new Packet(from, to, message));
  }

  void isolate(Node node) {
    isolated = node.id();
    report("a partition separates " + node + " from the other nodes");
  }

  void heal() {
    isolated = null;
    report("the partition heals");
  }

  void runUntil(String expectation, BooleanSupplier holds) {
    for (long endMs = nowMs + MAX_WAIT_MS; !holds.getAsBoolean(); tick()) {
      if (nowMs == endMs) {
        throw new AssertionError("expected within a simulated minute that " + expectation);
      }
    }
  }

  private void tick() {
    nowMs += TICK_MS;
    List<Packet> arriving = List.copyOf(inFlight);
    inFlight.clear();
    for (Packet packet : arriving) {
      if (!packet.from().equals(isolated) && !packet.to().equals(isolated)) {
        Node receiver = nodes.get((int) packet.to().value() - 1);
        receiver.step(new Input.Received(packet.from(), packet.message()));
      }
    }
    nodes.forEach(node -> node.step(new Input.Tick()));
  }

  /** Runs until a leader of a later term has committed its whole log. */
  Node awaitLeaderAfter(long term) {
    runUntil(
        "a leader is elected",
        () -> nodes.stream().anyMatch(node -> node.isLeader() && node.view().term() > term));
    Node leader = leader();
    runUntil("the leader commits", () -> leader.view().committed() == leader.view().lastIndex());
    return leader;
  }

  void awaitAgreementOn(String... commands) {
    List<String> expected = List.of(commands);
    runUntil(
        "every node applies exactly " + expected,
        () -> nodes.stream().allMatch(node -> node.applied().equals(expected)));
    runUntil(
        "all logs are equal",
        () -> nodes.stream().allMatch(node -> node.log().equals(leader().log())));
  }

  /** An isolated leader may not know of its successor yet, so the highest term decides. */
  Node leader() {
    return nodes.stream()
        .filter(Node::isLeader)
        .max(Comparator.comparingLong(node -> node.view().term()))
        .orElseThrow();
  }

  long votesFor(Node candidate) {
    return nodes.stream().filter(node -> candidate.id().equals(node.view().vote())).count();
  }

  void report(String event) {
    System.out.printf("%7s ms  %s%n", nowMs, event);
  }

  void show() {
    String row = "   %-5s %-14s %-5s %-5s %s%n";
    System.out.printf(row, "node", "role", "term", "vote", "log as term:command, (uncommitted)");
    for (Node node : nodes) {
      var view = node.view();
      System.out.printf(row, node, node.role(), view.term(), Node.name(view.vote()), node.log());
    }
  }
}
