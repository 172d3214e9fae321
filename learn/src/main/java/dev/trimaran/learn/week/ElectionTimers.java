package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.ElectionRules.NO_RESET_FOR_VOTE;
import static dev.trimaran.learn.week.ElectionRules.NO_RESET_ON_MISMATCH;
import static dev.trimaran.learn.week.ElectionRules.RESET_BY_OLD_LEADER;
import static dev.trimaran.learn.week.ElectionRules.RESET_BY_REJECTED_VOTE;
import static dev.trimaran.learn.week.ElectionRules.TIMEOUT_TOO_LONG;
import static dev.trimaran.learn.week.ElectionRules.TIMEOUT_TOO_SHORT;
import static dev.trimaran.learn.week.ElectionRules.TIMER_NOT_RESTARTED;
import static dev.trimaran.learn.week.ElectionRules.TIMER_NOT_STARTED;

import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.simulator.Setup;
import dev.trimaran.raft.core.model.Role;
import java.util.IntSummaryStatistics;
import java.util.function.Consumer;

/** The checks of a node's election timer, which observe when the node becomes a candidate. */
final class ElectionTimers {

  private static final int TICK_MILLIS = 10;

  /** The longest accepted timeout. It is ten times as long as the longest recommended timeout. */
  private static final int MAX_TIMEOUT_TICKS = 20 * Setup.SHORT_TIMEOUTS.electionTicks();

  /** How long a node may stay idle before its timer is considered to be off. */
  private static final int MAX_IDLE_MILLIS = 120_000;

  private static final int SAMPLES = 20;

  /** The time between two requests in {@link #standsDespite}. It is half the minimum timeout. */
  private static final int REQUEST_INTERVAL_MILLIS = 50;

  private ElectionTimers() {}

  /**
   * Measures a node's timeouts in ticks, and rejects timeouts that are far too long. Other checks
   * would take such a timeout for a timer that is reset too often.
   */
  static IntSummaryStatistics measure(Attempt attempt) {
    NodeFixture bench = NodeFixture.followerWithShortTimeout(attempt, 0);
    var timeouts = new IntSummaryStatistics();
    for (int i = 0; i < SAMPLES; i++) {
      if (i > 0) {
        bench.cluster.crash(1);
        bench.cluster.start(1);
      }
      timeouts.accept(awaitElection(bench, TIMER_NOT_STARTED));
    }
    awaitElection(bench, TIMER_NOT_RESTARTED);
    return timeouts;
  }

  private static int awaitElection(NodeFixture bench, Rule noElection) {
    long term = bench.view().term();
    int start = bench.cluster.now();
    boolean stood = bench.cluster.runUntil(MAX_IDLE_MILLIS, () -> bench.view().term() > term);
    noElection.require(
        stood, "expected an election after about 200 ms, got none in %d s", MAX_IDLE_MILLIS / 1000);
    int ticks = (bench.cluster.now() - start) / TICK_MILLIS;
    int min = Setup.SHORT_TIMEOUTS.electionTicks();
    TIMEOUT_TOO_LONG.require(
        ticks <= MAX_TIMEOUT_TICKS,
        "expected a timeout of about %d to %d ticks (%d to %d ms), got %d ticks (%d ms)",
        min,
        2 * min,
        min * TICK_MILLIS,
        2 * min * TICK_MILLIS,
        ticks,
        ticks * TICK_MILLIS);
    return ticks;
  }

  /** Checks which requests reset the timer, for week 2. */
  static void resets(Attempt attempt) {
    int shortest = measure(attempt).getMin();
    TIMEOUT_TOO_SHORT.require(
        shortest * TICK_MILLIS > REQUEST_INTERVAL_MILLIS,
        "expected a timeout of at least %d ticks, got %d",
        Setup.SHORT_TIMEOUTS.electionTicks(),
        shortest);
    RESET_BY_REJECTED_VOTE.require(
        standsDespite(attempt, bench -> bench.requestVote(2, bench.view().term() + 1, 1, 1)),
        "expected an election after about 200 ms, got none while the node rejected vote requests for 2 s");
    RESET_BY_OLD_LEADER.require(
        standsDespite(attempt, bench -> bench.heartbeat(3, 1)),
        "expected an election after about 200 ms, got none while the node rejected heartbeats"
            + " of term 1 for 2 s");
    NO_RESET_FOR_VOTE.require(
        !standsDespite(attempt, bench -> bench.requestVote(2, bench.view().term() + 1, 2, 2)),
        "expected no election for 100 ms after a granted vote, got one within 50 ms");
  }

  /** Checks that the current leader's requests reset the timer even if they are rejected. */
  static void resetsOnMismatch(Attempt attempt) {
    NO_RESET_ON_MISMATCH.require(
        !standsDespite(attempt, bench -> bench.append(5, 2, 0))
            && !standsDespite(attempt, bench -> bench.append(1, 2, 0)),
        "expected no election for 100 ms after a request from the leader, got one within 50 ms");
  }

  /**
   * Returns whether a follower of term 2 becomes a candidate although it receives a request every
   * 50 ms, for as long as the longest accepted timeout.
   */
  private static boolean standsDespite(Attempt attempt, Consumer<NodeFixture> request) {
    NodeFixture bench = NodeFixture.followerWithShortTimeout(attempt, 2, 1, 2);
    while (bench.cluster.now() <= MAX_TIMEOUT_TICKS * TICK_MILLIS) {
      request.accept(bench);
      if (bench.cluster.runUntil(
          REQUEST_INTERVAL_MILLIS, () -> bench.view().role() == Role.CANDIDATE)) {
        return true;
      }
    }
    return false;
  }
}
