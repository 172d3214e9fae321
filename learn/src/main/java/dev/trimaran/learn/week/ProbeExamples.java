package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.GossipRules.ACK_IGNORED;
import static dev.trimaran.learn.week.GossipRules.EARLY_DEATH;
import static dev.trimaran.learn.week.GossipRules.FOREIGN_ACK;
import static dev.trimaran.learn.week.GossipRules.MANY_RELAYS;
import static dev.trimaran.learn.week.GossipRules.NEEDLESS_RELAYS;
import static dev.trimaran.learn.week.GossipRules.NEVER_DEAD;
import static dev.trimaran.learn.week.GossipRules.NEVER_SUSPECTS;
import static dev.trimaran.learn.week.GossipRules.OLD_ACK;
import static dev.trimaran.learn.week.GossipRules.OLD_TIMER;
import static dev.trimaran.learn.week.GossipRules.OWN_PING;
import static dev.trimaran.learn.week.GossipRules.TIMER_NOT_STOPPED;
import static dev.trimaran.learn.week.GossipRules.UNNOTICED;

import dev.trimaran.learn.gossip.Probe;
import dev.trimaran.learn.gossip.Probe.Kind;
import dev.trimaran.learn.gossip.Rumour;
import dev.trimaran.learn.gossip.Rumour.Health;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The examples of week 7 that test a single member's probes and timers. They leave the order of the
 * targets and the choice of sequence numbers to the learner.
 */
final class ProbeExamples {

  private static final int WARM_UP_PERIODS = 30;
  private static final int LARGE_GROUP = 32;
  private static final int MAX_RELAYS = 8;
  private static final int TIMEOUT_PERIODS = GossipWeek.TIMEOUT_PERIODS;

  private ProbeExamples() {}

  static void probe(Attempt attempt) {
    var m1 = new LoneMember(attempt, LARGE_GROUP);
    warmUp(m1);
    m1.narrate("the other members stop answering");
    periodsUntilSuspicion(m1, _ -> Optional.empty(), NEVER_SUSPECTS, TIMEOUT_PERIODS);
  }

  /** Answers every ping for a while, and returns the acks. */
  private static List<Probe> warmUp(LoneMember m1) {
    List<Probe> acks = new ArrayList<>();
    int requests = 0;
    for (int i = 0; i < WARM_UP_PERIODS; i++) {
      List<Probe> pings = m1.startPeriod();
      ACK_IGNORED.expect("the members that m1 suspects", List.of(), m1.notAlive());
      // Checked second, because a member that ignores acks also asks relays.
      NEEDLESS_RELAYS.expect("the ping requests in the previous period", 0, requests);
      pings.forEach(ping -> acks.add(m1.acknowledge(ping)));
      OWN_PING.require(!acks.isEmpty(), "the pings in the first period: expected 1, got 0");
      requests = m1.ackTimeout();
    }
    return acks;
  }

  /**
   * Leaves all pings unanswered until m1 suspects a member, and returns the number of periods.
   *
   * @param unrelated gives an ack to deliver after a ping, which does not answer that ping
   */
  private static int periodsUntilSuspicion(
      LoneMember m1, Function<Probe, Optional<Probe>> unrelated, Rule rule, int max) {
    for (int periods = 1; ; periods++) {
      List<Probe> pings = m1.startPeriod();
      if (!m1.notAlive().isEmpty()) {
        return periods;
      }
      rule.require(
          periods < max,
          "the members that m1 suspects after %d unanswered %s: expected at least 1, got 0",
          periods - 1,
          periods == 2 ? "probe" : "probes");
      for (Probe ping : pings) {
        unrelated
            .apply(ping)
            .ifPresent(ack -> m1.deliver(m1.peerOtherThan(ping.target(), ack.prober()), ack));
      }
      int requests = m1.ackTimeout();
      MANY_RELAYS.require(
          requests <= MAX_RELAYS * Math.max(1, pings.size()),
          "the ping requests for one probe among %d members: expected at most %d, got %d",
          m1.peers().size() + 1,
          MAX_RELAYS,
          requests);
    }
  }

  /** Requires that unrelated acks do not delay a suspicion, compared with a run without acks. */
  static void lateAck(Attempt attempt) {
    int periods =
        withUnrelatedAcks(attempt, NEVER_SUSPECTS, TIMEOUT_PERIODS, (_, _) -> Optional.empty());
    withUnrelatedAcks(
        attempt,
        OLD_ACK,
        periods,
        (ping, old) -> old.stream().filter(ack -> !ack.target().equals(ping.target())).findFirst());
    withUnrelatedAcks(
        attempt,
        OLD_ACK,
        periods,
        (ping, old) -> old.stream().filter(ack -> ack.target().equals(ping.target())).findFirst());
    withUnrelatedAcks(
        attempt,
        FOREIGN_ACK,
        periods,
        (ping, _) -> {
          List<String> others = new ArrayList<>(List.of("m2", "m3", "m4"));
          others.remove(ping.target());
          return Optional.of(
              new Probe(Kind.ACK, others.get(0), others.get(1), ping.sequence(), List.of()));
        });
  }

  private static int withUnrelatedAcks(
      Attempt attempt, Rule rule, int max, BiFunction<Probe, List<Probe>, Optional<Probe>> choice) {
    var m1 = new LoneMember(attempt, 4);
    List<Probe> old = warmUp(m1);
    attempt.story().clear();
    m1.narrate("every ping so far was acknowledged; no further ping is");
    return periodsUntilSuspicion(m1, ping -> choice.apply(ping, old), rule, max);
  }

  static void suspicion(Attempt attempt) {
    expectFullSuspicion(new LoneMember(attempt, 3), EARLY_DEATH);

    LoneMember m1 = withSuspect(attempt);
    m1.hear(new Rumour("m2", 1, Health.ALIVE));
    for (int i = 0; i < m1.suspicionPeriods(); i++) {
      runPeriod(m1, _ -> true);
      TIMER_NOT_STOPPED.expect("m1's belief about m2", Health.ALIVE, m1.about("m2").health());
    }
    m1.hear(new Rumour("m2", 1, Health.SUSPECT));
    expectFullSuspicion(m1, OLD_TIMER);

    // The refutation itself may be lost, so that m1 hears only the next suspicion.
    m1 = withSuspect(attempt);
    m1.hear(new Rumour("m2", 1, Health.SUSPECT));
    expectFullSuspicion(m1, OLD_TIMER);
  }

  /** Returns a member that has suspected m2 for half of the time, because of a rumour. */
  private static LoneMember withSuspect(Attempt attempt) {
    var m1 = new LoneMember(attempt, 3);
    warmUp(m1);
    m1.hear(new Rumour("m2", 0, Health.SUSPECT));
    for (int age = 1; age <= m1.suspicionPeriods() / 2; age++) {
      // An unanswered ping would justify a new suspicion right after the refutation.
      runPeriod(m1, _ -> true);
      requireTime(m1, EARLY_DEATH, age);
    }
    return m1;
  }

  private static void expectFullSuspicion(LoneMember m1, Rule early) {
    m1.narrate("m2 does not answer from now on");
    int age = 0;
    for (int i = 0; i < TIMEOUT_PERIODS && m1.about("m2").health() != Health.DEAD; i++) {
      age += m1.about("m2").health() == Health.SUSPECT ? 1 : 0;
      runPeriod(m1, target -> !target.equals("m2"));
      requireTime(m1, early, age);
    }
    Health health = m1.about("m2").health();
    Rule rule = health == Health.SUSPECT ? NEVER_DEAD : UNNOTICED;
    rule.expect("m1's belief about m2 after " + TIMEOUT_PERIODS + " periods", Health.DEAD, health);
  }

  /**
   * Allows one period less, because a solution may count the period in which the suspicion began.
   */
  private static void requireTime(LoneMember m1, Rule rule, int age) {
    rule.require(
        m1.about("m2").health() != Health.DEAD || age >= m1.suspicionPeriods() - 1,
        "the periods from the suspicion of m2 to DEAD: expected %d, got %d",
        m1.suspicionPeriods(),
        age);
  }

  private static void runPeriod(LoneMember m1, Predicate<String> answers) {
    m1.startPeriod().stream().filter(ping -> answers.test(ping.target())).forEach(m1::acknowledge);
    m1.ackTimeout();
  }
}
