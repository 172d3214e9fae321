package dev.trimaran.learn.optional;

import dev.trimaran.learn.adapter.Parts;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.parts.Chunk;
import dev.trimaran.learn.parts.CompactedLog;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Optional exercise 15: replication with a compacted log. */
final class SnapshotsWeek {

  private static final String SOURCE = "docs/learn/week-15.md; Raft paper, section 7, figure 13.";

  private static final Rule SEND =
      new Rule(
          "Snapshot When Needed",
          "A leader sends its snapshot exactly if it has compacted an entry that the follower needs.",
          "Which is the first entry in a request with this prevLogIndex, and does the log have it?",
          "Compare prevLogIndex with base() in mustSendSnapshot().",
          SOURCE);

  private static final Rule TRIM =
      new Rule(
          "Compacted Entries Match",
          "A follower skips the part of a request that it has compacted, and keeps the rest.",
          "After you drop the entries up to base(), which entry precedes the remaining ones?",
          "In trim(), change prevLogIndex, prevLogTerm and the entries together, or not at all.",
          SOURCE);

  private static final Rule KEEP =
      new Rule(
          "Install Only When Behind",
          "A follower installs a snapshot exactly if it lacks the snapshot's last entry.",
          "Which two facts can show that the follower has this entry?",
          "Look at alreadyHas().",
          SOURCE);

  private static final Rule CHUNKS =
      new Rule(
          "Whole Snapshot",
          "A snapshot file consists of the chunks of one snapshot from one leader, each once, in order.",
          "How many bytes of this snapshot have you accepted so far?",
          "Look at accept() and nextOffset().",
          SOURCE);

  private static final Rule CATCH_UP =
      new Rule(
          "Followers Catch Up",
          "A follower catches up even if the leader has compacted the entries that it lacks.",
          "Does the transfer continue after a chunk or a reply was lost, or a node has restarted?",
          "Print the arguments and results of accept() and nextOffset(); they appear in the trace.",
          SOURCE);

  private static final Rule IN_ORDER =
      CHUNKS.when(
          "accept() or nextOffset() does not match the bytes of the file so far.",
          "What happens to the file if a duplicate is written, or a chunk is skipped?",
          "Compare the chunk's offset with the number of bytes that you have accepted.");

  private static final Rule OTHER_FILE =
      CHUNKS.when(
          "accept() or nextOffset() is wrong after the snapshot or the leader has changed.",
          "Do two leaders write the same bytes for the same state?",
          "Start again at offset 0 whenever the chunk's term or lastIndex changes.");

  /** Entries up to 10 are compacted, 11 and 12 are committed, and 13 to 15 have term 3. */
  private static final class SampleLog implements CompactedLog {
    long base = 10;

    @Override
    public long base() {
      return base;
    }

    @Override
    public long commitIndex() {
      return 12;
    }

    @Override
    public long lastIndex() {
      return 15;
    }

    @Override
    public long termAt(long index) {
      if (index < base || index > lastIndex()) {
        throw new IllegalArgumentException(
            "expected an index from " + base + " to " + lastIndex() + ", got " + index);
      }
      return term(index);
    }

    static long term(long index) {
      return index <= 12 ? Math.min(2, (index + 8) / 9) : 3;
    }
  }

  private SnapshotsWeek() {}

  static Week week() {
    return new Week(
        15,
        "Snapshots",
        "MySnapshots",
        2,
        List.of(
            Step.example("send", "sends a snapshot only when it must", SnapshotsWeek::send),
            Step.example("trim", "skips the compacted part of a request", SnapshotsWeek::trim),
            Step.example("keep", "keeps a log that has the last entry", SnapshotsWeek::keep),
            Step.example("chunks", "assembles one file in order", SnapshotsWeek::chunks),
            Step.story("far-behind", "a follower installs a snapshot", SnapshotsWeek::farBehind),
            Step.seeds("snapshot-faults", "nodes catch up under faults", SnapshotsWeek::faults)));
  }

  private static Snapshots create(Attempt attempt, SampleLog log) {
    attempt.story().add("log: compacted up to 10@2, then 11@2 12@2 13@3 14@3 15@3; commit 12");
    return attempt.factory(Snapshots.class, CompactedLog.class).apply(log);
  }

  private static void send(Attempt attempt) {
    var log = new SampleLog();
    Snapshots snapshots = create(attempt, log);
    for (long base : new long[] {10, 12}) {
      log.base = base;
      for (long prev : new long[] {0, base - 1, base, base + 1, 15}) {
        boolean sends = snapshots.mustSendSnapshot(prev);
        attempt
            .story()
            .add(
                "base %d, prevLogIndex %d: sends %s",
                base, prev, sends ? "the snapshot" : "entries");
        SEND.when(
                sends
                    ? "You send a snapshot although the log still has all that the request needs."
                    : "You send entries that the leader has compacted.",
                SEND.question(),
                SEND.place())
            .expect("mustSendSnapshot(" + prev + ")", prev < base, sends);
      }
    }
  }

  private static AppendEntries request(long prev, long last) {
    List<Entry> entries =
        LongStream.rangeClosed(prev + 1, last)
            .mapToObj(index -> Entry.noop(index, SampleLog.term(index)))
            .toList();
    return new AppendEntries(4, prev, SampleLog.term(prev), entries, 14);
  }

  private static String describe(@Nullable AppendEntries request) {
    if (request == null) {
      return "null";
    }
    return String.format(
        Locale.ROOT,
        "(term %d, prev %d@%d, %s, commit %d)",
        request.term(),
        request.prevLogIndex(),
        request.prevLogTerm(),
        request.entries().stream().map(entry -> entry.index() + "@" + entry.term()).toList(),
        request.leaderCommit());
  }

  private static void trim(Attempt attempt) {
    Snapshots snapshots = create(attempt, new SampleLog());
    for (long[] range :
        new long[][] {{11, 13}, {10, 11}, {8, 12}, {9, 10}, {5, 7}, {0, 0}, {20, 21}}) {
      AppendEntries whole = request(range[0], range[1]);
      String actual = describe(snapshots.trim(whole));
      attempt.story().add("%s becomes %s", describe(whole), actual);
      TRIM.when(
              range[0] >= 10
                  ? "You changed a request that does not refer to compacted entries."
                  : "The trimmed request is not the original one without its compacted entries.",
              TRIM.question(),
              TRIM.place())
          .expect("request", describe(request(Math.max(10, range[0]), range[1])), actual);
    }
  }

  private static void keep(Attempt attempt) {
    Snapshots snapshots = create(attempt, new SampleLog());
    Rule acknowledged =
        KEEP.when(
            "You discard a log that contains the snapshot's last entry, with the entries after it.",
            "May the leader have counted the later entries toward a commit?",
            "An uncommitted entry counts too, if its index and its term match.");
    Rule old =
        KEEP.when(
            "You install a snapshot that is not newer than your commit index.",
            "What happens to the state machine if a delayed snapshot is installed?",
            "Check commitIndex() before you ask for the term of an entry.");
    Rule lacking =
        KEEP.when(
            "You report success although the log lacks the snapshot's last entry.",
            "Are two entries the same if only their indexes are equal?",
            "Compare the index with lastIndex(), and the term with termAt().");
    expectHas(attempt, snapshots, lacking, 16, 3, false);
    expectHas(attempt, snapshots, acknowledged, 13, 3, true);
    expectHas(attempt, snapshots, acknowledged, 15, 3, true);
    expectHas(attempt, snapshots, lacking, 13, 4, false);
    expectHas(attempt, snapshots, lacking, 14, 2, false);
    expectHas(attempt, snapshots, old, 12, 2, true);
    expectHas(attempt, snapshots, old, 10, 2, true);
    expectHas(attempt, snapshots, old, 4, 1, true);
  }

  private static void expectHas(
      Attempt attempt, Snapshots snapshots, Rule rule, long index, long term, boolean expected) {
    boolean has = snapshots.alreadyHas(index, term);
    attempt
        .story()
        .add("a snapshot up to %d@%d: %s", index, term, has ? "keeps the log" : "installs it");
    rule.expect("alreadyHas(" + index + ", " + term + ")", expected, has);
  }

  private static void chunks(Attempt attempt) {
    record Case(Chunk chunk, boolean accepted, long next, Rule rule) {}
    Snapshots snapshots = create(attempt, new SampleLog());
    for (Case each :
        List.of(
            new Case(new Chunk(4, 30, 64, 64), false, 0, IN_ORDER),
            new Case(new Chunk(4, 30, 0, 64), true, 64, IN_ORDER),
            new Case(new Chunk(4, 30, 64, 50), true, 114, IN_ORDER),
            new Case(new Chunk(4, 30, 64, 50), false, 114, IN_ORDER),
            new Case(new Chunk(4, 30, 178, 64), false, 114, IN_ORDER),
            new Case(new Chunk(4, 40, 114, 64), false, 0, OTHER_FILE),
            new Case(new Chunk(4, 40, 0, 64), true, 64, OTHER_FILE),
            new Case(new Chunk(5, 40, 64, 64), false, 0, OTHER_FILE),
            new Case(new Chunk(5, 40, 0, 64), true, 64, OTHER_FILE),
            new Case(new Chunk(6, 35, 0, 64), true, 64, OTHER_FILE),
            new Case(new Chunk(6, 35, 64, 1), true, 65, IN_ORDER))) {
      Chunk chunk = each.chunk();
      String actual = outcome(snapshots.accept(chunk), snapshots.nextOffset());
      attempt
          .story()
          .add(
              "term %d, snapshot %d, %d bytes at offset %d: %s",
              chunk.term(), chunk.lastIndex(), chunk.length(), chunk.offset(), actual);
      each.rule().expect("the chunk", outcome(each.accepted(), each.next()), actual);
    }
  }

  private static String outcome(boolean accepted, long next) {
    return (accepted ? "accepted" : "rejected") + " with next offset " + next;
  }

  private static NodeCluster cluster(Attempt attempt, long seed, Story story) {
    Function<CompactedLog, Snapshots> factory =
        attempt.factory(Snapshots.class, CompactedLog.class);
    ConsensusFactory consensus =
        OptionalWeeks.onLearnersRaft(
            factory.apply(new SampleLog()), Parts.BUILT_IN.withSnapshots(factory));
    var rules = new NodeCluster.Rules(CHUNKS, CATCH_UP);
    return new NodeCluster(3, seed, story, rules, consensus, () -> new Counter(null));
  }

  private static void farBehind(Attempt attempt) {
    NodeCluster cluster = cluster(attempt, 1, attempt.story());
    int leader = cluster.awaitLeader(0);
    int behind = cluster.after(leader, 1);
    cluster.partition(behind);
    cluster.increment(leader, 20);
    cluster.run(200);
    cluster.heal();
    cluster.makeUnreliable();
    cluster.await("n" + behind + " to install a snapshot", cluster.counter(behind)::wasRestored);
    cluster.crash(leader);
    cluster.heal();
    cluster.awaitLeader(leader);
    cluster.increment(behind, 1);
    cluster.recover();
  }

  private static void faults(Attempt attempt) {
    RandomRuns.run(
        attempt,
        (seed, story) -> cluster(attempt, seed, story),
        cluster ->
            (node, _) -> {
              var _ = cluster.increment(cluster.leader() == 0 ? node : cluster.leader());
            });
  }
}
