package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Facts;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumours;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One member's part of the protocol. Members are run ids, which are never used twice. One thread
 * makes all calls, with the milliseconds of one monotonic clock.
 */
public final class Gossip {

  /** The way to the other members. */
  public interface Sender {

    /**
     * Sends a message, which may be lost, repeated or overtaken. The run may be one that {@link
     * Gossip#members} has not named yet. This method must not call back into its {@code Gossip}.
     */
    void send(int run, byte[] message);
  }

  /** From best to worst. Messages hold the ordinals. */
  public enum Health {
    ALIVE,
    /** A probe has failed, and the member has some seconds to refute. */
    SUSPECT,
    /** It has not refuted in time. It still can, and is alive again then. */
    DEAD
  }

  /** No message is longer. */
  public static final int MOST_MESSAGE_BYTES = 1_400;

  /** The limit of {@link #facts(byte[])}. */
  public static final int MOST_FACTS_BYTES = 64;

  /** So many members get the waiting rumours in each gossip interval. */
  private static final int FAN_OUT = 3;

  private final GossipTimes times;
  private final RumourQueue rumours = new RumourQueue();
  private final LocalHealth localHealth = new LocalHealth();
  private final GossipView view;
  private final GossipOutbox outbox;
  private final Prober prober;
  private final GossipPeer self;

  /** The time in which this member has run. All timers count in it. */
  private long awakeMs;

  private boolean hasStarted;
  private long lastCallMs;
  private long nextProbeMs;
  private long nextRecheckMs;
  private long nextGossipMs;
  private long nextPushPullMs;

  /** The latest of its incarnations that this member has heard declared dead, or -1. */
  private long lastDeadIncarnation = -1;

  private long refutations;

  /** A member that knows no others yet. */
  public Gossip(int self, GossipTimes times, Randomness randomness, Sender sender) {
    this(self, times, randomness, sender, GossipBug.NONE);
  }

  Gossip(int self, GossipTimes times, Randomness randomness, Sender sender, GossipBug bug) {
    Checks.argument(self >= 0, "the incarnation ID must not be negative");
    this.times = times;
    view = new GossipView(times, randomness, rumours, bug);
    outbox = new GossipOutbox(self, sender, view, rumours);
    prober = new Prober(times, view, outbox, localHealth);
    this.self = outbox.self;
    // Members that start together must not send in step.
    double phase = randomness.nextDouble();
    nextProbeMs = (long) (phase * times.probeIntervalMs());
    nextRecheckMs = nextProbeMs;
    nextGossipMs = (long) (phase * times.gossipIntervalMs());
    nextPushPullMs = (long) (phase * times.pushPullIntervalMs());
  }

  /**
   * Sets who is a member. New ones begin alive, and those that are missing are forgotten.
   *
   * @param runs all running members, with or without this one
   */
  public void members(Set<Integer> runs, long nowMs) {
    advance(nowMs);
    prober.membersChanged(view.setMembers(runs, self.run));
  }

  /**
   * Takes a message in. An unknown run gets an ack for its ping, because its table may be newer
   * than this member's; nothing else that it sends counts.
   *
   * @param from the run that the transport has authenticated
   * @throws DecodeException if the bytes are no message; then nothing has changed
   */
  public void received(int from, byte[] message, long nowMs) throws DecodeException {
    GossipMessage decoded = GossipCodec.decode(message);
    advance(nowMs);
    GossipPeer sender = view.peer(from);
    if (sender != null) {

      view.hear(sender, Rumour.alive(from, decoded.incarnation()), awakeMs);
      hear(sender, decoded.rumours());
      answer(sender, decoded.body());
    } else if (decoded.body() instanceof Ping ping) {
      outbox.send(from, new Ack(ping.number(), self.facts));
    }
  }

  private void answer(GossipPeer sender, GossipMessage.Body body) {
    switch (body) {
      case Ping(long number, Facts facts) -> {
        sender.learnFacts(facts);
        outbox.send(sender.run, new Ack(number, self.facts));
      }
      case Ack(long number, Facts facts) -> {
        sender.learnFacts(facts);
        prober.acked(sender.run, number);
      }
      case PingRequest request -> prober.relay(sender.run, request, awakeMs);
      case Nack(long number) -> prober.nacked(sender.run, number);
      case OnlyRumours _ -> {}
      case Push push -> merge(sender, push);
    }
  }

  private void merge(GossipPeer sender, Push push) {
    hear(sender, push.members().stream().map(Known::state).toList());
    for (Known known : push.members()) {
      GossipPeer peer = view.peer(known.state().run());
      if (peer != null) {
        peer.learnFacts(known.facts());
      }
    }
    if (push.pulls()) {
      outbox.push(sender.run, false, awakeMs);
    }
  }

  /** A sender that spreads a refuted death has missed the refutation, so it gets it in return. */
  private void hear(GossipPeer sender, List<Rumour> heard) {
    List<Rumour> corrections = new ArrayList<>();
    for (Rumour rumour : heard) {
      GossipPeer peer = view.peer(rumour.run());
      if (rumour.run() == self.run) {
        hearOfSelf(sender, rumour);
      } else if (peer != null && !(rumour.accuses() && sender.isDead())) {
        view.hear(peer, rumour, awakeMs);
        if (rumour.health() == Health.DEAD && !peer.isDead()) {
          corrections.add(Rumour.alive(peer.run, peer.state.incarnation()));
        }
      }
    }
    if (!corrections.isEmpty()) {
      outbox.sendRumours(sender.run, corrections);
    }
  }

  private void hearOfSelf(GossipPeer sender, Rumour rumour) {
    if (rumour.accuses() && rumour.overrides(self.state)) {
      self.state = Rumour.alive(self.run, rumour.incarnation() + 1);
      rumours.add(self.state);
      refutations++;
      localHealth.worsen(1);
    }
    if (rumour.health() == Health.DEAD && rumour.incarnation() > lastDeadIncarnation) {
      // This member was away for long: it has missed news, and its own verdicts may be wrong.
      lastDeadIncarnation = rumour.incarnation();
      view.doubtAccusations(awakeMs);
      prober.abandonProbes();
      nextRecheckMs = awakeMs;
      outbox.push(sender.run, true, awakeMs);
    }
  }

  /** Probes a member at once, because it has refused a connection; at most once in an interval. */
  public void unreachable(int run, long nowMs) {
    advance(nowMs);
    GossipPeer peer = view.peer(run);
    if (peer != null) {
      prober.probeUrgently(peer, awakeMs);
    }
  }

  /**
   * Lets time pass; about every 20 ms. Half a probe's timeout without any call counts as a pause of
   * this member.
   */
  public void tick(long nowMs) {
    advance(nowMs);
    prober.tick(awakeMs);
    view.endSuspicions(awakeMs);
    if (awakeMs >= nextProbeMs) {
      nextProbeMs = awakeMs + localHealth.stretch(times.probeIntervalMs());
      prober.probeNext(awakeMs);
    }
    if (awakeMs >= nextRecheckMs) {
      nextRecheckMs = awakeMs + times.probeIntervalMs();
      prober.recheckAccused(awakeMs);
    }
    if (awakeMs >= nextGossipMs) {
      nextGossipMs = awakeMs + times.gossipIntervalMs();
      for (GossipPeer peer : view.draw(view.living(), FAN_OUT)) {
        if (!rumours.isEmpty()) {
          outbox.send(peer.run, new OnlyRumours());
        }
      }
    }
    if (awakeMs >= nextPushPullMs) {
      nextPushPullMs = awakeMs + times.pushPullAfterMs(view.size());
      view.draw(view.living(), 1).forEach(peer -> outbox.push(peer.run, true, awakeMs));
    }
  }

  /** Answers to open probes may have been lost during a pause, so those probes prove nothing. */
  private void advance(long nowMs) {
    long stepMs = hasStarted ? Math.max(0, nowMs - lastCallMs) : 0;
    lastCallMs = hasStarted ? lastCallMs + stepMs : nowMs;
    hasStarted = true;
    if (stepMs > times.longestStepMs()) {
      prober.abandonProbes();
      localHealth.worsen(1);
    }
    awakeMs += Math.min(stepMs, times.longestStepMs());
  }

  /** The health of a member: alive for this one, dead for an unknown run. */
  public Health health(int run) {
    GossipPeer member = member(run);
    return member == null ? Health.DEAD : member.state.health();
  }

  /**
   * Sets what this member says of itself. The bytes ride on its pings and acks and on push-pull,
   * and cause no message of their own.
   *
   * @throws IllegalArgumentException if there are more than {@link #MOST_FACTS_BYTES}
   */
  public void facts(byte[] mine) {
    Checks.argument(
        mine.length <= MOST_FACTS_BYTES,
        "gossip metadata must be at most 64 bytes, but is " + mine.length);
    if (!Arrays.equals(mine, self.facts.bytes())) {
      self.facts = new Facts(self.facts.number() + 1, mine.clone());
    }
  }

  /** The newest facts that have come from a member; empty where none are known. */
  public byte[] facts(int run) {
    GossipPeer member = member(run);
    return (member == null ? Facts.NONE : member.facts).bytes().clone();
  }

  /** The counters for INFO. */
  public GossipStats stats() {
    return new GossipStats(
        outbox.messagesSent, outbox.bytesSent, prober.suspicions, refutations, localHealth.score());
  }

  private @Nullable GossipPeer member(int run) {
    return run == self.run ? self : view.peer(run);
  }

  /** Proves the invariants of the state. */
  void check() {
    view.check();
  }
}
