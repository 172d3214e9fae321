package dev.trimaran.learn.week;

import static dev.trimaran.learn.simulator.RaftRules.DURABLE;
import static dev.trimaran.learn.simulator.RaftRules.LEADER_ELECTED;
import static dev.trimaran.learn.simulator.RaftRules.TERM_NOT_ADOPTED;
import static dev.trimaran.learn.simulator.RaftRules.TERM_NOT_RESTORED;
import static dev.trimaran.learn.simulator.RaftRules.TERM_NOT_SAVED;
import static dev.trimaran.learn.simulator.RaftRules.VOTE_NOT_SAVED;
import static dev.trimaran.learn.week.ElectionRules.DUPLICATE_COUNTED;
import static dev.trimaran.learn.week.ElectionRules.ELECTION_ABANDONED;
import static dev.trimaran.learn.week.ElectionRules.FIXED_TIMEOUT;
import static dev.trimaran.learn.week.ElectionRules.FOLLOWER_COUNTS;
import static dev.trimaran.learn.week.ElectionRules.GOOD_LOG_REJECTED;
import static dev.trimaran.learn.week.ElectionRules.HEARTBEAT_IGNORED;
import static dev.trimaran.learn.week.ElectionRules.LATE_VOTE_COUNTED;
import static dev.trimaran.learn.week.ElectionRules.LEADER_NOT_RECORDED;
import static dev.trimaran.learn.week.ElectionRules.LEADER_REJECTED;
import static dev.trimaran.learn.week.ElectionRules.LEADER_STANDS;
import static dev.trimaran.learn.week.ElectionRules.LEADER_UNKNOWN;
import static dev.trimaran.learn.week.ElectionRules.LOG_MISREPORTED;
import static dev.trimaran.learn.week.ElectionRules.MAJORITY_IGNORED;
import static dev.trimaran.learn.week.ElectionRules.NO_CANDIDATE;
import static dev.trimaran.learn.week.ElectionRules.NO_HEARTBEATS;
import static dev.trimaran.learn.week.ElectionRules.NO_REQUESTS;
import static dev.trimaran.learn.week.ElectionRules.NO_SELF_VOTE;
import static dev.trimaran.learn.week.ElectionRules.NO_TIMER_AFTER_LEADING;
import static dev.trimaran.learn.week.ElectionRules.OLD_LEADER_KEPT;
import static dev.trimaran.learn.week.ElectionRules.OLD_VOTES_KEPT;
import static dev.trimaran.learn.week.ElectionRules.REJECTION_COUNTED;
import static dev.trimaran.learn.week.ElectionRules.REPEAT_REJECTED;
import static dev.trimaran.learn.week.ElectionRules.REPLY_TERM;
import static dev.trimaran.learn.week.ElectionRules.SECOND_VOTE;
import static dev.trimaran.learn.week.ElectionRules.STALE_ACCEPTED;
import static dev.trimaran.learn.week.ElectionRules.STALE_LOG_ELECTED;
import static dev.trimaran.learn.week.ElectionRules.TIMEOUT_TOO_SHORT;
import static dev.trimaran.learn.week.ElectionRules.TOO_FEW_VOTES;
import static dev.trimaran.learn.week.ElectionRules.VOTE_CLEARED;
import static dev.trimaran.learn.week.ElectionRules.VOTE_NOT_RESTORED;
import static dev.trimaran.learn.week.ElectionRules.VOTE_WITHHELD;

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
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Weeks 1 and 2: elections. */
final class ElectionWeeks {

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
            Step.example("timer", "resets its timer only when it should", ElectionTimers::resets),
            Step.story("slow-disk", "saves its state before it sends", ElectionWeeks::slowDisk),
            Step.seeds("crashes", "stays safe when nodes crash", ElectionWeeks::crashes)));
  }

  private static void stand(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 0);
    for (long term = 1; term <= 2; term++) {
      bench.cluster.timeOut(1);
      bench.expectState(NO_CANDIDATE, Role.CANDIDATE, term);
      var requests = bench.sent(Message.VoteRequest.class);
      NO_REQUESTS.expect("nodes that got a RequestVote", List.of(2, 3, 4, 5), keys(requests));
      for (Message.VoteRequest request : requests.values()) {
        NO_REQUESTS.expect("the term of the request", term, request.term());
      }
    }
  }

  private static List<Integer> keys(SortedMap<Integer, ?> messages) {
    return List.copyOf(messages.keySet());
  }

  private static void vote(Attempt attempt) {
    NodeFixture bench = NodeFixture.follower(attempt, 0);
    Message.VoteResponse first = bench.requestVote(2, 1, 0, 0);
    TERM_NOT_ADOPTED.expect("the term after a request of term 1", 1L, bench.view().term());
    VOTE_WITHHELD.expect("a vote for the first candidate", true, first.granted());
    REPLY_TERM.expect("the term of the reply", 1L, first.term());
    SECOND_VOTE.expect(
        "a vote for a second candidate", false, bench.requestVote(3, 1, 0, 0).granted());
    REPEAT_REJECTED.expect(
        "a repeated vote for the first candidate", true, bench.requestVote(2, 1, 0, 0).granted());
    VOTE_WITHHELD.expect("a vote in a new term", true, bench.requestVote(3, 2, 0, 0).granted());
    Rule termMistake = bench.view().term() == 2 ? STALE_ACCEPTED : TERM_NOT_ADOPTED;
    Message.VoteResponse late = bench.requestVote(3, 1, 0, 0);
    termMistake.expect("a vote in an earlier term", false, late.granted());
    termMistake.expect("the term after requests of terms 2 and 1", 2L, bench.view().term());
    REPLY_TERM.expect("the term of the reply", 2L, late.term());

    bench = NodeFixture.candidate(attempt, 1);
    NO_SELF_VOTE.expect(
        "a candidate's vote for another candidate", false, bench.requestVote(2, 1, 0, 0).granted());
  }

  private static void count(Attempt attempt) {
    for (int size : NodeFixture.SIZES) {
      countInClusterOf(attempt, size);
    }
    NodeFixture bench = NodeFixture.candidate(attempt, 1);
    bench.voteReply(2, 1, true);
    bench.voteReply(3, 1, false);
    bench.expectCandidate(REJECTION_COUNTED, 1);
    bench.voteReply(2, 1, true);
    bench.expectCandidate(DUPLICATE_COUNTED, 1);
    bench.voteReply(4, 1, true);
    bench.expectState(MAJORITY_IGNORED, Role.LEADER, 1);
    bench.expectLeader(LEADER_UNKNOWN, 1);

    bench = NodeFixture.candidate(attempt, 1);
    bench.voteReply(2, 1, true);
    bench.cluster.timeOut(1);
    bench.voteReply(3, 2, true);
    bench.expectCandidate(OLD_VOTES_KEPT, 2);
    bench.voteReply(4, 1, true);
    bench.expectCandidate(LATE_VOTE_COUNTED, 2);
  }

  /** Grants one vote after another. The candidate must win with the first majority, not earlier. */
  private static void countInClusterOf(Attempt attempt, int size) {
    NodeFixture bench = NodeFixture.candidateAmong(attempt, size);
    int majority = size / 2 + 1;
    for (int votes = 1; votes < majority; votes++) {
      Rule mistake = bench.view().role() == Role.LEADER ? TOO_FEW_VOTES : ELECTION_ABANDONED;
      mistake.expect(
          "the role with " + votes + " of " + size + " votes", Role.CANDIDATE, bench.view().role());
      bench.voteReply(votes + 1, 1, true);
    }
    MAJORITY_IGNORED.expect(
        "the role with " + majority + " of " + size + " votes", Role.LEADER, bench.view().role());
  }

  private static void heartbeat(Attempt attempt) {
    NodeFixture bench = NodeFixture.leader(attempt, 1);
    for (int round = 0; round < 2; round++) {
      bench.advanceTwoHeartbeats();
      var beats = bench.sent(Message.AppendRequest.class);
      NO_HEARTBEATS.expect(
          "nodes that got a heartbeat within 60 ms", List.of(2, 3, 4, 5), keys(beats));
      beats.values().forEach(beat -> NO_HEARTBEATS.expect("the heartbeat's term", 1L, beat.term()));
    }

    bench = NodeFixture.candidate(attempt, 2);
    bench.expectNoAppendEntries();
    TIMEOUT_TOO_SHORT.expect("the term of a candidate after 60 ms", 2L, bench.view().term());
    Rule leaderMistake = bench.view().leader() == null ? STALE_ACCEPTED : OLD_LEADER_KEPT;
    Message.AppendResponse stale = bench.heartbeat(3, 1);
    STALE_ACCEPTED.expect("success for a leader of an earlier term", false, stale.success());
    REPLY_TERM.expect("the term of the reply", 2L, stale.term());
    bench.expectState(STALE_ACCEPTED, Role.CANDIDATE, 2);
    bench.expectLeader(leaderMistake, 0);
    Message.AppendResponse current = bench.heartbeat(2, 2);
    LEADER_REJECTED.expect("success for the leader of this term", true, current.success());
    REPLY_TERM.expect("the term of the reply", 2L, current.term());
    bench.expectState(LEADER_REJECTED, Role.FOLLOWER, 2);
    bench.expectLeader(LEADER_NOT_RECORDED, 2);
    VOTE_CLEARED.expect("a second vote in term 2", false, bench.requestVote(3, 2, 0, 0).granted());
    bench.voteReply(4, 2, true);
    bench.voteReply(5, 2, true);
    bench.expectState(FOLLOWER_COUNTS, Role.FOLLOWER, 2);
    bench.expectNoAppendEntries();
    bench.cluster.timeOut(1);
    bench.expectLeader(bench.view().term() > 2 ? OLD_LEADER_KEPT : NO_CANDIDATE, 0);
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
      bench.expectState(TERM_NOT_ADOPTED, Role.FOLLOWER, 5);
      OLD_LEADER_KEPT.require(
          !new NodeId(1).equals(bench.view().leader()),
          "expected status() to name another leader or null in term 5, got the node itself");
      bench = NodeFixture.candidate(attempt, 2);
      message.accept(bench);
      bench.expectState(TERM_NOT_ADOPTED, Role.FOLLOWER, 5);
    }
  }

  /**
   * Forces a split vote. In this simulation, the clocks of all nodes advance together, so without
   * random timeouts every later vote would be split as well.
   */
  private static void splitVote(Attempt attempt) {
    IntSummaryStatistics timeouts = ElectionTimers.measure(attempt);
    Cluster cluster = RaftRuns.withoutDurability(attempt).startAll();
    for (int node = 1; node <= 3; node++) {
      cluster.timeOut(node);
    }
    boolean isFixed = timeouts.getMin() == timeouts.getMax();
    int leader = RaftRuns.awaitLeader(cluster, isFixed ? FIXED_TIMEOUT : LEADER_ELECTED);
    long term = cluster.view(leader).term();
    int elected = cluster.now();
    boolean changed = cluster.runUntil(2000, () -> !cluster.allMatch(view -> view.term() == term));
    Rule followerMistake =
        timeouts.getMin() < Setup.SHORT_TIMEOUTS.electionTicks()
            ? TIMEOUT_TOO_SHORT
            : HEARTBEAT_IGNORED;
    Rule mistake = cluster.view(leader).term() == term ? followerMistake : LEADER_STANDS;
    mistake.require(
        !changed,
        "expected n%d to stay the leader of term %d because nothing failed, but a new"
            + " term began after %d ms",
        leader,
        term,
        cluster.now() - elected);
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
    NO_TIMER_AFTER_LEADING.require(
        cluster.runUntil(5000, () -> cluster.view(last).role() == Role.CANDIDATE),
        "n%d saw a higher term and then heard from no leader for 5 s, but started no election",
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
    TERM_NOT_RESTORED.expect("the term after startup", 3L, bench.view().term());
    boolean granted = bench.requestVote(2, 3, 0, 0).granted();
    bench.expectSaved(granted ? VOTE_NOT_SAVED : VOTE_WITHHELD, 3, 2);
    bench.cluster.crash(1);
    bench.cluster.start(1);
    bench.expectState(TERM_NOT_RESTORED, Role.FOLLOWER, 3);
    VOTE_NOT_RESTORED.expect(
        "a second vote in term 3", false, bench.requestVote(3, 3, 0, 0).granted());
    bench.heartbeat(4, 7);
    TERM_NOT_SAVED.expect("the saved term", 7L, bench.cluster.stored(1).term());
    bench.cluster.timeOut(1);
    bench.expectSaved(VOTE_NOT_SAVED, 8, 1);
  }

  /**
   * Checks voting with the example logs in figure 7 of the Raft paper. The candidate has the log
   * that the figure shows for the leader, and the voters have the logs (a) to (f).
   */
  private static void upToDate(Attempt attempt) {
    List<Boolean> grants = List.of(true, true, false, false, true, true);
    for (int i = 0; i < grants.size(); i++) {
      NodeFixture bench = NodeFixture.follower(attempt, 7, Figure7.follower(i));
      expectVote(bench, grants.get(i), 2, 10, 6);
      TERM_NOT_ADOPTED.expect("the term after the vote request", 8L, bench.view().term());
    }
    NodeFixture bench = NodeFixture.follower(attempt, 7, Figure7.leader());
    expectVote(bench, false, 3, 11, 3);
    expectVote(bench, true, 2, 10, 6);

    bench = NodeFixture.candidate(attempt, 8, Figure7.leader());
    for (Message.VoteRequest request : bench.sent(Message.VoteRequest.class).values()) {
      LOG_MISREPORTED.expect("lastLogIndex in the vote request", 10L, request.lastIndex());
      LOG_MISREPORTED.expect("lastLogTerm in the vote request", 6L, request.lastTerm());
    }
  }

  private static void expectVote(
      NodeFixture bench, boolean granted, int from, long lastIndex, long lastTerm) {
    String logs =
        "a vote for a log that ends with "
            + lastIndex
            + "@"
            + lastTerm
            + ", by a node whose log ends with "
            + bench.view().lastIndex()
            + "@"
            + bench.view().lastTerm();
    Rule mistake = granted ? GOOD_LOG_REJECTED : STALE_LOG_ELECTED;
    mistake.expect(logs, granted, bench.requestVote(from, 8, lastIndex, lastTerm).granted());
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
