package dev.trimaran.learn.week;

import static dev.trimaran.learn.week.GossipRules.OWN_PING;
import static dev.trimaran.learn.week.GossipRules.WRONG_REQUEST;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.learn.gossip.Gossip;
import dev.trimaran.learn.gossip.GossipNode;
import dev.trimaran.learn.gossip.Probe;
import dev.trimaran.learn.gossip.Probe.Kind;
import dev.trimaran.learn.gossip.Rumour;
import dev.trimaran.learn.gossip.Rumour.Health;
import dev.trimaran.learn.grader.Attempt;
import dev.trimaran.learn.grader.Story;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** One instance of the learner's class, named m1. The test plays the part of its peers. */
final class LoneMember implements GossipNode {

  /** Differs from the value in {@link GossipCluster}, to expose a hard-coded number. */
  private static final int SUSPICION_PERIODS = 20;

  private record Sent(String to, Probe probe) {}

  private final Randomness random = new SeededRandomness(1);
  private final List<Sent> sent = new ArrayList<>();
  private final Map<String, Rumour> narrated = new HashMap<>();
  private final List<String> peers;
  private final Story story;
  private final Gossip gossip;
  private int period;

  LoneMember(Attempt attempt, int groupSize) {
    story = attempt.story();
    story.clear();
    peers = IntStream.rangeClosed(2, groupSize).mapToObj(i -> "m" + i).toList();
    gossip = attempt.factory(Gossip.class, GossipNode.class).apply(this);
    peers.forEach(peer -> narrated.put(peer, about(peer)));
  }

  static String describe(Probe probe) {
    return String.format(
        Locale.ROOT,
        "%s(prober %s, target %s, sequence %d)",
        probe.kind(),
        probe.prober(),
        probe.target(),
        probe.sequence());
  }

  @Override
  public String self() {
    return "m1";
  }

  @Override
  public List<String> peers() {
    return peers;
  }

  @Override
  public int random(int bound) {
    return random.nextInt(bound);
  }

  @Override
  public void send(String to, Probe probe) {
    Checks.argument(peers.contains(to), "cannot send to a member that is not in peers()");
    sent.add(new Sent(to, probe));
    narrate("m1 sends " + describe(probe) + " to " + to);
    story.markMinor();
  }

  @Override
  public int suspicionPeriods() {
    return SUSPICION_PERIODS;
  }

  void narrate(String line) {
    story.add("period %3d  %s", period, line);
  }

  Rumour about(String member) {
    return gossip.about(member);
  }

  List<Rumour> notAlive() {
    return peers.stream().map(this::about).filter(r -> r.health() != Health.ALIVE).toList();
  }

  String peerOtherThan(String first, String second) {
    return peers.stream()
        .filter(p -> !p.equals(first) && !p.equals(second))
        .findFirst()
        .orElseThrow();
  }

  /** Starts the next period, and returns the pings that m1 sends. */
  List<Probe> startPeriod() {
    period++;
    call(gossip::onPeriod);
    List<Sent> pings = sent.stream().filter(each -> each.probe().kind() == Kind.PING).toList();
    for (Sent ping : pings) {
      OWN_PING.expect(
          "the prober and target of the ping to " + ping.to(),
          self() + " and " + ping.to(),
          ping.probe().prober() + " and " + ping.probe().target());
    }
    return pings.stream().map(Sent::probe).toList();
  }

  /** Reports the ack timeout, and returns the number of ping requests that m1 sends. */
  int ackTimeout() {
    call(gossip::onAckTimeout);
    for (Sent each : sent) {
      if (!each.to().equals(each.probe().target())) {
        WRONG_REQUEST.expect("the message to " + each.to(), Kind.PING_REQUEST, each.probe().kind());
      }
    }
    return (int) sent.stream().filter(each -> each.probe().kind() == Kind.PING_REQUEST).count();
  }

  /** Delivers and returns the target's ack, which repeats the rumours of the ping. */
  Probe acknowledge(Probe ping) {
    var ack = new Probe(Kind.ACK, ping.prober(), ping.target(), ping.sequence(), ping.rumours());
    deliver(ping.target(), ack);
    return ack;
  }

  void deliver(String from, Probe probe) {
    narrate("m1 gets " + describe(probe) + " from " + from);
    story.markMinor();
    call(() -> gossip.onMessage(from, probe));
  }

  void hear(Rumour rumour) {
    narrate("m1 hears " + rumour + " from m3");
    call(() -> gossip.onMessage("m3", new Probe(Kind.PING, "m3", self(), period, List.of(rumour))));
  }

  private void call(Runnable method) {
    sent.clear();
    method.run();
    for (String peer : peers) {
      Rumour belief = about(peer);
      if (!belief.equals(narrated.put(peer, belief))) {
        narrate("m1 believes " + belief);
      }
    }
  }
}
