package dev.trimaran.learn.week;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.adapter.LabConsensus;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.RaftRules;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Helpers for the tests of weeks 1 to 4 that run a whole cluster, either in a scripted scenario or
 * under random faults.
 */
final class RaftRuns {

  /** How long faults are injected in each random run, in simulated milliseconds. */
  private static final int FAULT_MILLIS = 1200;

  /**
   * How long a cluster without faults may take to make progress, in simulated milliseconds. This is
   * fifty election timeouts.
   */
  private static final int TIMEOUT_MILLIS = 10_000;

  enum Kind {
    SEPARATE,
    CUT,
    HEAL,
    WORSEN,
    TIME_OUT,
    CRASH,
    SLOW_DISK,
    PROPOSE,
    READ
  }

  /**
   * An action that is performed at the simulated time {@code at}. {@code dice} is the random seed
   * for choosing the action's nodes and parameters.
   */
  private record Action(int at, Kind kind, long dice) {}

  private RaftRuns() {}

  static ConsensusFactory bare(Attempt attempt) {
    return LabConsensus.bare(attempt.factory(Raft.class, Node.class));
  }

  /** Creates a cluster of the learner's nodes without starting them. */
  static Cluster cluster(Attempt attempt, int nodes, RaftLimits limits) {
    attempt.story().clear();
    return new Cluster(
        Setup.of(nodes, bare(attempt), limits, Setup.ViolationPolicy.STRICT), 1, attempt.story());
  }

  /**
   * Creates a three-node cluster for week 1, with normal election timeouts. No node crashes in week
   * 1, so the nodes are not required to save their state.
   */
  static Cluster withoutDurability(Attempt attempt) {
    return cluster(attempt, 3, Setup.SHORT_TIMEOUTS).allow(RaftRules.DURABLE);
  }

  /** Waits until all running nodes follow the same leader, and returns the leader's node number. */
  static int awaitLeader(Cluster cluster) {
    return awaitLeader(cluster, RaftRules.LEADER_ELECTED);
  }

  /** Waits for a leader, and reports {@code mistake} if there is none. */
  static int awaitLeader(Cluster cluster, Rule mistake) {
    if (!cluster.runUntil(TIMEOUT_MILLIS, () -> hasAgreedLeader(cluster))) {
      throw new Violation(
          mistake,
          "after 10 s without faults, the nodes still do not agree on a leader" + cluster.states());
    }
    return cluster.leader();
  }

  private static boolean hasAgreedLeader(Cluster cluster) {
    int leader = cluster.leader();
    if (leader == 0) {
      return false;
    }
    View leaderView = cluster.view(leader);
    return cluster.allMatch(
        view -> view.term() == leaderView.term() && leaderView.self().equals(view.leader()));
  }

  /** Makes a node start elections until it becomes the leader. */
  static void elect(Cluster cluster, int node) {
    for (int tries = 0; tries < 4 && !cluster.isLeader(node); tries++) {
      cluster.timeOut(node);
      cluster.runUntil(100, () -> cluster.isLeader(node));
    }
    RaftRules.LEADER_ELECTED.require(
        cluster.isLeader(node), "n%d should have won an election%s", node, cluster.states());
  }

  /**
   * Proposes a command and waits until all running nodes have committed it. If the leader changes,
   * the command is proposed again.
   */
  static void commitEverywhere(Cluster cluster) {
    int end = cluster.now() + TIMEOUT_MILLIS;
    while (cluster.now() < end) {
      int leader = awaitLeader(cluster);
      cluster.propose(leader);
      View leaderView = cluster.view(leader);
      BooleanSupplier done =
          () -> cluster.allMatch(view -> view.committed() >= leaderView.lastIndex());
      cluster.runUntil(
          Math.max(0, end - cluster.now()),
          () -> done.getAsBoolean() || cluster.view(leader).term() != leaderView.term());
      if (done.getAsBoolean()) {
        return;
      }
    }
    throw new Violation(
        RaftRules.PROGRESS,
        "after 10 s without faults, a command is still not committed on every node"
            + cluster.states());
  }

  /**
   * Runs a cluster with many random seeds. Each run performs random actions of the given kinds,
   * removes all faults, and checks that the cluster recovers.
   *
   * @param start creates and starts the cluster for a seed
   */
  static void seeds(
      Attempt attempt, int count, List<Kind> kinds, BiFunction<Long, Story, Cluster> start) {
    Seeds.run(
        attempt,
        count,
        random -> plan(random, kinds),
        (seed, plan, story) -> {
          Cluster cluster = start.apply(seed, story);
          boolean oneLeader = !kinds.contains(Kind.TIME_OUT);
          plan.forEach(
              action -> cluster.after(action.at(), () -> perform(cluster, action, oneLeader)));
          cluster.run(FAULT_MILLIS);
          cluster.links().removeFaults();
          awaitLeader(cluster.startAll());
          if (kinds.contains(Kind.PROPOSE)) {
            commitEverywhere(cluster);
          }
        });
  }

  /** Creates a cluster of three, four or five nodes, depending on the seed. */
  static Cluster sizedBySeed(ConsensusFactory kind, RaftLimits limits, long seed, Story story) {
    int smaller = seed % 4 == 0 ? 4 : 3;
    int nodes = seed % 3 == 0 ? 5 : smaller;
    return new Cluster(Setup.of(nodes, kind, limits, Setup.ViolationPolicy.STRICT), seed, story);
  }

  /**
   * Generates actions in bursts, because most bugs need two things to happen at almost the same
   * moment.
   */
  private static List<Action> plan(Randomness random, List<Kind> kinds) {
    List<Action> plan = new ArrayList<>();
    int pause = 40 + random.nextInt(160);
    for (int at = random.nextInt(pause); at < FAULT_MILLIS; ) {
      plan.add(new Action(at, kinds.get(random.nextInt(kinds.size())), random.nextLong()));
      at += random.nextInt(random.nextInt(3) == 0 ? pause : 6);
    }
    return plan;
  }

  private static void perform(Cluster cluster, Action action, boolean keepLeader) {
    var dice = new SeededRandomness(action.dice());
    int any = 1 + dice.nextInt(cluster.size());
    int other = 1 + (any + dice.nextInt(cluster.size() - 1)) % cluster.size();
    int leader = cluster.leader();
    int victim = dice.nextInt(2) == 0 && leader != 0 ? leader : any;
    switch (action.kind()) {
      case SEPARATE -> {
        boolean pair = cluster.size() > 3 && victim != other && dice.nextInt(2) == 0;
        cluster.links().partition(pair ? new int[] {victim, other} : new int[] {victim});
      }
      case CUT -> cluster.links().cut(any, other);
      case HEAL -> cluster.links().heal();
      case WORSEN ->
          cluster.links().makeUnreliable(dice.nextInt(25), dice.nextInt(25), 2 << dice.nextInt(7));
      case TIME_OUT -> cluster.timeOut(any);
      case CRASH -> {
        if (!keepLeader || victim != leader) {
          cluster.crash(victim);
          cluster.after(1 + dice.nextInt(2 << dice.nextInt(8)), () -> cluster.start(victim));
        }
      }
      case SLOW_DISK -> cluster.slowDisk(any, 1 + dice.nextInt(12));
      case PROPOSE -> toLeaders(cluster, cluster::propose);
      case READ -> {
        cluster.read(any);
        toLeaders(cluster, cluster::read);
      }
    }
  }

  /** Sends a request to every node that believes it is the leader. */
  private static void toLeaders(Cluster cluster, IntConsumer request) {
    for (int node = 1; node <= cluster.size(); node++) {
      if (cluster.isLeader(node)) {
        request.accept(node);
      }
    }
  }
}
