package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Known;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Metadata;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.OnlyRumors;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Push;
import dev.trimaran.cache.cluster.table.ClusterBug;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One member's instance of the protocol. Members are identified by run IDs, which are never reused.
 * All methods must be called from one thread, with times in milliseconds from one monotonic clock.
 */
public final class Gossip {

  /** Sends messages to other members. */
  public interface Sender {

    /**
     * Sends a message, which may be lost, duplicated or reordered. The recipient may be one that
     * has not yet been passed to {@link Gossip#members}. This method must not call back into its
     * {@code Gossip}.
     */
    void send(int run, byte[] message);
  }

  /** The health of a member, from best to worst. The ordinals are part of the wire format. */
  public enum Health {
    ALIVE,
    /** A probe has failed, and the member has a few seconds to refute the suspicion. */
    SUSPECT,
    /** The member did not refute in time. It becomes alive again if it refutes later. */
    DEAD
  }

  /**
   * The maximum size of a message. It fits into one packet with the usual MTU of 1,500 bytes, and
   * bounds the bandwidth of gossip. More rumors than that have to wait for later messages.
   */
  public static final int MAX_MESSAGE_BYTES = 1_400;

  /**
   * The maximum size of the metadata that is set with {@link #facts(byte[])}. Every ping and ack
   * carries it, and it must fit into the header space that {@link GossipCodec#PAYLOAD_BYTES}
   * leaves.
   */
  public static final int MAX_METADATA_BYTES = 64;

  /**
   * How many random members receive the pending rumors in each gossip interval. The number of
   * informed members grows up to (1 + FAN_OUT)-fold per interval, so a rumor reaches n members in
   * about log(n) / log(4) intervals. A higher value spreads rumors faster but sends more messages.
   */
  private static final int FAN_OUT = 3;

  private final GossipTimes times;
  private final RumorQueue rumors = new RumorQueue();
  private final LocalHealth localHealth = new LocalHealth();
  private final GossipView view;
  private final GossipOutbox outbox;
  private final Prober prober;
  private final GossipPeer self;

  /** The time during which this member has been running, excluding pauses. All timers use it. */
  private long awakeMs;

  private boolean hasStarted;
  private long lastCallMs;
  private long sleepsUntilMs = Long.MIN_VALUE;
  private long nextProbeMs;
  private long nextRecheckMs;
  private long nextGossipMs;
  private long nextPushPullMs;

  /** The highest incarnation number in which this member was declared dead, or -1. */
  private long lastDeadIncarnation = -1;

  private long refutations;

  /** Creates a member that does not know any others yet. */
  public Gossip(int self, GossipTimes times, Randomness randomness, Sender sender) {
    this(self, times, randomness, sender, Set.of());
  }

  Gossip(int self, GossipTimes times, Randomness randomness, Sender sender, Set<ClusterBug> bugs) {
    Checks.argument(self >= 0, "the run ID must not be negative");
    this.times = times;
    view = new GossipView(times, randomness, rumors, bugs);
    outbox = new GossipOutbox(self, sender, view, rumors);
    prober = new Prober(times, view, outbox, localHealth);
    this.self = outbox.self;
    // A random phase keeps members that start together from sending at the same time.
    double phase = randomness.nextDouble();
    nextProbeMs = (long) (phase * times.probeIntervalMs());
    nextRecheckMs = nextProbeMs;
    nextGossipMs = (long) (phase * times.gossipIntervalMs());
    nextPushPullMs = (long) (phase * times.pushPullIntervalMs());
  }

  /**
   * Sets the members. New members start out alive, and members that are not listed are forgotten.
   *
   * @param runs the run IDs of all members, with or without this member
   */
  public void members(Set<Integer> runs, long nowMs) {
    advance(nowMs);
    prober.membersChanged(view.setMembers(runs, self.run));
  }

  /**
   * Handles a message. A ping from an unknown member is acknowledged, because the sender's table
   * may be newer than this member's. Everything else from an unknown member is ignored.
   *
   * @param from the sender, as authenticated by the transport
   * @throws DecodeException if the message is malformed, in which case nothing has changed
   */
  public void received(int from, byte[] message, long nowMs) throws DecodeException {
    GossipMessage decoded = GossipCodec.decode(message);
    advance(nowMs);
    GossipPeer sender = view.peer(from);
    if (sender != null) {
      view.hear(sender, Rumor.alive(from, decoded.incarnation()), awakeMs);
      hear(sender, decoded.rumors());
      answer(sender, decoded.body());
    } else if (decoded.body() instanceof Ping ping) {
      outbox.send(from, new Ack(ping.number(), self.metadata));
    }
  }

  private void answer(GossipPeer sender, GossipMessage.Body body) {
    switch (body) {
      case Ping(long number, Metadata metadata) -> {
        sender.updateMetadata(metadata);
        outbox.send(sender.run, new Ack(number, self.metadata));
      }
      case Ack(long number, Metadata metadata) -> {
        sender.updateMetadata(metadata);
        prober.acked(sender.run, number);
      }
      case PingRequest request -> prober.relay(sender.run, request, awakeMs);
      case Nack(long number) -> prober.nacked(sender.run, number);
      case OnlyRumors _ -> {}
      case Push push -> merge(sender, push);
    }
  }

  private void merge(GossipPeer sender, Push push) {
    hear(sender, push.members().stream().map(Known::state).toList());
    for (Known known : push.members()) {
      GossipPeer peer = view.peer(known.state().run());
      if (peer != null) {
        peer.updateMetadata(known.metadata());
      }
    }
    if (push.pulls()) {
      outbox.push(sender.run, false, awakeMs);
    }
  }

  /**
   * Applies rumors. If the sender spreads a death that has already been refuted, it has missed the
   * refutation, so the refutation is sent back to it.
   */
  private void hear(GossipPeer sender, List<Rumor> heard) {
    List<Rumor> corrections = new ArrayList<>();
    for (Rumor rumor : heard) {
      GossipPeer peer = view.peer(rumor.run());
      if (rumor.run() == self.run) {
        hearOfSelf(sender, rumor);
      } else if (peer != null && !(rumor.accuses() && sender.isDead())) {
        view.hear(peer, rumor, awakeMs);
        if (rumor.health() == Health.DEAD && !peer.isDead()) {
          corrections.add(Rumor.alive(peer.run, peer.state.incarnation()));
        }
      }
    }
    if (!corrections.isEmpty()) {
      outbox.sendRumors(sender.run, corrections);
    }
  }

  private void hearOfSelf(GossipPeer sender, Rumor rumor) {
    if (rumor.accuses() && rumor.overrides(self.state)) {
      self.state = Rumor.alive(self.run, rumor.incarnation() + 1);
      rumors.add(self.state);
      refutations++;
      localHealth.increase(1);
    }
    if (rumor.health() == Health.DEAD && rumor.incarnation() > lastDeadIncarnation) {
      // This member was unreachable for a long time, so its own view may be wrong (rule 3).
      lastDeadIncarnation = rumor.incarnation();
      view.doubtAccusations(awakeMs);
      prober.abandonProbes();
      nextRecheckMs = awakeMs;
      outbox.push(sender.run, true, awakeMs);
    }
  }

  /**
   * Probes a member immediately because it has refused a connection, but at most once per probe
   * interval.
   */
  public void unreachable(int run, long nowMs) {
    advance(nowMs);
    GossipPeer peer = view.peer(run);
    if (peer != null) {
      prober.probeUrgently(peer, awakeMs);
    }
  }

  /**
   * Runs the timers that are due. Call this about every 20 ms, except during a {@link #sleep}. A
   * gap of more than half the probe timeout between calls counts as a pause of this member.
   */
  public void tick(long nowMs) {
    advance(nowMs);
    sleepsUntilMs = nowMs;
    prober.tick(awakeMs);
    view.expireSuspicions(awakeMs);
    if (awakeMs >= nextProbeMs) {
      nextProbeMs = awakeMs + localHealth.scale(times.probeIntervalMs());
      prober.probeNext(awakeMs);
    }
    if (awakeMs >= nextRecheckMs) {
      nextRecheckMs = awakeMs + times.probeIntervalMs();
      prober.recheckAccused(awakeMs);
    }
    if (awakeMs >= nextGossipMs) {
      nextGossipMs = awakeMs + times.gossipIntervalMs();
      for (GossipPeer peer : view.draw(view.living(), FAN_OUT)) {
        if (!rumors.isEmpty()) {
          outbox.send(peer.run, new OnlyRumors());
        }
      }
    }
    if (awakeMs >= nextPushPullMs) {
      nextPushPullMs = awakeMs + times.pushPullAfterMs(view.size());
      view.draw(view.living(), 1).forEach(peer -> outbox.push(peer.run, true, awakeMs));
    }
  }

  /** Returns whether all members are alive, and no probe or rumor is pending. */
  public boolean isSettled() {
    for (GossipPeer peer : view.peers()) {
      if (peer.state.accuses()) {
        return false;
      }
    }
    return prober.isSettled() && (rumors.isEmpty() || view.peers().isEmpty());
  }

  /**
   * Plans a gap that does not count as a pause, after a tick that found this member settled. The
   * gap is shorter than half the probe timeout, so that even with an undetected pause, no probe
   * times out.
   *
   * @return the time of the next tick, at most {@code limitMs}
   */
  public long sleep(long limitMs) {
    long gapMs = Math.min(nextProbeMs - awakeMs, times.maxStepMs() * 4 / 5);
    sleepsUntilMs = Math.min(limitMs, lastCallMs + gapMs);
    return sleepsUntilMs;
  }

  /**
   * Advances the clock. After a pause, pending probes are abandoned, because their answers may have
   * been lost.
   */
  private void advance(long nowMs) {
    long maxStepMs = times.maxStepMs() + Math.max(sleepsUntilMs, lastCallMs) - lastCallMs;
    long stepMs = hasStarted ? Math.max(0, nowMs - lastCallMs) : 0;
    lastCallMs = hasStarted ? lastCallMs + stepMs : nowMs;
    hasStarted = true;
    if (stepMs > maxStepMs) {
      prober.abandonProbes();
      localHealth.increase(1);
    }
    awakeMs += Math.min(stepMs, maxStepMs);
  }

  /** Returns a member's health. This member is always alive, and an unknown member is dead. */
  public Health health(int run) {
    GossipPeer member = member(run);
    return member == null ? Health.DEAD : member.state.health();
  }

  /**
   * Sets this member's metadata. It is piggybacked on pings, acks and push-pull, and causes no
   * additional messages.
   *
   * @throws IllegalArgumentException if it is longer than {@link #MAX_METADATA_BYTES}
   */
  public void facts(byte[] mine) {
    Checks.argument(
        mine.length <= MAX_METADATA_BYTES,
        "gossip metadata must be at most 64 bytes, but is " + mine.length);
    if (!Arrays.equals(mine, self.metadata.bytes())) {
      self.metadata = new Metadata(self.metadata.number() + 1, mine.clone());
    }
  }

  /** Returns the newest metadata received from a member, or an empty array if there is none. */
  public byte[] facts(int run) {
    GossipPeer member = member(run);
    return (member == null ? Metadata.NONE : member.metadata).bytes().clone();
  }

  /** Returns this member's statistics. */
  public GossipStats stats() {
    return new GossipStats(
        outbox.messagesSent, outbox.bytesSent, prober.suspicions, refutations, localHealth.score());
  }

  private @Nullable GossipPeer member(int run) {
    return run == self.run ? self : view.peer(run);
  }

  /**
   * Checks all invariants. This takes time quadratic in the number of members, so only tests call
   * it.
   */
  void check() {
    Checks.that(!self.state.accuses(), "a member always considers itself alive");
    Checks.that(view.peer(self.run) == null, "a member is not its own peer");
    view.check();
    prober.check();
    rumors.check(run -> member(run) != null);
  }
}
