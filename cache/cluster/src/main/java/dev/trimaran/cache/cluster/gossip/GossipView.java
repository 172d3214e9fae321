package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The health of all other members as this one sees it, and the rules by which rumours change it.
 */
final class GossipView {

  /** For so many probe intervals a member that was cut off keeps its accusations to itself. */
  private static final int DOUBT_PROBES = 10;

  private final GossipTimes times;
  private final Randomness randomness;
  private final RumourQueue rumours;
  private final GossipBug bug;

  private final Map<Integer, GossipPeer> byRun = new HashMap<>();

  /** The values of {@link #byRun}, in an order that a seed replays. */
  private final List<GossipPeer> peers = new ArrayList<>();

  /** Exactly the peers that are not dead. */
  private final List<GossipPeer> living = new ArrayList<>();

  /** Exactly the peers that are suspect, by run. */
  private final SortedMap<Integer, Suspicion> suspicions = new TreeMap<>();

  GossipView(GossipTimes times, Randomness randomness, RumourQueue rumours, GossipBug bug) {
    this.times = times;
    this.randomness = randomness;
    this.rumours = rumours;
    this.bug = bug;
  }

  /** Takes the members from the table, and returns the new ones. */
  List<GossipPeer> setMembers(Set<Integer> runs, int self) {
    TreeSet<Integer> sorted = new TreeSet<>(runs);
    Checks.argument(
        sorted.isEmpty() || sorted.first() >= 0, "incarnation IDs must not be negative");
    for (GossipPeer peer : peers) {
      if (!runs.contains(peer.run)) {
        byRun.remove(peer.run);
        suspicions.remove(peer.run);
        rumours.remove(peer.run);
      }
    }
    peers.removeIf(peer -> !runs.contains(peer.run));
    living.removeIf(peer -> !runs.contains(peer.run));
    List<GossipPeer> added = new ArrayList<>();
    for (int run : sorted) {
      if (run != self && !byRun.containsKey(run)) {
        added.add(new GossipPeer(run));
        byRun.put(run, added.getLast());
      }
    }
    peers.addAll(added);
    living.addAll(added);
    return added;
  }

  @Nullable GossipPeer peer(int run) {
    return byRun.get(run);
  }

  List<GossipPeer> peers() {
    return peers;
  }

  List<GossipPeer> living() {
    return living;
  }

  /** How many members there are, this one included. */
  int size() {
    return peers.size() + 1;
  }

  /** Up to {@code count} different ones of some peers. It changes the order of the list. */
  List<GossipPeer> draw(List<GossipPeer> among, int count) {
    int drawn = Math.min(count, among.size());
    for (int i = 0; i < drawn; i++) {
      int other = i + randomness.nextInt(among.size() - i);
      among.set(other, among.set(i, among.get(other)));
    }
    return new ArrayList<>(among.subList(0, drawn));
  }

  /** Takes in a rumour about a peer, and passes it on if it is news. */
  void hear(GossipPeer peer, Rumour rumour, long nowMs) {
    boolean revives = bug == GossipBug.STALE_ALIVE_REVIVES && peer.isDead() && !rumour.accuses();
    if (rumour.overrides(peer.state) || revives) {
      set(peer, rumour, nowMs);
      passOn(peer, rumour, nowMs);
    } else if (rumour.health() == Health.SUSPECT && !peer.state.overrides(rumour)) {
      Suspicion suspicion = suspicions.get(peer.run);
      if (suspicion != null && suspicion.confirm(rumour.accuser())) {
        passOn(peer, rumour, nowMs);
      }
    }
  }

  private void set(GossipPeer peer, Rumour next, long nowMs) {
    if (next.incarnation() != peer.state.incarnation()) {
      peer.missedProbe = false;
      peer.doubtedUntilMs = 0;
    }
    boolean wasDead = peer.isDead();
    peer.state = next;
    if (wasDead && !peer.isDead()) {
      living.add(peer);
    } else if (!wasDead && peer.isDead()) {
      living.remove(peer);
    }
    if (next.health() == Health.SUSPECT) {
      long shortestMs = times.shortestSuspicionMs(size());
      suspicions.put(peer.run, new Suspicion(next.accuser(), nowMs, shortestMs, living.size() + 1));
    } else {
      suspicions.remove(peer.run);
    }
  }

  private void passOn(GossipPeer peer, Rumour rumour, long nowMs) {
    if (nowMs >= peer.doubtedUntilMs) {
      rumours.add(rumour);
    }
  }

  /** What this member says of a peer to third ones. */
  Rumour published(GossipPeer peer, long nowMs) {
    return nowMs < peer.doubtedUntilMs
        ? Rumour.alive(peer.run, peer.state.incarnation())
        : peer.state;
  }

  /** Declares the suspects dead whose time is over. */
  void endSuspicions(long nowMs) {
    List<GossipPeer> over = new ArrayList<>();
    suspicions.forEach((run, suspicion) -> {
      GossipPeer peer = suspicion.isOver(nowMs) ? byRun.get(run) : null;
      if (peer != null) {
        over.add(peer);
      }
    });
    over.forEach(peer -> hear(peer, Rumour.dead(peer.run, peer.state.incarnation()), nowMs));
  }

  /** Holds back all present accusations, because this member may be the one that was cut off. */
  void doubtAccusations(long nowMs) {
    for (GossipPeer peer : peers) {
      if (peer.state.accuses()) {
        peer.doubtedUntilMs = nowMs + DOUBT_PROBES * times.probeIntervalMs();
        rumours.remove(peer.run);
      }
    }
  }

  /** Proves the invariants of the fields. It visits all peers, so only tests call it. */
  void check() {
    Checks.that(byRun.size() == peers.size(), "each peer must be listed once");
    int notDead = 0;
    int suspects = 0;
    for (GossipPeer peer : peers) {
      boolean isSuspect = peer.state.health() == Health.SUSPECT;
      Checks.that(isSuspect == suspicions.containsKey(peer.run), "each suspect must have a timer");
      Checks.that(
          peer.isDead() != living.contains(peer), "a peer must be either dead or in the live set");
      notDead += peer.isDead() ? 0 : 1;
      suspects += isSuspect ? 1 : 0;
    }
    Checks.that(notDead == living.size(), "the live set must contain only members");
    Checks.that(suspects == suspicions.size(), "only members may be suspected");
  }
}
