package dev.trimaran.raft.typed;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.RaftCluster;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The runs of {@link MachineSimulator} for one seed. */
record Scenario<M extends TypedMachine<C, R>, C, R>(
    MachineType<M, C, R> type, List<byte[]> commands, Consumer<? super M> invariant) {

  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final int COMMANDS_PER_FAULT = 10;
  private static final int CONTEXT_CHARACTERS = 120;

  /** Runs without a cluster, where a difference between two runs has only one possible cause. */
  void runAlone() {
    checkRestorable(type.initialProblem());
    List<String> expected = observe(UnaryOperator.identity());
    compareRuns(
        expected,
        observe(UnaryOperator.identity()),
        "the machine is not deterministic; look for clocks, random numbers, static fields"
            + " and iteration in hash order");
    compareRuns(
        expected,
        observe(state -> type.states().decode(type.states().encode(state))),
        "the state does not survive a snapshot; look for transient fields, mutable objects"
            + " that are referenced twice, and iteration in hash order");
  }

  /** Returns the result and the state after each command. */
  private List<String> observe(UnaryOperator<M> beforeCommand) {
    List<String> observations = new ArrayList<>();
    M state = type.initial();
    for (byte[] command : commands) {
      M previous = state;
      try {
        state = beforeCommand.apply(state);
        observations.add(inspect(state, type.apply(state, type.commands().decode(command))));
      } catch (RuntimeException | AssertionError e) {
        String when = state == previous ? "" : " after a restore from a snapshot";
        throw new AssertionError(label(observations.size()) + " failed" + when + ": " + e, e);
      }
    }
    return observations;
  }

  private String inspect(M state, byte[] result) {
    // Encoding also reports cycles, which canonicalText does not always detect.
    checkRestorable(type.states().restoreProblem(state, type.states().encode(state), false));
    invariant.accept(state);
    return "result "
        + type.results().canonicalText(type.results().decode(result))
        + ", state "
        + type.states().canonicalText(state);
  }

  private static void checkRestorable(@Nullable String problem) {
    if (problem != null) {
      throw new AssertionError("the state does not survive a snapshot: " + problem);
    }
  }

  private String label(int position) {
    return "command "
        + (position + 1)
        + ", "
        + type.commands().decode(commands.get(position))
        + ",";
  }

  private void compareRuns(List<String> expected, List<String> actual, String diagnosis) {
    for (int i = 0; i < expected.size(); i++) {
      if (!expected.get(i).equals(actual.get(i))) {
        throw difference(
            diagnosis + ". After " + label(i) + " two runs differ", expected.get(i), actual.get(i));
      }
    }
  }

  private static AssertionError difference(String message, String one, String other) {
    int at = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return new AssertionError(message + ":\n  " + excerpt(one, at) + "\n  " + excerpt(other, at));
  }

  private static String excerpt(String text, int at) {
    int from = Math.max(0, at - CONTEXT_CHARACTERS);
    int to = Math.min(text.length(), at + CONTEXT_CHARACTERS);
    return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
  }

  /** Runs on three nodes, whose faults also drop and reorder commands. */
  void runInCluster(Simulation simulation) {
    Map<Long, String> observations = new HashMap<>();
    Replica.Listener<M> listener =
        (index, state, outcome) -> compareNodes(observations, index, state, outcome);
    var config =
        RaftNodeConfig.of(NODES.getFirst(), 1, Set.copyOf(NODES))
            .withSnapshots(new SnapshotPolicy(10, 1 << 20, 2));
    var cluster = new RaftCluster<>(config, simulation::world, () -> new Replica<>(type, listener));
    recover(simulation, cluster);
    for (int i = 0; i < commands.size(); i++) {
      List<RaftNode> running = cluster.nodes();
      running.get(i % running.size()).propose(commands.get(i));
      simulation.run(Duration.ofMillis(100));
      checkFailures(simulation);
      if ((i + 1) % COMMANDS_PER_FAULT == 0) {
        simulation.faults().inject(() -> injectFault(simulation, cluster));
      }
    }
    recover(simulation, cluster);
    boolean converged =
        simulation.runUntil(
            () -> haveApplied(cluster, observations.keySet()), Duration.ofMinutes(1));
    checkFailures(simulation);
    if (!converged) {
      throw new AssertionError("the nodes did not catch up after the faults had ended");
    }
  }

  private static boolean haveApplied(RaftCluster<?> cluster, Set<Long> indexes) {
    long applied = cluster.nodes().stream().mapToLong(RaftNode::applied).min().orElseThrow();
    return !indexes.isEmpty() && indexes.stream().allMatch(index -> index <= applied);
  }

  private void compareNodes(Map<Long, String> observations, long index, M state, Outcome outcome) {
    String actual =
        switch (outcome) {
          case Outcome.Returned returned -> inspect(state, returned.result());
          case Outcome.Failed failed ->
              throw new AssertionError("apply threw " + failed.description(), failed.cause());
        };
    String expected = observations.putIfAbsent(index, actual);
    if (expected != null && !expected.equals(actual)) {
      throw difference(
          "the machine is not deterministic, or its state does not survive a snapshot."
              + " Two nodes differ at index "
              + index,
          expected,
          actual);
    }
  }

  /** Replaces the previous fault, so that the cluster commits most commands. */
  private static void injectFault(Simulation simulation, RaftCluster<?> cluster) {
    recover(simulation, cluster);
    NodeId victim = NODES.get(simulation.randomness().nextInt(NODES.size()));
    switch (simulation.randomness().nextInt(3)) {
      case 0 -> {
        cluster.kill(victim);
        simulation.crash(victim);
      }
      case 1 -> simulation.network().isolate(victim);
      default -> {}
    }
  }

  private static void recover(Simulation simulation, RaftCluster<?> cluster) {
    simulation.network().heal();
    try {
      cluster.startAll();
    } catch (IOException e) {
      throw new AssertionError("a node cannot restart: " + e.getMessage(), e);
    }
  }

  private static void checkFailures(Simulation simulation) {
    var failures = simulation.failures().all();
    if (!failures.isEmpty()) {
      Throwable cause = failures.getFirst().cause();
      throw new AssertionError("a node stopped: " + cause, cause);
    }
  }
}
