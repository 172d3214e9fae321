package dev.trimaran.examples.raft;

import java.util.List;

/**
 * Takes Trimaran's Raft implementation through five scenarios, and fails if it breaks a rule. The
 * lines with a time are printed by the nodes as the events happen.
 */
final class RaftTour {

  /** The optional argument is the seed of the random election timeouts. */
  void main(String[] args) {
    long seed = args.length == 0 ? 1 : Long.parseLong(args[0]);
    singleNode(new Cluster(1, seed));

    var cluster = new Cluster(3, seed);
    election(cluster);
    leaderFailure(cluster);
    Node isolated = partition(cluster);
    conflict(cluster, isolated);
  }

  private static void singleNode(Cluster cluster) {
    IO.println("1. A single node elects itself, because its own vote is a majority");
    Node leader = cluster.awaitLeaderAfter(0);
    cluster.show();
    check(leader.id().equals(leader.view().vote()), "the node has voted for itself");
  }

  private static void election(Cluster cluster) {
    heading("2. Three nodes elect a leader, which replicates a write");
    Node leader = cluster.awaitLeaderAfter(0);
    leader.write("x=1");
    cluster.awaitAgreementOn("x=1");
    cluster.show();
    check(cluster.votesFor(leader) >= 2, "a majority has voted for the leader");
  }

  private static void leaderFailure(Cluster cluster) {
    heading("3. The leader fails, and its successor has the committed write");
    Node former = cluster.leader();
    former.crash();
    Node successor = cluster.awaitLeaderAfter(former.view().term());
    check(successor.applied().contains("x=1"), "a committed write survives its leader");

    former.restart();
    cluster.awaitAgreementOn("x=1");
    cluster.show();
  }

  private static Node partition(Cluster cluster) {
    heading("4. A network partition leaves the leader in a minority, which cannot commit");
    Node isolated = cluster.leader();
    cluster.isolate(isolated);
    isolated.write("x=2");
    isolated.write("x=3");

    Node successor = cluster.awaitLeaderAfter(isolated.view().term());
    successor.write("x=4");
    cluster.runUntil("the majority commits", () -> successor.applied().contains("x=4"));
    cluster.runUntil("the isolated leader steps down", () -> !isolated.isLeader());
    check(isolated.applied().equals(List.of("x=1")), "a minority commits nothing");
    return isolated;
  }

  private static void conflict(Cluster cluster, Node isolated) {
    heading("5. The leader's log replaces the conflicting entries");
    cluster.show();
    check(!isolated.log().equals(cluster.leader().log()), "the logs have diverged");

    cluster.heal();
    cluster.awaitAgreementOn("x=1", "x=4");
    cluster.show();
  }

  private static void heading(String text) {
    IO.println("\n" + text);
  }

  private static void check(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError("expected that " + expectation);
    }
  }
}
