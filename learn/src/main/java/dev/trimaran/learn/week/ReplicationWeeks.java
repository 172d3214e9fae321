package dev.trimaran.learn.week;

import static dev.trimaran.learn.simulator.RaftRules.ACKNOWLEDGED_TOO_MUCH;
import static dev.trimaran.learn.simulator.RaftRules.FOLLOWER_COMMITS_EARLY;
import static dev.trimaran.learn.simulator.RaftRules.LEADER_COMMITS_EARLY;
import static dev.trimaran.learn.simulator.RaftRules.MATCHING_ENTRY_REMOVED;
import static dev.trimaran.learn.simulator.RaftRules.OWN_TERM;
import static dev.trimaran.learn.week.ElectionRules.LEADER_NOT_RECORDED;
import static dev.trimaran.learn.week.ElectionRules.REPLY_TERM;
import static dev.trimaran.learn.week.ReplicationRules.ACKNOWLEDGED_TOO_LITTLE;
import static dev.trimaran.learn.week.ReplicationRules.COMMITS_LATE;
import static dev.trimaran.learn.week.ReplicationRules.COMMIT_NOT_FOLLOWED;
import static dev.trimaran.learn.week.ReplicationRules.COMMIT_NOT_SENT;
import static dev.trimaran.learn.week.ReplicationRules.CONFLICT_KEPT;
import static dev.trimaran.learn.week.ReplicationRules.HALF_COMMITS;
import static dev.trimaran.learn.week.ReplicationRules.LATE_REPLY_COUNTED;
import static dev.trimaran.learn.week.ReplicationRules.MATCH_LOWERED;
import static dev.trimaran.learn.week.ReplicationRules.MATCH_REJECTED;
import static dev.trimaran.learn.week.ReplicationRules.MISMATCH_ACCEPTED;
import static dev.trimaran.learn.week.ReplicationRules.NOT_APPENDED;
import static dev.trimaran.learn.week.ReplicationRules.NOT_LEADER_COMMITS;
import static dev.trimaran.learn.week.ReplicationRules.NOT_SENT;
import static dev.trimaran.learn.week.ReplicationRules.NO_BACKTRACKING;
import static dev.trimaran.learn.week.ReplicationRules.OLD_MATCH_KEPT;
import static dev.trimaran.learn.week.ReplicationRules.UNCHECKED_COMMIT;
import static dev.trimaran.learn.week.ReplicationRules.WRONG_PREVIOUS;

import dev.trimaran.learn.adapter.LabConsensus;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.learn.week.RaftRuns.Kind;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Weeks 3 and 4: the replicated log. */
final class ReplicationWeeks {

  private static final int MIXED_CLUSTER_SEEDS = 200;

  /** The number of rejections after which a leader with two entries must have reached index 0. */
  private static final int MAX_REJECTIONS = 10;

  private static final List<Kind> SINGLE_LEADER_ACTIONS =
      List.of(Kind.SEPARATE, Kind.HEAL, Kind.WORSEN, Kind.CRASH, Kind.PROPOSE, Kind.PROPOSE);

  private static final List<Kind> ALL_ACTIONS =
      Stream.concat(
              SINGLE_LEADER_ACTIONS.stream(),
              Stream.of(Kind.CUT, Kind.HEAL, Kind.TIME_OUT, Kind.SLOW_DISK, Kind.PROPOSE))
          .toList();

  private ReplicationWeeks() {}

  static Week third() {
    return new Week(
        3,
        "Replicating the log",
        "MyRaft",
        6,
        List.of(
            Step.example("append", "appends a leader's entries", ReplicationWeeks::append),
            Step.example(
                "check", "rejects entries that don't match its log", ReplicationWeeks::check),
            Step.example(
                "conflict", "removes only conflicting entries", ReplicationWeeks::conflict),
            Step.example("follow-commit", "commits as a follower", ReplicationWeeks::follow),
            Step.example("send", "sends new entries", ReplicationWeeks::send),
            Step.example("commit", "commits as a leader", ReplicationWeeks::commit),
            Step.story("figure-7", "repairs the six logs of figure 7", ReplicationWeeks::figure7),
            Step.seeds(
                "one-leader", "replicates on an unreliable network", ReplicationWeeks::oneLeader)));
  }

  static Week fourth() {
    return new Week(
        4,
        "Changing leaders, and the finale",
        "MyRaft",
        5,
        List.of(
            Step.example(
                "own-term", "counts replicas only for its own term", ReplicationWeeks::ownTerm),
            Step.example(
                "late-replies",
                "ignores replies from earlier terms",
                ReplicationWeeks::lateReplies),
            Step.story(
                "old-leader",
                "overwrites a partitioned leader's entries",
                ReplicationWeeks::oldLeader),
            Step.story("figure-8", "survives the scenario of figure 8", ReplicationWeeks::figure8),
            Step.seeds("all-faults", "stays safe under all faults", ReplicationWeeks::allFaults),
            Step.seeds(
                "mixed",
                "works together with the production core",
                ReplicationWeeks::mixedCluster)));
  }

  private static void expectAccepted(long index, Message.AppendResponse reply) {
    MATCH_REJECTED.expect("success", true, reply.success());
    Rule mistake = reply.matchIndex() > index ? ACKNOWLEDGED_TOO_MUCH : ACKNOWLEDGED_TOO_LITTLE;
    mistake.expect("the index in the reply", index, reply.matchIndex());
  }

  private static void expectUnchangedLog(NodeFixture bench, long... terms) {
    boolean shorter = bench.view().lastIndex() < terms.length;
    bench.expectLog(shorter ? MATCHING_ENTRY_REMOVED : NOT_APPENDED, terms);
  }

  /** Checks the commit index, and reports a different mistake for each direction of error. */
  private static void expectCommit(
      NodeFixture bench, String when, long index, Rule tooEarly, Rule tooLate) {
    long actual = bench.view().committed();
    (actual > index ? tooEarly : tooLate).expect("the commit index " + when, index, actual);
  }

  private static void append(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 1);
    expectAccepted(2, bench.append(0, 0, 0, 1, 1));
    bench.expectLog(NOT_APPENDED, 1, 1);
    expectAccepted(3, bench.append(2, 1, 0, 1));
    bench.expectLog(NOT_APPENDED, 1, 1, 1);
  }

  /**
   * Tests the log consistency check with the example logs in figure 7 of the Raft paper. For each
   * follower in that figure, the learner's node starts with that follower's log and receives the
   * leader's first heartbeat.
   */
  private static void check(Attempt attempt) {
    List<Boolean> shouldAccept = List.of(false, false, true, true, false, false);
    for (int i = 0; i < shouldAccept.size(); i++) {
      NodeFixture bench = NodeFixture.follower(attempt, 8, Figure7.follower(i));
      Message.AppendResponse reply = bench.append(10, 6, 0);
      Rule mistake = shouldAccept.get(i) ? MATCH_REJECTED : MISMATCH_ACCEPTED;
      mistake.expect("success", shouldAccept.get(i), reply.success());
      REPLY_TERM.expect("the term of the reply", 8L, reply.term());
      if (reply.success()) {
        expectAccepted(10, reply);
        expectUnchangedLog(bench, Figure7.follower(i));
      }
      bench.expectLeader(LEADER_NOT_RECORDED, 2);
    }
    ElectionTimers.resetsOnMismatch(attempt);
  }

  private static void conflict(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 8, Figure7.follower(5));
    expectAccepted(5, bench.append(2, 1, 0, 1, 4, 4));
    bench.expectLog(CONFLICT_KEPT, 1, 1, 1, 4, 4);

    // The conflict is at the follower's last entry, whose term is higher than the leader's.
    bench = NodeFixture.follower(attempt, 4, 1, 3);
    expectAccepted(2, bench.append(1, 1, 0, 2));
    bench.expectLog(CONFLICT_KEPT, 1, 2);

    bench = NodeFixture.follower(attempt, 1);
    bench.append(0, 0, 0, 1, 1, 1);
    Message.AppendResponse late = bench.append(0, 0, 0, 1);
    expectUnchangedLog(bench, 1, 1, 1);
    MATCH_REJECTED.expect("success for a delayed request", true, late.success());
    expectAccepted(4, bench.append(1, 1, 0, 1, 1, 1));
    bench.expectLog(NOT_APPENDED, 1, 1, 1, 1);
  }

  private static void follow(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 1);
    bench.append(0, 0, 0, 1, 1, 1);
    expectCommit(bench, "after leaderCommit 0", 0, FOLLOWER_COMMITS_EARLY, COMMIT_NOT_FOLLOWED);
    bench.append(3, 1, 2);
    expectCommit(bench, "after leaderCommit 2", 2, FOLLOWER_COMMITS_EARLY, COMMIT_NOT_FOLLOWED);

    bench = NodeFixture.follower(attempt, 3, 1, 2, 2);
    bench.append(3, 3, 3);
    expectCommit(bench, "after a rejected request", 0, UNCHECKED_COMMIT, COMMIT_NOT_FOLLOWED);
    bench = NodeFixture.follower(attempt, 3, 1, 2, 2);
    bench.append(1, 1, 3);
    expectCommit(
        bench,
        "after a request that matches only entry 1",
        1,
        UNCHECKED_COMMIT,
        COMMIT_NOT_FOLLOWED);
  }

  private static void send(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 3, 1, 2);
    bench.advanceTwoHeartbeats();
    for (int peer = 2; peer <= 5; peer++) {
      bench.appendReply(peer, 3, true, 2);
    }
    bench.cluster.takeSent();
    bench.cluster.propose(1);
    bench.advanceTwoHeartbeats();
    List<Long> log = bench.cluster.terms(1);
    Set<Long> reached = new TreeSet<>();
    for (Effect.Send send : bench.cluster.takeSent()) {
      if (send.message() instanceof Message.AppendRequest request && !request.entries().isEmpty()) {
        long prev = request.entries().getFirst().index() - 1;
        WRONG_PREVIOUS.expect("prevLogIndex before entry " + (prev + 1), prev, request.prevIndex());
        WRONG_PREVIOUS.expect(
            "prevLogTerm", prev == 0 ? 0 : log.get((int) prev - 1), request.prevTerm());
        if (request.entries().getLast().index() == log.size()) {
          reached.add(send.to().value());
        }
      }
    }
    NOT_SENT.expect("nodes that got the new entry", List.of(2L, 3L, 4L, 5L), List.copyOf(reached));
  }

  /** Proposes a command, lets the leader send it, and returns its index. */
  private static long propose(NodeFixture bench) {
    bench.cluster.propose(1);
    bench.advanceTwoHeartbeats();
    return bench.view().lastIndex();
  }

  private static void acknowledge(NodeFixture bench, long term, long index, int... peers) {
    for (int peer : peers) {
      bench.appendReply(peer, term, true, index);
    }
    bench.advanceTwoHeartbeats();
  }

  private static void commit(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 1);
    long first = propose(bench);
    long second = propose(bench);
    acknowledge(bench, 1, second, 2, 2);
    expectCommit(
        bench, "when 2 of 5 nodes have the entries", 0, LEADER_COMMITS_EARLY, COMMITS_LATE);
    bench.appendReply(4, 1, false, first);
    bench.advanceTwoHeartbeats();
    expectCommit(bench, "after a rejection from n4", 0, LEADER_COMMITS_EARLY, COMMITS_LATE);
    acknowledge(bench, 1, first, 3);
    expectCommit(
        bench, "when 3 of 5 nodes have entry " + first, first, LEADER_COMMITS_EARLY, COMMITS_LATE);
    for (int size : NodeFixture.SIZES) {
      commitInClusterOf(attempt, size);
    }

    bench = NodeFixture.leader(attempt, 1);
    first = propose(bench);
    second = propose(bench);
    acknowledge(bench, 1, second, 2);
    acknowledge(bench, 1, first, 3, 2);
    acknowledge(bench, 1, second, 3);
    expectCommit(
        bench, "after a delayed old reply from n2", second, LEADER_COMMITS_EARLY, MATCH_LOWERED);
    bench.cluster.takeSent();
    bench.advanceTwoHeartbeats();
    Message.AppendRequest next = bench.sent(Message.AppendRequest.class).get(3);
    COMMIT_NOT_SENT.expect(
        "leaderCommit sent to n3", second, next == null ? "no request" : next.leaderCommit());
  }

  /** Lets one follower after another acknowledge an entry, until a majority has the entry. */
  private static void commitInClusterOf(Attempt attempt, int size) {
    NodeFixture bench = NodeFixture.candidateAmong(attempt, size);
    bench.winElection();
    long index = propose(bench);
    int majority = size / 2 + 1;
    for (int replicas = 1; replicas <= majority; replicas++) {
      if (replicas > 1) {
        acknowledge(bench, 1, index, replicas);
      }
      String when = "when " + replicas + " of " + size + " nodes have entry " + index;
      expectCommit(bench, when, replicas == majority ? index : 0, HALF_COMMITS, COMMITS_LATE);
    }
  }

  /** Plays a follower with an empty log, for which the leader must go back to the first entry. */
  private static void emptyFollower(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 3, 1, 2);
    long lowest = Long.MAX_VALUE;
    for (int round = 0; round < MAX_REJECTIONS && lowest > 0; round++) {
      bench.advanceTwoHeartbeats();
      for (Effect.Send send : bench.cluster.takeSent()) {
        if (send.to().value() == 2 && send.message() instanceof Message.AppendRequest request) {
          lowest = Math.min(lowest, request.prevIndex());
        }
      }
      if (lowest > 0) {
        bench.appendReply(2, 3, false, 0);
      }
    }
    NO_BACKTRACKING.expect(
        "the lowest prevLogIndex sent to n2, whose log is empty",
        0L,
        lowest == Long.MAX_VALUE ? "no request" : lowest);
  }

  private static void figure7(Attempt attempt) {
    emptyFollower(attempt);
    // The OWN_TERM rule is not taught until week 4.
    Cluster cluster = RaftRuns.cluster(attempt, 7, Setup.SCRIPTED).allow(OWN_TERM);
    cluster.initializeDisk(1, new HardState(7, null), Figure7.leader());
    for (int i = 0; i < Figure7.FOLLOWERS; i++) {
      cluster.initializeDisk(2 + i, new HardState(7, null), Figure7.follower(i));
    }
    RaftRuns.elect(cluster.startAll(), 1);
    RaftRuns.commitEverywhere(cluster);
    attempt.note("%d ms, %d messages", cluster.now(), cluster.messages());
  }

  private static void oneLeader(Attempt attempt) {
    ConsensusFactory kind = RaftRuns.bare(attempt);
    RaftRuns.seeds(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        SINGLE_LEADER_ACTIONS,
        (seed, story) -> {
          Cluster cluster = RaftRuns.sizedBySeed(kind, Setup.SCRIPTED, seed, story).startAll();
          RaftRuns.elect(cluster, 1);
          return cluster;
        });
  }

  /**
   * Tests situations (c) and (e) in figure 8 of the Raft paper. The learner's node plays the server
   * that the figure calls S1.
   */
  private static void ownTerm(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 4, 1, 2);
    bench.advanceTwoHeartbeats();
    acknowledge(bench, 4, 2, 2, 3);
    OWN_TERM.expect(
        "the commit index in term 4, when 3 of 5 nodes have entry 2@2",
        0L,
        bench.view().committed());
    long ownTermIndex = propose(bench);
    acknowledge(bench, 4, ownTermIndex, 2, 3);
    expectCommit(
        bench,
        "when 3 of 5 nodes have an entry of term 4",
        ownTermIndex,
        LEADER_COMMITS_EARLY,
        COMMITS_LATE);
  }

  /**
   * Tests that a leader ignores replies from an earlier term. The learner's node is the leader in
   * term 1, and its entries are overwritten in term 2. It then becomes the leader again in term 3.
   */
  private static void lateReplies(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 1);
    for (int i = 0; i < 3; i++) {
      propose(bench);
    }
    long old = bench.view().lastIndex();
    acknowledge(bench, 1, old, 4);
    bench.heartbeat(2, 2);
    bench.append(0, 0, 0, 2);
    bench.cluster.timeOut(1);
    bench.winElection();
    long ownTermIndex = propose(bench);
    acknowledge(bench, 3, ownTermIndex, 2);
    OLD_MATCH_KEPT.expect(
        "the commit index (n4 acknowledged only entries from term 1)",
        0L,
        bench.view().committed());
    acknowledge(bench, 1, ownTermIndex, 5);
    LATE_REPLY_COUNTED.expect(
        "the commit index after a reply from term 1", 0L, bench.view().committed());

    // After a restart, the node is a follower of term 3, and still gets replies of that term.
    bench.cluster.crash(1);
    bench.cluster.start(1);
    bench.cluster.takeSent();
    bench.appendReply(4, 3, false, 0);
    bench.appendReply(5, 3, true, ownTermIndex - 1);
    acknowledge(bench, 3, ownTermIndex, 2, 3);
    NOT_LEADER_COMMITS.expect("the commit index of a follower", 0L, bench.view().committed());
    bench.expectNoAppendEntries();
  }

  private static void oldLeader(Attempt attempt) {
    Cluster cluster = RaftRuns.cluster(attempt, 3, Setup.SCRIPTED).startAll();
    RaftRuns.elect(cluster, 1);
    RaftRuns.commitEverywhere(cluster);
    cluster.links().partition(1);
    for (int i = 0; i < 4; i++) {
      cluster.propose(1);
    }
    RaftRuns.elect(cluster, 2);
    cluster.propose(2);
    cluster.run(300);
    RaftRuns.elect(cluster, 3);
    cluster.links().heal();
    RaftRuns.commitEverywhere(cluster);
  }

  /**
   * Starts at situation (c) in figure 8 of the Raft paper. Node n1 replicates entry 2 and crashes,
   * and n5 then tries to overwrite that entry.
   */
  private static void figure8(Attempt attempt) {
    Cluster cluster = RaftRuns.cluster(attempt, 5, Setup.SCRIPTED_SINGLE_ENTRY);
    var state = new HardState(3, null);
    cluster.initializeDisk(1, state, 1, 2);
    cluster.initializeDisk(2, state, 1, 2);
    cluster.initializeDisk(3, state, 1);
    cluster.initializeDisk(4, state, 1);
    cluster.initializeDisk(5, state, 1, 3);
    cluster.startAll().links().partition(1, 2, 3);
    RaftRuns.elect(cluster, 1);
    cluster.runUntil(1000, () -> cluster.view(3).lastIndex() >= 2);
    cluster.links().cut(1, 3);
    cluster.run(100);
    cluster.crash(1);
    cluster.links().heal();
    RaftRuns.elect(cluster, 5);
    RaftRuns.commitEverywhere(cluster.startAll());
  }

  private static void allFaults(Attempt attempt) {
    ConsensusFactory kind = RaftRuns.bare(attempt);
    RaftRuns.seeds(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        ALL_ACTIONS,
        (seed, story) -> RaftRuns.sizedBySeed(kind, Setup.SHORT_TIMEOUTS, seed, story).startAll());
  }

  /**
   * Simulates a cluster in which n1 runs the learner's Raft, and n2 and n3 run Trimaran's own Raft.
   * On n1, {@link LabConsensus} adds the features that the course omits, such as pre-vote.
   */
  private static void mixedCluster(Attempt attempt) {
    var learner = new LabConsensus(attempt.factory(Raft.class, Node.class));
    var setup =
        new Setup(
            List.of(learner, RaftCore::new, RaftCore::new),
            Setup.SHORT_TIMEOUTS,
            Setup.ViolationPolicy.STRICT);
    RaftRuns.seeds(
        attempt,
        MIXED_CLUSTER_SEEDS,
        Stream.concat(ALL_ACTIONS.stream(), Stream.of(Kind.READ, Kind.READ)).toList(),
        (seed, story) -> {
          Cluster cluster = new Cluster(setup, seed, story).startAll();
          cluster.timeOut(1);
          return cluster;
        });
  }
}
