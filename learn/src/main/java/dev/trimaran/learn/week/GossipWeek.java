package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.GossipCluster.LOAD;
import static dev.trimaran.learn.week.GossipCluster.NEWER_WINS;
import static dev.trimaran.learn.week.GossipCluster.NO_FALSE_DEATH;
import static dev.trimaran.learn.week.GossipCluster.REFUTE;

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
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Week 7: gossip. */
final class GossipWeek {

  private static final Rule PROBES =
      new Rule(
          "Probe Path",
          "The target answers a ping with an ack. A relay forwards a ping request as a ping, and"
              + " forwards the ack to the prober.",
          "For this message, is your member the prober (which started the probe), the target, or a"
              + " relay between the two?",
          "Compare onMessage() with the diagram in the Javadoc of Probe, which shows all four"
              + " messages.",
          "SWIM paper, section 3.1 and figure 1.");

  private static final Rule INDIRECT =
      new Rule(
          "Second Opinion",
          "A member must not be suspected while other members can reach it.",
          "Your ping got no ack. Did the target fail, or only your link to the target? Which"
              + " members could find out?",
          "In onAckTimeout(), send a PING_REQUEST to other members. Suspect the target only if the"
              + " period ends without an ack.",
          "SWIM paper, section 3.1.");

  private static final Rule TRUTH =
      new Rule(
          "All Learn the Truth",
          "Once the faults stop, every member soon knows which members are alive and which are"
              + " dead.",
          "Which member still has a wrong belief? Which message could correct it, and who would"
              + " send that message?",
          "In onPeriod(), check which members you suspect and which you declare dead. Do you ever"
              + " ping a member that you believe to be dead?",
          "SWIM paper, sections 4.1 and 4.3. The lesson covers members that were wrongly declared"
              + " dead.");

  private static final int FAULT_PERIODS = 20;
  private static final int TIMEOUT_PERIODS = 300;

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
    cluster.narrate("m1 gets " + probe + " from " + from);
    cluster.member(0).onMessage(from, probe);
    return cluster.takeSent().stream()
        .map(sent ->
            String.format(
                Locale.ROOT,
                "%s(%s, %s, %d) to m%d",
                sent.probe().kind(),
                sent.probe().prober(),
                sent.probe().target(),
                sent.probe().sequence(),
                sent.to() + 1))
        .toList();
  }

  private static void ack(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 3);
    PROBES.expect(
        "what m1 sends",
        List.of("ACK(m2, m1, 7) to m2"),
        deliver(cluster, "m2", new Probe(Kind.PING, "m2", "m1", 7, List.of())));
    PROBES.expect(
        "what m1 sends",
        List.of("ACK(m2, m1, 8) to m3"),
        deliver(cluster, "m3", new Probe(Kind.PING, "m2", "m1", 8, List.of())));
  }

  private static void relay(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 3);
    PROBES.expect(
        "what m1 sends",
        List.of("PING(m2, m3, 7) to m3"),
        deliver(cluster, "m2", new Probe(Kind.PING_REQUEST, "m2", "m3", 7, List.of())));
    PROBES.expect(
        "what m1 sends",
        List.of("ACK(m2, m3, 7) to m2"),
        deliver(cluster, "m3", new Probe(Kind.ACK, "m2", "m3", 7, List.of())));
  }

  private static void deliverRumour(GossipCluster cluster, Rumour rumour) {
    deliver(cluster, "m2", new Probe(Kind.PING, "m2", "m1", 1, List.of(rumour)));
  }

  private static void merge(Attempt attempt) {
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
        deliverRumour(cluster, rising.get(second));
        Rumour newer = rising.get(Math.max(first, second));
        NEWER_WINS.expect("what m1 believes", newer, cluster.member(0).about("m3"));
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
      REFUTE.require(
          selfBelief.health() == Health.ALIVE && selfBelief.incarnation() > rumour.incarnation(),
          "m1 believes %s",
          selfBelief);
      REFUTE.require(
          cluster.takeSent().stream().anyMatch(sent -> sent.probe().rumours().contains(selfBelief)),
          "the ack of m1 does not carry %s",
          selfBelief);
      deliverRumour(cluster, rumour);
      REFUTE.expect(
          "m1's belief after it hears the old rumour again",
          selfBelief,
          cluster.member(0).about("m1"));
    }
  }

  private static int awaitConvergence(GossipCluster cluster) {
    int start = cluster.period;
    cluster.runUntil(TIMEOUT_PERIODS, () -> cluster.firstWrongBelief().isEmpty());
    TRUTH.require(
        cluster.firstWrongBelief().isEmpty(),
        "after %d periods without faults, %s",
        TIMEOUT_PERIODS,
        cluster.firstWrongBelief().orElse(""));
    return cluster.period - start;
  }

  private static void crash(Attempt attempt) {
    List<String> times = new ArrayList<>();
    for (int size : List.of(4, 16, 64)) {
      GossipCluster cluster = cluster(attempt, size);
      cluster.runUntil(5, () -> false);
      double load = cluster.messages / (5.0 * size);
      LOAD.require(load <= 4, "%.1f messages per member and period, although nothing failed", load);
      cluster.crash(2);
      times.add(awaitConvergence(cluster) + " periods with " + size);
    }
    attempt.note("detected by all after %s members", String.join(", ", times));
  }

  private static void badLink(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 5);
    cluster.narrate("the link between m1 and m2 is cut");
    cluster.cut[0][1] = true;
    cluster.cut[1][0] = true;
    cluster.runUntil(60, () -> cluster.firstWrongBelief().isPresent());
    INDIRECT.require(
        cluster.firstWrongBelief().isEmpty(), "%s", cluster.firstWrongBelief().orElse(""));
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
    NO_FALSE_DEATH.require(
        refutations > 0, "m4 was paused twelve times, but never had to refute a suspicion");
    attempt.note("m4 refuted %d suspicions", refutations);
  }

  private static void partition(Attempt attempt) {
    GossipCluster cluster = cluster(attempt, 5);
    cluster.partition(2);
    cluster.runUntil(60, () -> false);
    TRUTH.expect("m5, as m1 sees it", Health.DEAD, cluster.member(0).about("m5").health());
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
