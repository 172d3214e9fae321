package dev.trimaran.learn.optional;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs a {@link NodeCluster} under random faults, mixed with the requests of an exercise. */
final class RandomRuns {

  /** The number of seeds. A run on production nodes costs far more than a run of week 4. */
  static final int SEEDS = 50;

  private static final int ACTIONS = 60;

  /** The clients of one run. */
  interface Workload {
    /** Sends a request. {@code dice} is a random non-negative number. */
    void request(int node, int dice);

    /** Checks the outcome after the cluster has recovered. */
    default void finish() {}
  }

  /** Creates the cluster for a seed. */
  interface Setup {
    NodeCluster start(long seed, Story story);
  }

  private record Action(int kind, int dice, int millis) {}

  private RandomRuns() {}

  /** Returns a workload of increments, and of reads on the same node. */
  static Workload readsAndWrites(NodeCluster cluster) {
    return (node, dice) -> {
      var _ = dice % 2 == 0 ? cluster.increment(node) : cluster.read(node);
    };
  }

  static void run(Attempt attempt, Setup setup, Function<NodeCluster, Workload> clients) {
    Seeds.run(
        attempt,
        SEEDS,
        RandomRuns::plan,
        (seed, plan, story) -> {
          NodeCluster cluster = setup.start(seed, story);
          Workload workload = clients.apply(cluster);
          cluster.awaitLeader(0);
          for (Action action : plan) {
            perform(cluster, workload, action);
            cluster.run(action.millis());
          }
          cluster.recover();
          workload.finish();
        });
  }

  private static List<Action> plan(Randomness random) {
    List<Action> plan = new ArrayList<>();
    for (int i = 0; i < ACTIONS; i++) {
      int millis = random.nextInt(random.nextInt(3) == 0 ? 300 : 8);
      plan.add(new Action(random.nextInt(30), random.nextInt(1 << 30), millis));
    }
    return plan;
  }

  private static void perform(NodeCluster cluster, Workload workload, Action action) {
    int any = 1 + action.dice() % cluster.size();
    int dice = action.dice() / cluster.size();
    int victim = dice % 2 == 0 && cluster.leader() != 0 ? cluster.leader() : any;
    switch (action.kind()) {
      case 0 -> cluster.partition(victim, cluster.size() > 3 ? any : victim);
      case 1 -> {
        cluster.partition(victim);
        cluster.slowClock(victim);
      }
      case 2 -> cluster.heal();
      case 3 -> cluster.makeUnreliable();
      case 4 -> {
        cluster.startAll();
        cluster.crash(victim);
      }
      case 5, 6 -> cluster.startAll();
      default -> workload.request(any, dice);
    }
  }
}
