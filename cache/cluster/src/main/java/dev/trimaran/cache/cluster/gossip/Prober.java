package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Nack;
import dev.trimaran.cache.cluster.gossip.GossipMessage.Ping;
import dev.trimaran.cache.cluster.gossip.GossipMessage.PingRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The failure detector (SWIM, section 3.1). It runs this member's probes and relays those of
 * others.
 */
final class Prober {

  /**
   * How many members are asked to ping a silent target (k in SWIM). If each message is lost with
   * probability p, all relays fail with probability (1 - (1 - p)^4)^k, about 4% at p = 10%. Each
   * additional relay costs up to four messages per failed ping.
   */
  private static final int RELAYS = 3;

  /**
   * The maximum number of ping requests in progress. Further requests get an immediate nack. A
   * member normally relays at most about {@link #RELAYS} requests per interval, so this only bounds
   * memory.
   */
  private static final int MAX_RELAYED = 256;

  /**
   * Per probe interval, the maximum number of pings to members that this member has accused, and
   * the number of other members that it samples. Each of n members samples a given member with
   * probability 8 / n, so an accused member gets about 8 pings per interval in a cluster of any
   * size. A higher value heals partitions sooner but sends more pings to dead members.
   */
  private static final int MAX_RECHECKS = 8;

  private static final class Probe {
    final GossipPeer target;

    /**
     * The target's incarnation number at the start. If it has increased, the target was alive
     * since.
     */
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

  private record Relayed(int prober, long number, int target, long startedMs, boolean nacked) {}

  private final GossipTimes times;
  private final GossipView view;
  private final GossipOutbox outbox;
  private final LocalHealth localHealth;

  /** The members that have not been probed yet in this round (SWIM, section 4.3). */
  private final List<GossipPeer> round = new ArrayList<>();

  /** The probes in progress, by the sequence number of their ping. */
  private final Map<Long, Probe> probes = new LinkedHashMap<>();

  /** The ping requests in progress, by the sequence number of this member's ping. */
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

  /** Probes the next member. Each round visits the members in a new random order. */
  void probeNext(long nowMs) {
    GossipPeer target = nextTarget();
    if (target != null && probes.values().stream().noneMatch(p -> p.target.run == target.run)) {
      Probe probe = new Probe(target);
      probe.dueMs = nowMs + localHealth.scale(times.probeTimeoutMs());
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

  /** Probes a member that is unlikely to answer directly, so relays are asked immediately. */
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
    probe.dueMs = nowMs + localHealth.scale(times.probeIntervalMs() - times.probeTimeoutMs());
    List<GossipPeer> candidates = new ArrayList<>(view.living());
    candidates.removeIf(peer -> peer.run == probe.target.run || peer.state.accuses());
    probe.relays = view.draw(candidates, RELAYS).stream().map(peer -> peer.run).toList();
    probe.silentRelays.addAll(probe.relays);
    // A second ping is cheap, and it is the only second chance where there are no relays.
    ping(probe.target.run, number);
    probe.relays.forEach(relay -> outbox.send(relay, new PingRequest(number, probe.target.run)));
  }

  /**
   * Pings accused members, so that they can refute the accusation or repeat a refutation that this
   * member has missed. A member that made an accusation, or doubts it, pings the accused in every
   * interval. Other members only ping the accused members in a random sample.
   */
  void recheckAccused(long nowMs) {
    List<GossipPeer> own = new ArrayList<>(view.peers());
    own.removeIf(peer -> !peer.missedProbe && nowMs >= peer.doubtedUntilMs);
    List<GossipPeer> chosen = view.draw(own, MAX_RECHECKS);
    for (GossipPeer peer : view.draw(view.peers(), MAX_RECHECKS)) {
      if (peer.state.accuses() && !chosen.contains(peer)) {
        chosen.add(peer);
      }
    }
    chosen.forEach(peer -> ping(peer.run, ++lastNumber));
  }

  /** Cancels all probes in progress without accusing anyone. */
  void abandonProbes() {
    probes.clear();
  }

  boolean isSettled() {
    return probes.isEmpty() && relayed.isEmpty();
  }

  void relay(int prober, PingRequest request, long nowMs) {
    if (view.peer(request.target()) == null || relayed.size() >= MAX_RELAYED) {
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
      localHealth.decrease();
    }
    Relayed request = relayed.get(number);
    if (request != null && from == request.target()) {
      relayed.remove(number);
      outbox.send(request.prober(), new Ack(request.number(), outbox.metadata()));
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
      if (!old.nacked() && nowMs >= old.startedMs() + times.nackAfterMs()) {
        entry.setValue(
            new Relayed(old.prober(), old.number(), old.target(), old.startedMs(), true));
        outbox.send(old.prober(), new Nack(old.number()));
      }
    }
    relayed.values().removeIf(request -> nowMs >= request.startedMs() + times.probeIntervalMs());
  }

  /**
   * Suspects the target of a failed probe. A relay's nack shows that this member's own network
   * works, so only missing nacks increase the local health.
   */
  private void fail(Probe probe, long nowMs) {
    localHealth.increase(probe.relays.isEmpty() ? 1 : probe.silentRelays.size());
    GossipPeer target = probe.target;
    if (target.state.incarnation() == probe.incarnation) {
      suspicions += target.state.accuses() ? 0 : 1;
      target.missedProbe = true;
      target.doubtedUntilMs = 0;
      view.hear(target, Rumor.suspect(target.run, probe.incarnation, outbox.self.run), nowMs);
    }
  }

  void check() {
    Checks.that(relayed.size() <= MAX_RELAYED, "the number of relayed probes is bounded");
    Checks.that(
        probes.values().stream().map(probe -> probe.target.run).distinct().count() == probes.size(),
        "at most one probe of each member is in progress");
    for (Probe probe : probes.values()) {
      Checks.that(view.peer(probe.target.run) != null, "only members are probed");
      Checks.that(probe.relays.containsAll(probe.silentRelays), "only relays can owe a nack");
      Checks.that(!probe.relays.contains(probe.target.run), "a target is not its own relay");
    }
  }

  private void ping(int run, long number) {
    outbox.send(run, new Ping(number, outbox.metadata()));
  }
}
