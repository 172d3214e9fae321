package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.gossip.Gossip.Health;
import dev.trimaran.cache.cluster.table.ClusterBug;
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
 * This member's view of the health of all other members, and the rules by which rumors change it.
 */
final class GossipView {

  /**
   * For how many probe intervals a member that was isolated withholds its accusations. It rechecks
   * 8 accused members per interval, so this is enough for up to about 80 wrong accusations. A
   * higher value delays only its own reports of real failures.
   */
  private static final int DOUBT_PROBES = 10;

  private final GossipTimes times;
  private final Randomness randomness;
  private final RumorQueue rumors;
  private final Set<ClusterBug> bugs;

  private final Map<Integer, GossipPeer> byRun = new HashMap<>();

  /** The values of {@link #byRun}, in a deterministic order so that simulations are repeatable. */
  private final List<GossipPeer> peers = new ArrayList<>();

  /** Exactly the peers that are not dead. */
  private final List<GossipPeer> living = new ArrayList<>();

  /** The timers of exactly those peers that are suspects, by run ID. */
  private final SortedMap<Integer, Suspicion> suspicions = new TreeMap<>();

  GossipView(GossipTimes times, Randomness randomness, RumorQueue rumors, Set<ClusterBug> bugs) {
    this.times = times;
    this.randomness = randomness;
    this.rumors = rumors;
    this.bugs = bugs;
  }

  /** Replaces the set of members, and returns the members that are new. */
  List<GossipPeer> setMembers(Set<Integer> runs, int self) {
    TreeSet<Integer> sorted = new TreeSet<>(runs);
    Checks.argument(sorted.isEmpty() || sorted.first() >= 0, "run IDs must not be negative");
    for (GossipPeer peer : peers) {
      if (!runs.contains(peer.run)) {
        byRun.remove(peer.run);
        suspicions.remove(peer.run);
        rumors.remove(peer.run);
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

  /** Returns the number of members, including this member. */
  int size() {
    return peers.size() + 1;
  }

  /** Returns up to {@code count} distinct random peers from a list, and reorders that list. */
  List<GossipPeer> draw(List<GossipPeer> among, int count) {
    int drawn = Math.min(count, among.size());
    for (int i = 0; i < drawn; i++) {
      int other = i + randomness.nextInt(among.size() - i);
      among.set(other, among.set(i, among.get(other)));
    }
    return new ArrayList<>(among.subList(0, drawn));
  }

  /** Applies a rumor about a peer, and spreads it further if it is new. */
  void hear(GossipPeer peer, Rumor rumor, long nowMs) {
    boolean revives =
        bugs.contains(ClusterBug.STALE_ALIVE_REVIVES) && peer.isDead() && !rumor.accuses();
    if (rumor.overrides(peer.state) || revives) {
      set(peer, rumor, nowMs);
      spread(peer, rumor, nowMs);
    } else if (rumor.health() == Health.SUSPECT && !peer.state.overrides(rumor)) {
      Suspicion suspicion = suspicions.get(peer.run);
      if (suspicion != null && suspicion.confirm(rumor.accuser())) {
        spread(peer, rumor, nowMs);
      }
    }
  }

  private void set(GossipPeer peer, Rumor next, long nowMs) {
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
      long minTimeoutMs = times.minSuspicionMs(size());
      suspicions.put(
          peer.run, new Suspicion(next.accuser(), nowMs, minTimeoutMs, living.size() + 1));
    } else {
      suspicions.remove(peer.run);
    }
  }

  private void spread(GossipPeer peer, Rumor rumor, long nowMs) {
    if (nowMs >= peer.doubtedUntilMs) {
      rumors.add(rumor);
    }
  }

  /** Returns the state of a peer as this member reports it to other members. */
  Rumor published(GossipPeer peer, long nowMs) {
    return nowMs < peer.doubtedUntilMs
        ? Rumor.alive(peer.run, peer.state.incarnation())
        : peer.state;
  }

  /** Declares each suspect dead whose timeout has expired. */
  void expireSuspicions(long nowMs) {
    List<GossipPeer> over = new ArrayList<>();
    suspicions.forEach((run, suspicion) -> {
      GossipPeer peer = suspicion.isOver(nowMs) ? byRun.get(run) : null;
      if (peer != null) {
        over.add(peer);
      }
    });
    over.forEach(peer -> hear(peer, Rumor.dead(peer.run, peer.state.incarnation()), nowMs));
  }

  /** Withholds all current accusations, because this member may be the one that was isolated. */
  void doubtAccusations(long nowMs) {
    for (GossipPeer peer : peers) {
      if (peer.state.accuses()) {
        peer.doubtedUntilMs = nowMs + DOUBT_PROBES * times.probeIntervalMs();
        rumors.remove(peer.run);
      }
    }
  }

  /** Checks the invariants of the fields. It visits all peers, so only tests call it. */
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
