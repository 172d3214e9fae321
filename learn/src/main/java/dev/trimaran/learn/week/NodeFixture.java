package dev.trimaran.learn.week;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.simulator.Cluster;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * A test fixture that runs the learner's node as n1. The test acts as the other nodes, normally
 * four, and checks the replies.
 */
final class NodeFixture {

  /**
   * The cluster sizes in which majorities are checked. Most wrong formulas fail only in even sizes.
   */
  static final List<Integer> SIZES = List.of(5, 4, 3, 6, 7, 2);

  private static final int DEFAULT_SIZE = 5;

  final Cluster cluster;

  private NodeFixture(Attempt attempt, RaftLimits limits, HardState state, long... log) {
    this(attempt, DEFAULT_SIZE, limits, state, log);
  }

  private NodeFixture(Attempt attempt, int size, RaftLimits limits, HardState state, long... log) {
    attempt.story().clear();
    cluster =
        new Cluster(
            Setup.of(size, RaftRuns.bare(attempt), limits, Setup.ViolationPolicy.NONE),
            1,
            attempt.story());
    cluster.initializeDisk(1, state, log);
    cluster.start(1);
  }

  /** Creates a follower that has not voted. {@code log} lists the term of each entry. */
  static NodeFixture follower(Attempt attempt, long term, long... log) {
    return new NodeFixture(attempt, Setup.SCRIPTED, new HardState(term, null), log);
  }

  /** Creates a follower whose election timer expires after 100 to 200 ms. */
  static NodeFixture followerWithShortTimeout(Attempt attempt, long term, long... log) {
    return new NodeFixture(attempt, Setup.SHORT_TIMEOUTS, new HardState(term, null), log);
  }

  /** Creates a candidate in the given term. */
  static NodeFixture candidate(Attempt attempt, long term, long... log) {
    // In week 1, the learner's node does not read its saved term yet, so it must reach the
    // requested term through repeated election timeouts.
    long first = log.length == 0 ? 0 : term - 1;
    NodeFixture bench = follower(attempt, first, log);
    for (long i = first; i < term; i++) {
      bench.cluster.timeOut(1);
    }
    return bench;
  }

  /** Creates a candidate of term 1 in a cluster of {@code size} nodes. */
  static NodeFixture candidateAmong(Attempt attempt, int size) {
    var bench = new NodeFixture(attempt, size, Setup.SCRIPTED, HardState.INITIAL);
    bench.cluster.timeOut(1);
    return bench;
  }

  /** Creates a leader in the given term. */
  static NodeFixture leader(Attempt attempt, long term, long... log) {
    NodeFixture bench = candidate(attempt, term, log);
    bench.winElection();
    return bench;
  }

  /** Delivers votes from n2, n3 and so on to the candidate, until it has a majority. */
  void winElection() {
    long term = view().term();
    int majority = cluster.size() / 2 + 1;
    for (int voter = 2; voter <= majority; voter++) {
      voteReply(voter, term, true);
    }
    ElectionRules.MAJORITY_IGNORED.expect(
        "the role with " + majority + " of " + cluster.size() + " votes",
        Role.LEADER,
        view().role());
  }

  View view() {
    return cluster.view(1);
  }

  /** Advances the time by two heartbeat intervals. */
  void advanceTwoHeartbeats() {
    cluster.run(60);
  }

  Message.VoteResponse requestVote(int from, long term, long lastIndex, long lastTerm) {
    var request = new Message.VoteRequest(term, false, false, lastIndex, lastTerm);
    return deliverAndGetReply(from, request, Message.VoteResponse.class);
  }

  void voteReply(int from, long term, boolean granted) {
    cluster.deliver(from, 1, new Message.VoteResponse(term, false, granted));
  }

  Message.AppendResponse heartbeat(int from, long term) {
    var request = new Message.AppendRequest(term, 0, 0, List.of(), 0, 0);
    return deliverAndGetReply(from, request, Message.AppendResponse.class);
  }

  /**
   * Delivers an AppendEntries request from n2 to the learner's node, using that node's current
   * term. {@code terms} lists the term of each entry in the request.
   */
  Message.AppendResponse append(long prevIndex, long prevTerm, long commit, long... terms) {
    List<Entry> entries = new ArrayList<>();
    for (long term : terms) {
      entries.add(Cluster.entry(prevIndex + 1 + entries.size(), term));
    }
    var request = new Message.AppendRequest(view().term(), prevIndex, prevTerm, entries, commit, 0);
    return deliverAndGetReply(2, request, Message.AppendResponse.class);
  }

  void appendReply(int from, long term, boolean success, long index) {
    cluster.deliver(from, 1, new Message.AppendResponse(term, success, index, index, 0, 0));
  }

  private <T extends Message> T deliverAndGetReply(int from, Message request, Class<T> replyType) {
    cluster.takeSent();
    cluster.deliver(from, 1, request);
    T reply = sent(replyType).get(from);
    if (reply == null) {
      // The node drops a reply whose term is lower than the saved term.
      throw new Violation(
          ElectionRules.REPLY_TERM,
          "the reply has a lower term than the saved term " + cluster.stored(1).term());
    }
    return reply;
  }

  /** Returns the last message of this type sent to each node since the previous call. */
  <T extends Message> SortedMap<Integer, T> sent(Class<T> kind) {
    SortedMap<Integer, T> last = new TreeMap<>();
    for (Effect.Send send : cluster.takeSent()) {
      if (kind.isInstance(send.message())) {
        last.put((int) send.to().value(), kind.cast(send.message()));
      }
    }
    return last;
  }

  void expectState(Rule rule, Role role, long term) {
    rule.expect(
        "the state", role + " in term " + term, view().role() + " in term " + view().term());
  }

  /** Checks that the election goes on. {@code earlyWin} is reported only if the node has won. */
  void expectCandidate(Rule earlyWin, long term) {
    boolean won = view().role() == Role.LEADER;
    expectState(won ? earlyWin : ElectionRules.ELECTION_ABANDONED, Role.CANDIDATE, term);
  }

  /** Checks the leader that {@code status()} returns. The node number 0 stands for null. */
  void expectLeader(Rule rule, int node) {
    NodeId leader = view().leader();
    rule.expect(
        "the leader returned by status()",
        node == 0 ? null : "n" + node,
        leader == null ? null : "n" + leader);
  }

  void expectSaved(Rule rule, long term, int vote) {
    HardState saved = cluster.stored(1);
    String savedVote = saved.vote() == null ? "no vote" : "a vote for n" + saved.vote();
    rule.expect(
        "the saved state",
        "term " + term + " and a vote for n" + vote,
        "term " + saved.term() + " and " + savedVote);
  }

  /** Checks that the node, which is not the leader, sends no AppendEntries for two heartbeats. */
  void expectNoAppendEntries() {
    advanceTwoHeartbeats();
    ElectionRules.NOT_LEADER_SENDS.expect(
        "nodes that got AppendEntries from a " + view().role(),
        List.of(),
        List.copyOf(sent(Message.AppendRequest.class).keySet()));
  }

  void expectLog(Rule rule, long... terms) {
    rule.expect("the terms in the log", LongStream.of(terms).boxed().toList(), cluster.terms(1));
  }
}
