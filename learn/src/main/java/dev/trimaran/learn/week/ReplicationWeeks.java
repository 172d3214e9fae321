package dev.trimaran.learn.week;

import static dev.trimaran.learn.simulator.RaftRules.ACKNOWLEDGED;
import static dev.trimaran.learn.simulator.RaftRules.COMMIT;
import static dev.trimaran.learn.simulator.RaftRules.LOG_MATCHING;
import static dev.trimaran.learn.simulator.RaftRules.OWN_TERM;
import static dev.trimaran.learn.simulator.RaftRules.PROGRESS;
import static dev.trimaran.learn.simulator.RaftRules.STATE_MACHINE;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.adapter.LabConsensus;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.RaftRules;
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

  private static final Rule APPEND =
      new Rule(
          "Append",
          "A follower appends the entries that it is missing, and replies with the last index at"
              + " which the logs match.",
          "Given prevLogIndex and the number of entries in the request, what is the index of the"
              + " request's last entry?",
          "In onAppendEntries(), use node.log().append(). The Javadoc of AppendReply explains which"
              + " index to return.",
          "Raft paper, figure 2, AppendEntries RPC, step 4.");

  private static final Rule SEND =
      new Rule(
          "Send Entries",
          "A leader sends each follower the entries from that follower's nextIndex onward, together"
              + " with the index and term of the preceding entry.",
          "To which value does a new leader initialize nextIndex? Which entry does prevLogIndex"
              + " then refer to?",
          "onNewEntries() and onHeartbeatTimer() can share one method that sends entries. Use"
              + " Log.entriesFrom() and Log.termAt().",
          "Raft paper, figure 2, volatile state on leaders and rules for leaders.");

  private static final int MIXED_CLUSTER_SEEDS = 200;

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

  private static void expectAccepted(Rule rule, long index, Message.AppendResponse reply) {
    rule.expect("success", true, reply.success());
    rule.expect("the index in the reply", index, reply.matchIndex());
  }

  private static void append(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 1);
    expectAccepted(APPEND, 2, bench.append(0, 0, 0, 1, 1));
    bench.expectLog(APPEND, 1, 1);
    expectAccepted(APPEND, 3, bench.append(2, 1, 0, 1));
    bench.expectLog(APPEND, 1, 1, 1);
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
      LOG_MATCHING.expect("success", shouldAccept.get(i), reply.success());
      if (reply.success()) {
        expectAccepted(ACKNOWLEDGED, 10, reply);
        bench.expectLog(ACKNOWLEDGED, Figure7.follower(i));
      }
      RaftRules.TERMS.expect(
          "the leader returned by status(), even after a rejection",
          new NodeId(2),
          bench.view().leader());
    }
  }

  private static void conflict(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 8, Figure7.follower(5));
    expectAccepted(LOG_MATCHING, 5, bench.append(2, 1, 0, 1, 4, 4));
    bench.expectLog(LOG_MATCHING, 1, 1, 1, 4, 4);

    bench = NodeFixture.follower(attempt, 1);
    bench.append(0, 0, 0, 1, 1, 1);
    Message.AppendResponse late = bench.append(0, 0, 0, 1);
    bench.expectLog(ACKNOWLEDGED, 1, 1, 1);
    ACKNOWLEDGED.expect("success for a delayed request", true, late.success());
    expectAccepted(APPEND, 4, bench.append(1, 1, 0, 1, 1, 1));
    bench.expectLog(APPEND, 1, 1, 1, 1);
  }

  private static void follow(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 1);
    bench.append(0, 0, 0, 1, 1, 1);
    COMMIT.expect("the commit index", 0L, bench.view().committed());
    bench.append(3, 1, 2);
    PROGRESS.expect("the commit index", 2L, bench.view().committed());

    bench = NodeFixture.follower(attempt, 3, 1, 2, 2);
    bench.append(3, 3, 3);
    STATE_MACHINE.expect("the commit index after a rejected request", 0L, bench.view().committed());
    bench = NodeFixture.follower(attempt, 3, 1, 2, 2);
    bench.append(1, 1, 3);
    STATE_MACHINE.expect("the commit index", 1L, bench.view().committed());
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
        SEND.expect("prevLogIndex before entry " + (prev + 1), prev, request.prevIndex());
        SEND.expect("prevLogTerm", prev == 0 ? 0 : log.get((int) prev - 1), request.prevTerm());
        if (request.entries().getLast().index() == log.size()) {
          reached.add(send.to().value());
        }
      }
    }
    SEND.expect("nodes that got the new entry", List.of(2L, 3L, 4L, 5L), List.copyOf(reached));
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
    COMMIT.expect(
        "the commit index when two of five nodes have the entries", 0L, bench.view().committed());
    bench.appendReply(4, 1, false, first);
    acknowledge(bench, 1, first, 3);
    COMMIT.expect("the commit index", first, bench.view().committed());
    bench.appendReply(2, 1, true, first);
    acknowledge(bench, 1, second, 3);
    PROGRESS.expect(
        "the commit index after a delayed old reply from n2", second, bench.view().committed());
    bench.cluster.takeSent();
    bench.advanceTwoHeartbeats();
    Message.AppendRequest next = bench.sent(Message.AppendRequest.class).get(3);
    PROGRESS.expect("leaderCommit sent to n3", second, next == null ? null : next.leaderCommit());
  }

  private static void figure7(Attempt attempt) {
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
    OWN_TERM.expect("the commit index", 0L, bench.view().committed());
    long ownTermIndex = propose(bench);
    acknowledge(bench, 4, ownTermIndex, 2, 3);
    PROGRESS.expect("the commit index", ownTermIndex, bench.view().committed());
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
    COMMIT.expect(
        "the commit index (n4 acknowledged only entries from term 1)",
        0L,
        bench.view().committed());
    acknowledge(bench, 1, ownTermIndex, 5);
    COMMIT.expect("the commit index after a reply from term 1", 0L, bench.view().committed());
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
