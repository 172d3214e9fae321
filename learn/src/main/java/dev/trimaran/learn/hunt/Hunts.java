package dev.trimaran.learn.hunt;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.PlantedBug;
import java.util.List;

/**
 * The bug hunts (puzzles in which the learner finds a planted bug), easiest first. The answers are
 * not stored here, because the simulator's invariant checks find the first violation in each run.
 */
public final class Hunts {

  public static final List<Hunt> ALL =
      List.of(
          new Hunt(
              "Three candidates",
              PlantedBug.VOTE_CLEARED_ON_STEP_DOWN,
              Setup.SCRIPTED,
              Hunts::threeCandidates,
              List.of(
                  "When a candidate loses and becomes a follower, this implementation forgets its"
                      + " vote.",
                  "The node had voted for itself, so a late request gets a second vote in the same"
                      + " term.",
                  "If one node votes twice, two candidates can both reach a majority."),
              "Raft paper, section 5.2; figure 2, votedFor."),
          new Hunt(
              "The node that was away",
              PlantedBug.VOTE_WITHOUT_LOG_CHECK,
              Setup.SCRIPTED,
              Hunts::nodeThatWasAway,
              List.of(
                  "This implementation grants votes without checking the candidate's log.",
                  "A node that is missing committed entries can therefore win, and overwrite"
                      + " them."),
              "Raft paper, section 5.4.1."),
          new Hunt(
              "A slow disk",
              PlantedBug.REPLY_BEFORE_PERSIST,
              Setup.SCRIPTED,
              Hunts::slowDisk,
              List.of(
                  "This implementation replies before it has synced its vote to disk.",
                  "After a power failure, the node has forgotten the vote and votes again in that"
                      + " term."),
              "Raft paper, figure 2, persistent state."),
          new Hunt(
              "Two nodes think they are the leader",
              PlantedBug.READ_WITHOUT_QUORUM,
              Setup.SCRIPTED,
              cluster -> oldLeaderReads(cluster, () -> cluster.links().partition(1)),
              List.of(
                  "Two leaders in different terms are not a bug. But this implementation serves a"
                      + " read",
                  "without first hearing from a majority, so the old leader returns a stale"
                      + " value."),
              "Raft paper, section 8."),
          new Hunt(
              "The old leader returns",
              PlantedBug.APPEND_WITHOUT_LOG_CHECK,
              Setup.SCRIPTED,
              Hunts::oldLeaderReturns,
              List.of(
                  "This implementation does not compare prevLogTerm with its own entry at"
                      + " prevLogIndex.",
                  "The follower keeps an entry that no other node has, and commits it."),
              "Raft paper, section 5.3; figure 2, AppendEntries RPC, step 2."),
          new Hunt(
              "A long pause",
              PlantedBug.LEASE_READ_BY_LOCAL_TICKS,
              Setup.SCRIPTED,
              cluster -> oldLeaderReads(cluster, () -> cluster.pause(1, 35)),
              List.of(
                  "This leader relies on a lease: according to its own tick count, it has just"
                      + " heard from a majority.",
                  "But a paused process counts no ticks, so the lease actually expired long ago."),
              "Raft paper, end of section 8."),
          new Hunt(
              "A leader in a hurry",
              PlantedBug.READ_BEFORE_OWN_TERM_COMMIT,
              Setup.SCRIPTED,
              Hunts::leaderInAHurry,
              List.of(
                  "A new leader has all committed entries, but does not yet know which are"
                      + " committed.",
                  "This leader serves a read before it commits an entry of its own term, and misses"
                      + " a write."),
              "Raft paper, section 8."),
          new Hunt(
              "A second term",
              PlantedBug.COMMIT_EARLIER_TERM_BY_COUNTING,
              Setup.SCRIPTED_SINGLE_ENTRY,
              Hunts::secondTerm,
              List.of(
                  "This leader commits an entry from an earlier term because a majority has stored"
                      + " it.",
                  "But n3 has an entry of a later term at that index, so n3 could still win and"
                      + " overwrite it."),
              "Raft paper, section 5.4.2 and figure 8."),
          new Hunt(
              "The leader loses power",
              PlantedBug.ACKNOWLEDGE_BEFORE_FSYNC,
              Setup.SCRIPTED,
              Hunts::leaderLosesPower,
              List.of(
                  "The Raft logic is correct, but the log reports a write as durable before it is"
                      + " synced.",
                  "The leader counts its own unsynced copy toward the majority, and loses that copy"
                      + " in the crash.",
                  "A node without the committed entry then wins the election."),
              "Raft paper, section 5.3; Ongaro's dissertation, section 10.2.1."));

  private Hunts() {}

  private static void elect(Cluster cluster, int node) {
    cluster.timeOut(node);
    cluster.runUntil(100, () -> cluster.isLeader(node));
  }

  /** Makes n1 the leader, with one entry that is committed on all nodes. */
  private static void establishLeader(Cluster cluster) {
    elect(cluster.startAll(), 1);
    cluster.runUntil(100, () -> cluster.allMatch(view -> view.committed() == 1));
  }

  private static void threeCandidates(Cluster cluster) {
    cluster.startAll().links().slow(3, 1, 20);
    cluster.timeOut(3);
    cluster.links().slow(3, 1, 0);
    cluster.timeOut(1);
    cluster.timeOut(2);
    cluster.run(30);
    elect(cluster, 2);
  }

  private static void nodeThatWasAway(Cluster cluster) {
    establishLeader(cluster);
    cluster.links().partition(3);
    cluster.propose(1);
    cluster.run(12);
    cluster.crash(1);
    cluster.links().heal();
    elect(cluster, 3);
    cluster.run(4);
  }

  private static void slowDisk(Cluster cluster) {
    cluster.startAll().slowDisk(2, 50);
    cluster.links().partition(3);
    elect(cluster, 1);
    cluster.crash(2);
    cluster.links().partition(1);
    cluster.start(2);
    elect(cluster, 3);
  }

  private static void oldLeaderReads(Cluster cluster, Runnable fault) {
    establishLeader(cluster);
    cluster.run(10);
    fault.run();
    cluster.links().cut(2, 1);
    int start = cluster.now();
    elect(cluster, 2);
    cluster.run(start + 36 - cluster.now());
    cluster.read(1);
    cluster.propose(1);
    cluster.propose(2);
    cluster.run(4);
  }

  private static void oldLeaderReturns(Cluster cluster) {
    cluster.initializeDisk(1, new HardState(1, new NodeId(1)), 1, 1);
    cluster.initializeDisk(2, new HardState(2, new NodeId(2)), 1, 2);
    cluster.initializeDisk(3, new HardState(2, new NodeId(2)), 1, 2);
    elect(cluster.startAll(), 3);
    cluster.run(15);
  }

  private static void leaderInAHurry(Cluster cluster) {
    cluster.startAll().crash(3);
    elect(cluster, 1);
    cluster.runUntil(100, () -> cluster.view(1).committed() == 1);
    cluster.links().partition(1);
    cluster.start(3);
    elect(cluster, 2);
    cluster.read(2);
    cluster.run(25);
  }

  private static void leaderLosesPower(Cluster cluster) {
    establishLeader(cluster);
    cluster.slowDisk(1, 50);
    cluster.links().partition(3);
    cluster.propose(1);
    cluster.run(12);
    cluster.crash(1);
    cluster.links().partition(2);
    cluster.start(1);
    elect(cluster, 3);
  }

  private static void secondTerm(Cluster cluster) {
    cluster.initializeDisk(1, new HardState(2, null), 1);
    cluster.initializeDisk(2, new HardState(2, new NodeId(3)));
    cluster.initializeDisk(3, new HardState(2, new NodeId(3)), 2);
    cluster.startAll().links().partition(3);
    elect(cluster, 1);
    cluster.run(30);
  }
}
