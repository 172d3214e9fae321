package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.GossipRules.ACK_TO_RELAY;
import static dev.trimaran.learn.week.GossipRules.DIRECT_ACK;
import static dev.trimaran.learn.week.GossipRules.FORWARD_ACK;
import static dev.trimaran.learn.week.GossipRules.FORWARD_PING;
import static dev.trimaran.learn.week.GossipRules.INDIRECT;
import static dev.trimaran.learn.week.GossipRules.INITIAL;
import static dev.trimaran.learn.week.GossipRules.LOAD;
import static dev.trimaran.learn.week.GossipRules.NEVER_DEAD;
import static dev.trimaran.learn.week.GossipRules.NEWER_IGNORED;
import static dev.trimaran.learn.week.GossipRules.NOT_REFUTED;
import static dev.trimaran.learn.week.GossipRules.NOT_SPREAD;
import static dev.trimaran.learn.week.GossipRules.OLDER_ADOPTED;
import static dev.trimaran.learn.week.GossipRules.REFUTED_TWICE;
import static dev.trimaran.learn.week.GossipRules.UNNOTICED;

import dev.trimaran.learn.gossip.Gossip;
import dev.trimaran.learn.gossip.GossipNode;
import dev.trimaran.learn.gossip.Probe;
import dev.trimaran.learn.gossip.Probe.Kind;
import dev.trimaran.learn.gossip.Rumour;
import dev.trimaran.learn.gossip.Rumour.Health;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Seeds;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Week;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Week 7: gossip. */
final class GossipWeek {

  private static final int FAULT_PERIODS = 20;
  static final int TIMEOUT_PERIODS = 300;

  private enum Fault {
    CRASH,
    PAUSE,
    SEPARATE,
    HEAL
  }

  private record Action(int period, Fault fault, int dice) {}

  private GossipWeek() {}

  static Week week() {
    return new Week(
        7,
        "Gossip",
        "MyGossip",
        5,
        List.of(
            Step.example("ack", "answers a ping", GossipWeek::ack),
            Step.example("relay", "relays probes for other members", GossipWeek::relay),
            Step.example("merge", "keeps the newer rumour", GossipWeek::merge),
            Step.example("refute", "refutes rumours of its own failure", GossipWeek::refute),
            Step.example("probe", "suspects a member that does not answer", ProbeExamples::probe),
            Step.example("late-ack", "ignores the acks of other probes", ProbeExamples::lateAck),
            Step.example("suspicion", "times each suspicion", ProbeExamples::suspicion),
            Step.story("crash", "detects a crashed member", GossipWeek::crash),
            Step.story("bad-link", "probes indirectly when a link fails", GossipWeek::badLink),
            Step.story("pause", "gives a suspect time to respond", GossipWeek::pause),
            Step.story("partition", "recovers from a network partition", GossipWeek::partition),
            Step.seeds("rumours", "converges under random faults", GossipWeek::seeds)));
  }

  private static GossipCluster cluster(Attempt attempt, int size) {
    attempt.story().clear();
    return new GossipCluster(
        attempt.factory(Gossip.class, GossipNode.class), size, 1, attempt.story());
  }

  /** Delivers a message to m1, and returns descriptions of the messages that m1 sends. */
  private static List<String> deliver(GossipCluster cluster, String from, Probe probe) {
    cluster.narrate(
        "m1 gets "
            + LoneMember.describe(probe)
            + " from "
            + from
            + (probe.rumours().isEmpty() ? "" : ", with the rumours " + probe.rumours()));
    cluster.member(0).onMessage(from, probe);
    return cluster.takeSent().stream()
        .map(sent -> LoneMember.describe(sent.probe()) + " to m" + (sent.to() + 1))
        .toList();
  }

  private static void ack(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 3);
    DIRECT_ACK.expect(
        "the messages that m1 sends",
        List.of("ACK(prober m2, target m1, sequence 7) to m2"),
        deliver(cluster, "m2", new Probe(Kind.PING, "m2", "m1", 7, List.of())));
    ACK_TO_RELAY.expect(
        "the messages that m1 sends",
        List.of("ACK(prober m2, target m1, sequence 8) to m3"),
        deliver(cluster, "m3", new Probe(Kind.PING, "m2", "m1", 8, List.of())));
  }

  private static void relay(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 3);
    FORWARD_PING.expect(
        "the messages that m1 sends",
        List.of("PING(prober m2, target m3, sequence 7) to m3"),
        deliver(cluster, "m2", new Probe(Kind.PING_REQUEST, "m2", "m3", 7, List.of())));
    FORWARD_ACK.expect(
        "the messages that m1 sends",
        List.of("ACK(prober m2, target m3, sequence 7) to m2"),
        deliver(cluster, "m3", new Probe(Kind.ACK, "m2", "m3", 7, List.of())));
  }

  private static void deliverRumour(GossipCluster cluster, Rumour rumour) {
    deliver(cluster, "m2", new Probe(Kind.PING, "m2", "m1", 1, List.of(rumour)));
  }

  private static void merge(Attempt attempt) {
    Gossip fresh = cluster(attempt, 3).member(0);
    for (String member : List.of("m1", "m2", "m3")) {
      INITIAL.expect(
          "m1's first belief about " + member,
          new Rumour(member, 0, Health.ALIVE),
          fresh.about(member));
    }
    List<Rumour> rising = new ArrayList<>();
    for (int incarnation = 1; incarnation <= 2; incarnation++) {
      for (Health health : Health.values()) {
        rising.add(new Rumour("m3", incarnation, health));
      }
    }
    for (int first = 0; first < rising.size(); first++) {
      for (int second = 0; second < rising.size(); second++) {
        GossipCluster cluster = cluster(attempt, 3);
        deliverRumour(cluster, rising.get(first));
        NEWER_IGNORED.expect("m1's belief", rising.get(first), cluster.member(0).about("m3"));
        deliverRumour(cluster, rising.get(second));
        Rumour newer = rising.get(Math.max(first, second));
        Rule rule = second > first ? NEWER_IGNORED : OLDER_ADOPTED;
        rule.expect("m1's belief", newer, cluster.member(0).about("m3"));
      }
    }
  }

  private static void refute(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 3);
    for (Health health : List.of(Health.SUSPECT, Health.DEAD)) {
      var rumour = new Rumour("m1", cluster.member(0).about("m1").incarnation(), health);
      cluster.narrate("m1 gets a ping with " + rumour);
      cluster.member(0).onMessage("m2", new Probe(Kind.PING, "m2", "m1", 1, List.of(rumour)));
      Rumour selfBelief = cluster.member(0).about("m1");
      NOT_REFUTED.require(
          selfBelief.health() == Health.ALIVE && selfBelief.incarnation() > rumour.incarnation(),
          "m1's belief about itself: expected ALIVE with an incarnation above %d, got %s",
          rumour.incarnation(),
          selfBelief);
      List<Rumour> spread =
          cluster.takeSent().stream().flatMap(sent -> sent.probe().rumours().stream()).toList();
      NOT_SPREAD.require(
          spread.contains(selfBelief),
          "the rumours in m1's ack: expected %s among them, got %s",
          selfBelief,
          spread);
      deliverRumour(cluster, rumour);
      deliverRumour(cluster, new Rumour("m1", 0, Health.SUSPECT));
      REFUTED_TWICE.expect(
          "m1's belief after it hears old rumours again",
          selfBelief,
          cluster.member(0).about("m1"));
    }
  }

  private static int awaitConvergence(GossipCluster cluster) {
    int start = cluster.period;
    cluster.runUntil(TIMEOUT_PERIODS, () -> cluster.firstWrongBelief().isEmpty());
    cluster
        .firstWrongBelief()
        .ifPresent(wrong ->
            wrong.fail(wrong.mistake(), "after " + TIMEOUT_PERIODS + " periods without faults"));
    return cluster.period - start;
  }

  private static void crash(Attempt attempt) {
    List<String> times = new ArrayList<>();
    for (int size : List.of(4, 16, 64)) {
      GossipCluster cluster = cluster(attempt, size);
      cluster.runUntil(5, () -> false);
      double load = cluster.messages / (5.0 * size);
      LOAD.require(
          load <= 4,
          "messages per member and period without any fault: expected at most 4, got %.1f",
          load);
      cluster.crash(2);
      times.add(awaitConvergence(cluster) + " periods with " + size);
    }
    attempt.note("detected by all after %s members", String.join(", ", times));
  }

  private static void badLink(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 5);
    cluster.narrate("the link between m1 and m2 fails; all other links work");
    cluster.cut[0][1] = true;
    cluster.cut[1][0] = true;
    cluster.runUntil(60, () -> cluster.firstWrongBelief().isPresent());
    cluster.firstWrongBelief().ifPresent(wrong -> wrong.fail(INDIRECT, "with one broken link"));
    cluster.deliverRequestToTarget();
  }

  /**
   * Pauses a member several times, to expose a suspicion timer that is not reset between
   * suspicions.
   */
  private static void pause(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 4);
    for (int round = 0; round < 12; round++) {
      cluster.pause(3, 4);
      cluster.runUntil(5, () -> false);
      awaitConvergence(cluster);
    }
    long refutations = cluster.member(3).about("m4").incarnation();
    UNNOTICED.require(
        refutations > 0,
        "the suspicions that m4 refuted after twelve pauses: expected at least 1, got 0");
    attempt.note("m4 refuted %d suspicions", refutations);
  }

  private static void partition(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 5);
    cluster.partition(2);
    cluster.runUntil(60, () -> false);
    Health health = cluster.member(0).about("m5").health();
    Rule rule = health == Health.SUSPECT ? NEVER_DEAD : UNNOTICED;
    rule.expect("m1's belief about m5 after 60 periods of the partition", Health.DEAD, health);
    cluster.partition(0);
    attempt.note("converged after %d periods", awaitConvergence(cluster));
  }

  private static void seeds(Attempt attempt) {
    Function<GossipNode, Gossip> factory = attempt.factory(Gossip.class, GossipNode.class);
    Seeds.run(
        attempt,
        Seeds.DEFAULT_SEED_COUNT,
        random ->
            Stream.generate(() ->
                    new Action(
                        random.nextInt(FAULT_PERIODS),
                        Fault.values()[random.nextInt(Fault.values().length)],
                        random.nextInt(4)))
                .limit(random.nextInt(5))
                .toList(),
        (seed, plan, story) -> {
          var cluster = new GossipCluster(factory, 5, seed, story);
          cluster.lossPercent = 5;
          while (cluster.period < FAULT_PERIODS) {
            plan.stream().filter(a -> a.period() == cluster.period).forEach(a -> act(cluster, a));
            cluster.runPeriod();
          }
          cluster.lossPercent = 0;
          cluster.partition(0);
          awaitConvergence(cluster);
        });
  }

  private static void act(GossipCluster cluster, Action action) {
    switch (action.fault()) {
      case CRASH -> cluster.crash(action.dice() % 2);
      case PAUSE -> {
        cluster.allowsFalseDeaths = true;
        cluster.pause(action.dice(), 2 + 5 * action.dice());
      }
      case SEPARATE -> cluster.partition(1 + action.dice());
      case HEAL -> cluster.partition(0);
    }
  }
}
