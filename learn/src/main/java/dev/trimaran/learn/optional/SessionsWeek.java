package dev.trimaran.learn.optional;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Story;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.parts.Sessions;
import dev.trimaran.raft.core.engine.RaftCore;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Optional exercise 14: exactly-once commands with client sessions. */
final class SessionsWeek {

  private static final String SOURCE = "docs/learn/week-14.md; Raft dissertation, section 6.3.";

  private static final Rule ONCE =
      new Rule(
          "Exactly Once",
          "Each command takes effect once, however often it is in the log.",
          "How do you tell a retry from a new command, on every node and after a restart?",
          "Compare the sequence number with the latest one of the same client.",
          SOURCE);

  private static final Rule RESULT =
      new Rule(
          "Same Result",
          "A client that is waiting for a command receives the result of its first execution.",
          "What does the client know if the first reply was lost?",
          "Store the result together with the sequence number, and return it for a retry.",
          SOURCE);

  private static final Rule RESTORED =
      new Rule(
          "Sessions in Snapshots",
          "After restore(), an instance behaves exactly like the one that took the snapshot.",
          "Which part of your state does not survive snapshot() and restore()?",
          "Write the client, the sequence number and the result of each session, as whole longs.",
          SOURCE);

  private static final Rule BOUNDED =
      new Rule(
          "Bounded Sessions",
          "The state grows with the number of clients, not with the number of commands.",
          "Can a client still ask for a result after it has sent its next command?",
          "Keep only the latest command of each client.",
          SOURCE);

  private static final Rule NEW =
      ONCE.when(
          "You did not execute a new command exactly once.",
          "Do different clients use different sequence numbers?",
          "Keep one record for each client, and call command.getAsLong() once.");

  private static final Rule RETRY =
      ONCE.when(
          "You executed a retry again.",
          "Is a sequence number new if it equals the latest one?",
          "Record each command that you execute, and compare before you execute.");

  private static final Rule LATE =
      ONCE.when(
          "A late duplicate, or the retry after it, was executed or received the wrong result.",
          "Can a delayed retry enter the log after the client's next command?",
          "Return an empty value for a lower sequence number, and leave the session unchanged.");

  /** One node's sessions, with a log of the calls. */
  private static final class Replica {
    final Sessions sessions;
    private final Story story;
    private int executions;

    Replica(Attempt attempt) {
      sessions = attempt.create(Sessions.class);
      story = attempt.story();
    }

    /** Applies a command whose execution would return {@code result}. */
    OptionalLong apply(Rule rule, long client, long sequence, long result, int expected) {
      executions = 0;
      LongSupplier command =
          () -> {
            executions++;
            return result;
          };
      OptionalLong reply = sessions.apply(client, sequence, command);
      story.add(
          "client %d, command %d: %s, returns %s",
          client, sequence, executions == 0 ? "not executed" : "executed", text(reply));
      rule.expect(
          "executions of command " + sequence + " of client " + client, expected, executions);
      return reply;
    }

    void fresh(Rule rule, long client, long sequence, long result) {
      RESULT.expect("result", "" + result, text(apply(rule, client, sequence, result, 1)));
    }

    void retry(Rule executed, Rule returned, long client, long sequence, long result) {
      returned.expect(
          "result of the retry", "" + result, text(apply(executed, client, sequence, 99, 0)));
    }

    void late(Rule rule, long client, long sequence) {
      rule.expect("result", "nothing", text(apply(rule, client, sequence, 99, 0)));
    }

    private static String text(@Nullable OptionalLong reply) {
      if (reply == null) {
        return "null";
      }
      return reply.isEmpty() ? "nothing" : String.valueOf(reply.getAsLong());
    }
  }

  /** Three clients, each of which repeats its command until it receives a result. */
  private static final class Clients implements RandomRuns.Workload {
    private final NodeCluster cluster;
    private final Map<Integer, NodeCluster.Increment> latest = new TreeMap<>();
    private final long[] sequences = new long[4];

    Clients(NodeCluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void request(int node, int dice) {
      int client = 1 + dice % 3;
      NodeCluster.Increment command = latest.get(client);
      if (command == null || command.result.isDone()) {
        command = cluster.new Increment(client, ++sequences[client]);
        latest.put(client, command);
      }
      if (dice / 3 % 3 == 0) {
        var _ = command.sendAndLoseReply(node);
      } else {
        command.send(node);
      }
    }

    @Override
    public void finish() {
      latest.values().forEach(command -> resend(cluster, command, 1));
      ONCE.expect("the counter", LongStream.of(sequences).sum(), cluster.recover());
    }
  }

  private SessionsWeek() {}

  static Week week() {
    return new Week(
        14,
        "Exactly-once commands",
        "MySessions",
        2,
        List.of(
            Step.example("retry", "answers a retry without executing it", SessionsWeek::retry),
            Step.example("late", "ignores duplicates of earlier commands", SessionsWeek::late),
            Step.example("restore", "keeps the sessions in snapshots", SessionsWeek::restore),
            Step.story("lost-reply", "a retry after a crash counts once", SessionsWeek::lostReply),
            Step.seeds("retry-faults", "each command counts once", SessionsWeek::faults)));
  }

  private static void retry(Attempt attempt) {
    var replica = new Replica(attempt);
    replica.fresh(NEW, 7, 1, 10);
    replica.retry(RETRY, RESULT, 7, 1, 10);
    replica.fresh(NEW, 8, 1, 0);
    replica.retry(RETRY, RESULT, 7, 1, 10);
    replica.retry(RETRY, RESULT, 8, 1, 0);
    replica.fresh(NEW, 7, 2, -1);
    replica.retry(RETRY, RESULT, 7, 2, -1);
  }

  private static void late(Attempt attempt) {
    var replica = new Replica(attempt);
    replica.fresh(NEW, 7, 1, 10);
    replica.fresh(NEW, 7, 2, 20);
    replica.late(LATE, 7, 1);
    replica.retry(LATE, LATE, 7, 2, 20);
    int before = replica.sessions.snapshot().length;
    for (long sequence = 3; sequence <= 1000; sequence++) {
      attempt.story().clear();
      replica.fresh(NEW, 7, sequence, sequence);
      replica.retry(RETRY, RESULT, 7, sequence, sequence);
    }
    int after = replica.sessions.snapshot().length;
    BOUNDED.require(
        after <= before + 500,
        "snapshot of one client: expected about %d bytes as after 2 commands, got %d after 1,000",
        before,
        after);
  }

  private static void restore(Attempt attempt) {
    var source = new Replica(attempt);
    new Replica(attempt).sessions.restore(source.sessions.snapshot());
    source.fresh(NEW, 7, 1, 10);
    source.fresh(NEW, 7, 2, 20);
    source.fresh(NEW, Long.MIN_VALUE, 1, Long.MAX_VALUE);
    byte[] snapshot = source.sessions.snapshot();
    source.retry(RESTORED, RESTORED, 7, 2, 20);
    attempt.story().add("a second node restores the snapshot");
    var copy = new Replica(attempt);
    copy.sessions.restore(snapshot.clone());
    copy.retry(RESTORED, RESTORED, 7, 2, 20);
    copy.late(RESTORED, 7, 1);
    copy.retry(RESTORED, RESTORED, Long.MIN_VALUE, 1, Long.MAX_VALUE);
    copy.fresh(RESTORED, 9, 1, 30);
    copy.fresh(RESTORED, 7, 3, 40);
    attempt.story().add("the second node restores the same snapshot again");
    copy.sessions.restore(snapshot);
    Rule merged =
        RESTORED.when(
            "After restore(), a command that the snapshot lacks was not executed exactly once.",
            "What remains of a session that the snapshot does not contain?",
            "Clear your sessions at the start of restore().");
    copy.fresh(merged, 9, 1, 30);
    copy.fresh(merged, 7, 3, 40);
  }

  private static NodeCluster cluster(Attempt attempt, long seed, Story story) {
    Supplier<Counter> counters = () -> new Counter(attempt.create(Sessions.class));
    return new NodeCluster(
        3, seed, story, new NodeCluster.Rules(ONCE, RESULT), RaftCore::new, counters);
  }

  private static long resend(NodeCluster cluster, NodeCluster.Increment command, int node) {
    return cluster.retry(
        "a result for the retry",
        () -> {
          command.send(node);
          return command.result;
        });
  }

  private static void lostReply(Attempt attempt) {
    NodeCluster cluster = cluster(attempt, 1, attempt.story());
    int old = cluster.awaitLeader(0);
    NodeCluster.Increment command = cluster.new Increment(70, 1);
    cluster.await("the command to commit", command.sendAndLoseReply(old)::isDone);
    attempt.story().add("%8s  n%d has applied the command, but its reply is lost", "", old);
    cluster.crash(old);
    int next = cluster.awaitLeader(old);
    ONCE.expect("result of the retry", 1L, resend(cluster, command, next));
    cluster.increment(next, 20);
    cluster.recover();
    cluster.await("the retry to commit", command.sendAndLoseReply(old)::isDone);
    RESTORED.expect("the counter on n" + old, 21L, cluster.counter(old).value());
  }

  private static void faults(Attempt attempt) {
    RandomRuns.run(attempt, (seed, story) -> cluster(attempt, seed, story), Clients::new);
  }
}
