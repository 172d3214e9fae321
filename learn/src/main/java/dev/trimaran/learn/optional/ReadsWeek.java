package dev.trimaran.learn.optional;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.adapter.Parts;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Violation;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.parts.ReadLeader;
import dev.trimaran.learn.parts.Reads;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Optional exercise 13: linearizable reads with a read index. */
final class ReadsWeek {

  private static final String SOURCE = "docs/learn/week-13.md; Raft dissertation, section 6.4.";

  private static final Rule FRESH =
      new Rule(
          "Fresh Reads",
          "A read must reflect every write that was acknowledged before the read began.",
          "Could another leader have committed a write that this node does not know about?",
          "Look at the conditions under which you call serve().",
          SOURCE);

  private static final Rule ANSWERED =
      new Rule(
          "Reads Are Answered",
          "A leader that is in contact with a majority must serve each read once.",
          "Which event makes the read safe, and does your class check its reads on that event?",
          "A read can become safe in onRead(), in onHeartbeatReply() and in onCommit().",
          SOURCE);

  private static final Rule UNCONFIRMED =
      FRESH.when(
          "You served a read before a majority had answered a round that started after the read arrived.",
          "Does a reply to an earlier round, or a second reply from one node, prove anything new?",
          "Remember the round that each read needs, and a set of the nodes that have answered it.");

  private static final Rule OLD_COMMIT =
      FRESH.when(
          "The read index may exclude entries that were committed before this leader's term.",
          "Does a new leader know how far its predecessor had committed?",
          "Take the read index only when commitTerm() equals term().");

  private static final Rule WRONG_INDEX =
      FRESH.when(
          "The read index is not a commit index from the time while the read was waiting.",
          "Which entries may have been acknowledged when the read arrived?",
          "Check the second argument of serve().");

  private static final NodeCluster.Rules RULES = new NodeCluster.Rules(FRESH, ANSWERED);

  /** The leader n1 of term 2, whose first own entry has index 5. It judges each call of serve. */
  private static final class Leader implements ReadLeader {
    private static final long FIRST_OWN_ENTRY = 5;

    private record Arrival(long round, long commit) {}

    private final Story story;
    private final int size;
    private final Map<Long, Arrival> waiting = new TreeMap<>();
    private final Map<NodeId, Long> echoes = new TreeMap<>();
    private final Reads reads;
    private long commit;
    private long round;

    Leader(Attempt attempt, int size, long commit) {
      this.size = size;
      this.commit = commit;
      story = attempt.story();
      story.clear();
      story.add("n1 leads %d nodes in term 2; commit index %d@%d", size, commit, commitTerm());
      reads = attempt.factory(Reads.class, ReadLeader.class).apply(this);
    }

    void read(long id) {
      story.add("read %d arrives", id);
      waiting.put(id, new Arrival(round, commit));
      reads.onRead(id);
    }

    void reply(int from, long echoed) {
      story.add("n%d answers round %d", from, echoed);
      echoes.merge(new NodeId(from), echoed, Math::max);
      reads.onHeartbeatReply(new NodeId(from), echoed);
    }

    void commit(long index) {
      commit = index;
      story.add("the commit index advances to %d@%d", commit, commitTerm());
      reads.onCommit();
    }

    /** Lets these followers answer the latest round, and any rounds that their replies cause. */
    void answer(int... followers) {
      long answered = -1;
      for (int i = 0; i < 5 && answered < round; i++) {
        answered = round;
        for (int follower : followers) {
          reply(follower, answered);
        }
      }
    }

    void expectServed(String mistake, String place) {
      ANSWERED
          .when(mistake, ANSWERED.question(), place)
          .expect("reads that are still waiting", Set.of(), waiting.keySet());
    }

    @Override
    public NodeId self() {
      return new NodeId(1);
    }

    @Override
    public long term() {
      return 2;
    }

    @Override
    public long commitIndex() {
      return commit;
    }

    @Override
    public long commitTerm() {
      return commit >= FIRST_OWN_ENTRY ? 2 : 1;
    }

    @Override
    public boolean isMajority(Set<NodeId> nodes) {
      return nodes.size() > size / 2;
    }

    @Override
    public long startRound() {
      story.add("n1 starts round %d", ++round);
      return round;
    }

    @Override
    public void serve(long id, long index) {
      story.add("n1 serves read %d at index %d", id, index);
      Arrival arrival = waiting.remove(id);
      if (arrival == null) {
        throw new Violation(
            ANSWERED.when(
                "You served a read that was not waiting.",
                "What happens to a read when a further reply arrives?",
                "Remove a read from your collection when you serve it."),
            "expected one of the reads " + waiting.keySet() + ", got read " + id);
      }
      long confirmed = 1 + echoes.values().stream().filter(echo -> echo > arrival.round()).count();
      UNCONFIRMED.require(
          confirmed > size / 2,
          "nodes that confirmed read %d, counting the leader: expected at least %d, got %d",
          id,
          size / 2 + 1,
          confirmed);
      long min = Math.max(arrival.commit(), FIRST_OWN_ENTRY - 1);
      (arrival.commit() < FIRST_OWN_ENTRY ? OLD_COMMIT : WRONG_INDEX)
          .require(index >= min, "read index: expected at least %d, got %d", min, index);
      WRONG_INDEX.require(
          index <= commit, "read index: expected at most %d, got %d", commit, index);
    }
  }

  private ReadsWeek() {}

  static Week week() {
    return new Week(
        13,
        "Linearizable reads",
        "MyReads",
        2,
        List.of(
            Step.example("confirm", "serves a read after a majority answers", ReadsWeek::confirm),
            Step.example("rounds", "ignores replies to earlier rounds", ReadsWeek::rounds),
            Step.example("new-leader", "waits for a commit in its term", ReadsWeek::newLeader),
            Step.story("deposed", "a replaced leader serves no stale read", ReadsWeek::deposed),
            Step.seeds("read-faults", "reads are linearizable under faults", ReadsWeek::faults)));
  }

  private static void confirm(Attempt attempt) {
    for (int size : new int[] {3, 4, 5}) {
      var leader = new Leader(attempt, size, 7);
      leader.read(1);
      ANSWERED
          .when(
              "You did not start a round of heartbeats for the read.",
              "How does the leader learn that the followers still accept it?",
              "Call startRound() in onRead().")
          .require(leader.round > 0, "rounds started: expected at least 1, got 0");
      leader.reply(2, leader.round);
      leader.reply(2, leader.round);
      leader.answer(size / 2 + 1);
      leader.expectServed(
          "A majority has answered, but you did not serve the read.",
          "The leader is one of the majority: add self() to the set for isMajority().");
      leader.answer(size);
    }
    var single = new Leader(attempt, 1, 7);
    single.read(1);
    single.expectServed(
        "A single node is its own majority, but you did not serve the read.",
        "Check for a majority in onRead() too.");
  }

  private static void rounds(Attempt attempt) {
    for (int size : new int[] {3, 5}) {
      var leader = new Leader(attempt, size, 7);
      leader.read(1);
      long first = leader.round;
      leader.commit(8);
      leader.read(2);
      leader.read(3);
      IntStream.rangeClosed(2, size).forEach(follower -> leader.reply(follower, first));
      leader.answer(2, size / 2 + 1);
      leader.expectServed(
          "A majority has answered the latest round, but some reads are still waiting.",
          "A reply to a round also confirms all earlier rounds, and can complete several reads.");
      long second = leader.round;
      leader.commit(9);
      leader.read(4);
      leader.reply(2, leader.round);
      leader.reply(2, second);
      leader.reply(3, second);
      leader.answer(3);
      leader.expectServed(
          "Replies arrived out of order, and a read that a majority has confirmed is still waiting.",
          "Never lower the round that you have recorded for a follower.");
    }
  }

  private static void newLeader(Attempt attempt) {
    var leader = new Leader(attempt, 3, 2);
    leader.read(1);
    leader.answer(2);
    leader.commit(3);
    long before = leader.round;
    leader.commit(5);
    if (leader.round > before) {
      leader.answer(2);
    }
    leader.expectServed(
        "The leader has committed an entry of its term, but you did not serve the waiting read.",
        "Check the waiting reads in onCommit().");
  }

  private static NodeCluster cluster(Attempt attempt, int size, long seed, Story story) {
    Reads sample = new Leader(attempt, 3, 7).reads;
    attempt.story().clear();
    Parts parts = Parts.BUILT_IN.withReads(attempt.factory(Reads.class, ReadLeader.class));
    ConsensusFactory consensus = OptionalWeeks.onLearnersRaft(sample, parts);
    return new NodeCluster(size, seed, story, RULES, consensus, () -> new Counter(null));
  }

  private static void deposed(Attempt attempt) {
    NodeCluster cluster = cluster(attempt, 3, 1, attempt.story());
    int old = cluster.awaitLeader(0);
    cluster.increment(old, 1);
    cluster.retry("the leader to answer a read", () -> cluster.read(old));
    cluster.slowClock(old);
    cluster.partition(old);
    cluster.increment(cluster.awaitLeader(old), 1);
    var _ = cluster.read(old);
    cluster.run(200);
    cluster.recover();
  }

  private static void faults(Attempt attempt) {
    RandomRuns.run(
        attempt,
        (seed, story) -> cluster(attempt, 3 + (int) (seed % 3), seed, story),
        RandomRuns::readsAndWrites);
  }
}
