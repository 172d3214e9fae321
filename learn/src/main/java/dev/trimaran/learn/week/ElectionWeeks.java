package dev.trimaran.learn.week;

import static dev.trimaran.learn.simulator.RaftRules.DURABLE;
import static dev.trimaran.learn.simulator.RaftRules.LEADER_ELECTED;
import static dev.trimaran.learn.simulator.RaftRules.MAJORITY;
import static dev.trimaran.learn.simulator.RaftRules.ONE_VOTE;
import static dev.trimaran.learn.simulator.RaftRules.TERMS;
import static dev.trimaran.learn.simulator.RaftRules.UP_TO_DATE;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.learn.week.RaftRuns.Kind;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Weeks 1 and 2: elections. */
final class ElectionWeeks {

  private static final Rule STAND =
      new Rule(
          "Stand for Election",
          "After an election timeout, a node increments its term, becomes a candidate, and requests"
              + " votes from all other nodes.",
          "What are the four things that a node does when it becomes a candidate?",
          "In onElectionTimeout(), use node.peers() to find the other nodes, and node.send() to"
              + " send a RequestVote to each of them.",
          "Raft paper, figure 2, rules for candidates.");

  private static final Rule HEARTBEATS =
      new Rule(
          "Heartbeats",
          "A leader sends AppendEntries regularly. A node that receives these messages follows that"
              + " leader and does not start an election.",
          "How does a follower know that there is a leader, and that the leader is still alive?",
          "Send heartbeats in onHeartbeatTimer(). In onAppendEntries(), update the node's role,"
              + " record the leader, and reset the election timer.",
          "Raft paper, section 5.2: the first paragraph, and the paragraph on a candidate that is"
              + " waiting for votes.");

  private static final Rule TIMER =
      new Rule(
          "Election Timer",
          "A node resets its election timer when it starts an election, grants a vote, or hears"
              + " from its leader.",
          "Suppose that a candidate with a stale log keeps requesting votes. If each request resets"
              + " the other nodes' timers, when can one of them start an election?",
          "Check each call to resetElectionTimer(). Do you reset the timer for a request that you"
              + " reject?",
          "Raft paper, figure 2, rules for followers.");

  private static final List<Kind> NETWORK =
      List.of(Kind.SEPARATE, Kind.CUT, Kind.HEAL, Kind.WORSEN, Kind.TIME_OUT, Kind.TIME_OUT);

  private ElectionWeeks() {}

  static Week first() {
    return new Week(
        1,
        "Electing a leader",
        "MyRaft",
        4,
        List.of(
            Step.example("stand", "starts an election after a timeout", ElectionWeeks::stand),
            Step.example("vote", "grants one vote per term", ElectionWeeks::vote),
            Step.example("count", "becomes the leader with a majority", ElectionWeeks::count),
            Step.example("heartbeat", "sends and handles heartbeats", ElectionWeeks::heartbeat),
            Step.example("terms", "steps down when it sees a higher term", ElectionWeeks::terms),
            Step.story(
                "split-vote",
                "resolves a split vote and keeps the leader",
                ElectionWeeks::splitVote),
            Step.story("failover", "replaces a partitioned leader", ElectionWeeks::failover),
            Step.seeds(
                "bad-network", "stays safe on an unreliable network", ElectionWeeks::badNetwork)));
  }

  static Week second() {
    return new Week(
        2,
        "Elections with crashes and stale logs",
        "MyRaft",
        4,
        List.of(
            Step.example(
                "remember", "keeps its term and vote across a crash", ElectionWeeks::remember),
            Step.example(
                "up-to-date", "rejects candidates with stale logs", ElectionWeeks::upToDate),
            Step.example("timer", "resets its timer only when it should", ElectionWeeks::timer),
            Step.story("slow-disk", "saves its state before it sends", ElectionWeeks::slowDisk),
            Step.seeds("crashes", "stays safe when nodes crash", ElectionWeeks::crashes)));
  }

  private static void stand(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 0);
    for (long term = 1; term <= 2; term++) {
      bench.cluster.timeOut(1);
      bench.expectState(STAND, Role.CANDIDATE, term);
      var requests = bench.sent(Message.VoteRequest.class);
      STAND.expect("nodes that got a RequestVote", List.of(2, 3, 4, 5), keys(requests));
      for (Message.VoteRequest request : requests.values()) {
        STAND.expect("the term of the request", term, request.term());
      }
    }
  }

  private static List<Integer> keys(SortedMap<Integer, ?> messages) {
    return List.copyOf(messages.keySet());
  }

  private static void vote(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 0);
    Message.VoteResponse first = bench.requestVote(2, 1, 0, 0);
    ONE_VOTE.expect("a vote for the first candidate", true, first.granted());
    TERMS.expect("the term of the reply", 1L, first.term());
    ONE_VOTE.expect(
        "a vote for a second candidate", false, bench.requestVote(3, 1, 0, 0).granted());
    ONE_VOTE.expect(
        "a repeated vote for the first candidate", true, bench.requestVote(2, 1, 0, 0).granted());
    ONE_VOTE.expect("a vote in a new term", true, bench.requestVote(3, 2, 0, 0).granted());
    Message.VoteResponse late = bench.requestVote(3, 1, 0, 0);
    TERMS.expect("a vote in an earlier term", false, late.granted());
    TERMS.expect("the term of the reply", 2L, late.term());

    bench = NodeFixture.candidate(attempt, 1);
    ONE_VOTE.expect(
        "a candidate's vote for another candidate", false, bench.requestVote(2, 1, 0, 0).granted());
  }

  private static void count(Attempt attempt) {
    NodeFixture bench = NodeFixture.candidate(attempt, 1);
    bench.voteReply(2, 1, true);
    bench.voteReply(3, 1, false);
    bench.expectState(MAJORITY, Role.CANDIDATE, 1);
    bench.voteReply(2, 1, true);
    bench.expectState(MAJORITY, Role.CANDIDATE, 1);
    bench.voteReply(4, 1, true);
    bench.expectState(MAJORITY, Role.LEADER, 1);
    MAJORITY.expect("the leader returned by status()", new NodeId(1), bench.view().leader());

    bench = NodeFixture.candidate(attempt, 1);
    bench.voteReply(2, 1, true);
    bench.cluster.timeOut(1);
    bench.voteReply(3, 2, true);
    bench.expectState(MAJORITY, Role.CANDIDATE, 2);
    bench.voteReply(4, 1, true);
    bench.expectState(MAJORITY, Role.CANDIDATE, 2);
  }

  private static void heartbeat(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 1);
    for (int round = 0; round < 2; round++) {
      bench.advanceTwoHeartbeats();
      var beats = bench.sent(Message.AppendRequest.class);
      HEARTBEATS.expect("nodes that got a heartbeat", List.of(2, 3, 4, 5), keys(beats));
    }

    bench = NodeFixture.candidate(attempt, 2);
    Message.AppendResponse stale = bench.heartbeat(3, 1);
    TERMS.expect("success for a leader of an earlier term", false, stale.success());
    TERMS.expect("the term of the reply", 2L, stale.term());
    bench.expectState(TERMS, Role.CANDIDATE, 2);
    HEARTBEATS.expect("success for the leader of this term", true, bench.heartbeat(2, 2).success());
    bench.expectState(HEARTBEATS, Role.FOLLOWER, 2);
    HEARTBEATS.expect("the leader returned by status()", new NodeId(2), bench.view().leader());
    ONE_VOTE.expect("a second vote in term 2", false, bench.requestVote(3, 2, 0, 0).granted());
    bench.voteReply(4, 2, true);
    bench.voteReply(5, 2, true);
    bench.advanceTwoHeartbeats();
    bench.expectState(MAJORITY, Role.FOLLOWER, 2);
    HEARTBEATS.expect(
        "nodes that got a heartbeat from a follower",
        List.of(),
        keys(bench.sent(Message.AppendRequest.class)));
  }

  private static void terms(Attempt attempt) {
    List<Consumer<NodeFixture>> messages =
        List.of(
            bench -> bench.requestVote(2, 5, 9, 4),
            bench -> bench.voteReply(4, 5, false),
            bench -> bench.heartbeat(2, 5),
            bench -> bench.appendReply(2, 5, false, 0));
    for (Consumer<NodeFixture> message : messages) {
      NodeFixture bench = NodeFixture.leader(attempt, 2);
      message.accept(bench);
      bench.expectState(TERMS, Role.FOLLOWER, 5);
      TERMS.require(
          !new NodeId(1).equals(bench.view().leader()),
          "the node's status still names it as the leader");
      bench = NodeFixture.candidate(attempt, 2);
      message.accept(bench);
      bench.expectState(TERMS, Role.FOLLOWER, 5);
    }
  }

  /**
   * Forces a split vote. In this simulation, the clocks of all nodes advance together, so without
   * random timeouts every later vote would be split as well.
   */
  private static void splitVote(Attempt attempt) {
    Cluster cluster = RaftRuns.withoutDurability(attempt).startAll();
    for (int node = 1; node <= 3; node++) {
      cluster.timeOut(node);
    }
    int leader = RaftRuns.awaitLeader(cluster);
    long term = cluster.view(leader).term();
    int elected = cluster.now();
    boolean changed = cluster.runUntil(2000, () -> !cluster.allMatch(view -> view.term() == term));
    HEARTBEATS.require(!changed, "a new election started although nothing failed");
    attempt.note("leader elected after %d ms", elected);
  }

  private static void failover(Attempt attempt) {
    Cluster cluster = RaftRuns.withoutDurability(attempt).startAll();
    for (int round = 0; round < 4; round++) {
      int old = RaftRuns.awaitLeader(cluster);
      cluster.run(500);
      cluster.links().partition(old);
      boolean replaced =
          cluster.runUntil(5000, () -> cluster.leader() != old && cluster.leader() != 0);
      LEADER_ELECTED.require(replaced, "no new leader after 5 s%s", cluster.states());
      cluster.links().heal();
    }
    int last = RaftRuns.awaitLeader(cluster);
    cluster.run(500);
    // A leader that learns of a higher term from a reply must restart its election timer.
    cluster.deliver(
        1 + last % 3,
        last,
        new Message.AppendResponse(cluster.view(last).term() + 1, false, 0, 0, 0, 0));
    cluster.links().partition(last);
    LEADER_ELECTED.require(
        cluster.runUntil(5000, () -> cluster.view(last).role() == Role.CANDIDATE),
        "n%d stepped down and heard from no leader for 5 s, but never started an election",
        last);
  }

  private static void badNetwork(Attempt attempt) {
    ConsensusFactory kind = RaftRuns.bare(attempt);
    RaftRuns.seeds(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        NETWORK,
        (seed, story) ->
            RaftRuns.sizedBySeed(kind, Setup.SHORT_TIMEOUTS, seed, story)
                .allow(DURABLE)
                .startAll());
  }

  private static void remember(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 3);
    TERMS.expect("the term after startup", 3L, bench.view().term());
    bench.requestVote(2, 3, 0, 0);
    DURABLE.expect(
        "the saved term and vote", new HardState(3, new NodeId(2)), bench.cluster.stored(1));
    bench.cluster.crash(1);
    bench.cluster.start(1);
    bench.expectState(TERMS, Role.FOLLOWER, 3);
    ONE_VOTE.expect("a second vote in term 3", false, bench.requestVote(3, 3, 0, 0).granted());
    bench.heartbeat(4, 7);
    DURABLE.expect("the saved term", 7L, bench.cluster.stored(1).term());
    bench.cluster.timeOut(1);
    DURABLE.expect(
        "the saved term and vote", new HardState(8, new NodeId(1)), bench.cluster.stored(1));
  }

  /**
   * Checks voting with the example logs in figure 7 of the Raft paper. The candidate has the log
   * that the figure shows for the leader, and the voters have the logs (a) to (f).
   */
  private static void upToDate(Attempt attempt) {
    List<Boolean> grants = List.of(true, true, false, false, true, true);
    for (int i = 0; i < grants.size(); i++) {
      NodeFixture bench = NodeFixture.follower(attempt, 7, Figure7.follower(i));
      UP_TO_DATE.expect("the vote", grants.get(i), bench.requestVote(2, 8, 10, 6).granted());
      TERMS.expect("the term after the vote request", 8L, bench.view().term());
    }
    NodeFixture bench = NodeFixture.follower(attempt, 7, Figure7.leader());
    UP_TO_DATE.expect(
        "a vote for a longer, older log", false, bench.requestVote(3, 8, 11, 3).granted());
    UP_TO_DATE.expect("a vote for an equal log", true, bench.requestVote(2, 8, 10, 6).granted());

    bench = NodeFixture.candidate(attempt, 8, Figure7.leader());
    for (Message.VoteRequest request : bench.sent(Message.VoteRequest.class).values()) {
      UP_TO_DATE.expect("lastLogIndex in the vote request", 10L, request.lastIndex());
      UP_TO_DATE.expect("lastLogTerm in the vote request", 6L, request.lastTerm());
    }
  }

  private static void timer(Attempt attempt) {
    NodeFixture rejecting = NodeFixture.followerWithShortTimeout(attempt, 2, 1, 2);
    boolean startedElection = false;
    for (int round = 0; round < 40 && !startedElection; round++) {
      rejecting.requestVote(2, rejecting.view().term() + 1, 1, 1);
      rejecting.heartbeat(3, 1);
      startedElection =
          rejecting.cluster.runUntil(50, () -> rejecting.view().role() == Role.CANDIDATE);
    }
    TIMER.require(
        startedElection,
        "for 2 s, the node rejected every request that it received, but it never started an"
            + " election");

    NodeFixture voter = NodeFixture.followerWithShortTimeout(attempt, 2);
    for (long term = 3; term < 23; term++) {
      voter.requestVote(2, term, 0, 0);
      boolean early = voter.cluster.runUntil(50, () -> voter.view().role() == Role.CANDIDATE);
      TIMER.require(!early, "the node started an election within 50 ms of granting its vote");
    }
  }

  private static void slowDisk(Attempt attempt) {
    Cluster cluster = RaftRuns.cluster(attempt, 3, Setup.SCRIPTED).startAll();
    for (int node = 1; node <= 3; node++) {
      cluster.slowDisk(node, 10);
    }
    cluster.timeOut(1);
    cluster.run(5);
    cluster.crash(1);
    cluster.start(1);
    RaftRuns.elect(cluster, 2);
    RaftRuns.awaitLeader(cluster);
  }

  private static void crashes(Attempt attempt) {
    ConsensusFactory kind = RaftRuns.bare(attempt);
    List<Kind> kinds = new ArrayList<>(NETWORK);
    kinds.addAll(List.of(Kind.CRASH, Kind.CRASH, Kind.SLOW_DISK));
    RaftRuns.seeds(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        kinds,
        (seed, story) -> {
          Cluster cluster = RaftRuns.sizedBySeed(kind, Setup.SHORT_TIMEOUTS, seed, story);
          var random = new SeededRandomness(~seed);
          for (int node = 1; node <= cluster.size(); node++) {
            int logIndex = random.nextInt(Figure7.FOLLOWERS);
            cluster.initializeDisk(node, new HardState(7, null), Figure7.follower(logIndex));
          }
          return cluster.startAll();
        });
  }
}
