package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The failure detector (SWIM, section 3.1): this member's probes, and those that it relays. */
final class Prober {

  /** How many members a prober asks to ping a silent target. */
  private static final int RELAYS = 3;

  /** Beyond so many open ping requests a relay answers with a nack at once. */
  private static final int MOST_RELAYED = 256;

  /** In one interval a member pings so many that it accused itself, and looks at so many others. */
  private static final int MOST_RECHECKS = 8;

  private static final class Probe {
    final GossipPeer target;

    /** A failure accuses this incarnation; a later one has proved itself since. */
    final long incarnation;

    final List<Integer> silentRelays = new ArrayList<>();
    List<Integer> relays = List.of();
    boolean isIndirect;
    long dueMs;

    Probe(GossipPeer target) {
      this.target = target;
      incarnation = target.state.incarnation();
    }
  }

  private record Relayed(int prober, long number, int target, long beganMs, boolean nacked) {}

  private final GossipTimes times;
  private final GossipView view;
  private final GossipOutbox outbox;
  private final LocalHealth localHealth;

  /** The members that this round has not probed yet (SWIM, section 4.3). */
  private final List<GossipPeer> round = new ArrayList<>();

  /** By the number of their pings. */
  private final Map<Long, Probe> probes = new LinkedHashMap<>();

  /** By the number of this member's ping. */
  private final Map<Long, Relayed> relayed = new LinkedHashMap<>();

  private long lastNumber;
  long suspicions;

  Prober(GossipTimes times, GossipView view, GossipOutbox outbox, LocalHealth localHealth) {
    this.times = times;
    this.view = view;
    this.outbox = outbox;
    this.localHealth = localHealth;
  }

  void membersChanged(List<GossipPeer> added) {
    round.removeIf(peer -> view.peer(peer.run) == null);
    round.addAll(added);
    probes.values().removeIf(probe -> view.peer(probe.target.run) == null);
  }

  /** Probes the next member of the round, in a new random order each round. */
  void probeNext(long nowMs) {
    GossipPeer target = nextTarget();
    if (target != null && probes.values().stream().noneMatch(p -> p.target.run == target.run)) {
      Probe probe = new Probe(target);
      probe.dueMs = nowMs + localHealth.stretch(times.probeTimeoutMs());
      probes.put(++lastNumber, probe);
      ping(target.run, lastNumber);
    }
  }

  private @Nullable GossipPeer nextTarget() {
    round.removeIf(GossipPeer::isDead);
    if (round.isEmpty()) {
      round.addAll(view.living());
    }
    if (round.isEmpty()) {
      return null;
    }
    GossipPeer target = view.draw(round, 1).getFirst();
    round.removeFirst();
    return target;
  }

  /** Probes a member that will hardly answer directly, so the relays begin at once. */
  void probeUrgently(GossipPeer target, long nowMs) {
    boolean hasRelays =
        probes.values().stream().anyMatch(p -> p.target.run == target.run && p.isIndirect);
    if (target.isDead() || hasRelays || nowMs < target.nextUrgentProbeMs) {
      return;
    }
    target.nextUrgentProbeMs = nowMs + times.probeIntervalMs();
    probes.values().removeIf(probe -> probe.target.run == target.run);
    Probe probe = new Probe(target);
    probes.put(++lastNumber, probe);
    askRelays(lastNumber, probe, nowMs);
  }

  private void askRelays(long number, Probe probe, long nowMs) {
    probe.isIndirect = true;
    probe.dueMs = nowMs + localHealth.stretch(times.probeIntervalMs() - times.probeTimeoutMs());
    List<GossipPeer> candidates = new ArrayList<>(view.living());
    candidates.removeIf(peer -> peer.run == probe.target.run || peer.state.accuses());
    probe.relays = view.draw(candidates, RELAYS).stream().map(peer -> peer.run).toList();
    probe.silentRelays.addAll(probe.relays);
    // A second ping is cheap, and it is the only second chance where there are no relays.
    ping(probe.target.run, number);
    probe.relays.forEach(relay -> outbox.send(relay, new PingRequest(number, probe.target.run)));
  }

  /**
   * Pings accused members, which refute if they can, or answer with a refutation that this member
   * has missed. Those who accused a member or doubt its accusation ping it in each interval. Others
   * look at a sample of their peers, so an accused member gets as few pings in a large cluster as
   * in a small one.
   */
  void recheckAccused(long nowMs) {
    List<GossipPeer> own = new ArrayList<>(view.peers());
    own.removeIf(peer -> !peer.missedProbe && nowMs >= peer.doubtedUntilMs);
    List<GossipPeer> chosen = view.draw(own, MOST_RECHECKS);
    for (GossipPeer peer : view.draw(view.peers(), MOST_RECHECKS)) {
      if (peer.state.accuses() && !chosen.contains(peer)) {
        chosen.add(peer);
      }
    }
    chosen.forEach(peer -> ping(peer.run, ++lastNumber));
  }

  /** Ends all open probes without a verdict. */
  void abandonProbes() {
    probes.clear();
  }

  void relay(int prober, PingRequest request, long nowMs) {
    if (view.peer(request.target()) == null || relayed.size() >= MOST_RELAYED) {
      outbox.send(prober, new Nack(request.number()));
    } else {
      relayed.put(
          ++lastNumber, new Relayed(prober, request.number(), request.target(), nowMs, false));
      ping(request.target(), lastNumber);
    }
  }

  void acked(int from, long number) {
    Probe probe = probes.get(number);
    if (probe != null && (from == probe.target.run || probe.relays.contains(from))) {
      probes.remove(number);
      localHealth.improve();
    }
    Relayed request = relayed.get(number);
    if (request != null && from == request.target()) {
      relayed.remove(number);
      outbox.send(request.prober(), new Ack(request.number(), outbox.facts()));
    }
  }

  void nacked(int from, long number) {
    Probe probe = probes.get(number);
    if (probe != null) {
      probe.silentRelays.removeIf(relay -> relay == from);
    }
  }

  void tick(long nowMs) {
    for (var open = probes.entrySet().iterator(); open.hasNext(); ) {
      Map.Entry<Long, Probe> entry = open.next();
      Probe probe = entry.getValue();
      if (nowMs >= probe.dueMs && probe.isIndirect) {
        open.remove();
        fail(probe, nowMs);
      } else if (nowMs >= probe.dueMs) {
        askRelays(entry.getKey(), probe, nowMs);
      }
    }
    for (Map.Entry<Long, Relayed> entry : relayed.entrySet()) {
      Relayed old = entry.getValue();
      if (!old.nacked() && nowMs >= old.beganMs() + times.nackAfterMs()) {
        entry.setValue(new Relayed(old.prober(), old.number(), old.target(), old.beganMs(), true));
        outbox.send(old.prober(), new Nack(old.number()));
      }
    }
    relayed.values().removeIf(request -> nowMs >= request.beganMs() + times.probeIntervalMs());
  }

  /** Nacks show that the target is at fault; where they are missing, this member may be. */
  private void fail(Probe probe, long nowMs) {
    localHealth.worsen(probe.relays.isEmpty() ? 1 : probe.silentRelays.size());
    GossipPeer target = probe.target;
    if (target.state.incarnation() == probe.incarnation) {
      suspicions += target.state.accuses() ? 0 : 1;
      target.missedProbe = true;
      target.doubtedUntilMs = 0;
      view.hear(target, Rumour.suspect(target.run, probe.incarnation, outbox.self.run), nowMs);
    }
  }

  private void ping(int run, long number) {
    outbox.send(run, new Ping(number, outbox.facts()));
  }
}
