package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.replication.Replica;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.cache.node.cluster.Guarantees.Presence;
import dev.trimaran.cache.node.cluster.Guarantees.Situation;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows one acknowledged write through a recovery, and applies {@link Guarantees}. */
final class RecoveryObserver {

  static final String KEY = "k";

  /** A decision may ignore a node that returned less than this long before it. */
  private static final long NOTICE_MS = Guarantees.TIMEOUT_MS / 2;

  private final class Node {
    final String name;
    Presence presence = Presence.RUNNING;
    long sinceMs = cluster.nowMs();
    Presence earlier = Presence.RUNNING;
    long earlierSinceMs = sinceMs;
    boolean isPaused;

    /** Whether the process has loaded its files, so that the next three fields are current. */
    boolean isLoaded = true;

    boolean hasWrite;
    boolean isComplete;
    long last;
    boolean keptData = true;

    /**
     * Whether the node has ever had the write in a complete replica. An unfinished resync may have
     * delivered the write, but its replica can lack any other key, and therefore cannot serve.
     */
    boolean hadUsableWrite;

    /** When the node was last seen running with a complete replica. */
    long backMs = -1;

    /** Whether the node had the write when the shard continued without it. */
    boolean wasHolder;

    /** Whether {@link #wasHolder} depends on files that the node has not loaded yet. */
    boolean mayHaveBeenHolder;

    Node(String name) {
      this.name = name;
    }

    boolean isBack() {
      return presence == Presence.RUNNING && isComplete;
    }
  }

  private final SimulatedCluster cluster;
  private final View key = new View().of(KEY.getBytes(US_ASCII));
  private final SortedMap<String, Node> nodes = new TreeMap<>();
  private final long writeVersion;
  private Row row;
  private long changedMs;
  private long decidedMs;
  private long openMs;
  private long closedMs;
  private long halfBackSinceMs = -1;

  /** The situation in which the table first named a primary that lacked the write. */
  private @Nullable Situation givenUp;

  /** Starts after the write has been acknowledged. */
  RecoveryObserver(SimulatedCluster cluster) {
    this.cluster = cluster;
    row = cluster.row(KEY);
    writeVersion = cluster.cache(row.primary().node()).store.shards().version(0, key);
    changedMs = cluster.nowMs();
    cluster.running.keySet().forEach(name -> nodes.put(name, new Node(name)));
    observe();
    cluster.simulation.afterEveryEvent(() -> {
      boolean hasNews = cluster.table.now.row(0) != row;
      for (Node node : nodes.values()) {
        SimulatedCache cache = cluster.running.get(node.name);
        hasNews |= node.presence == Presence.LOADING && cache != null && cache.isServing();
      }
      if (hasNews) {
        observe();
      }
    });
  }

  /** Notes that a node was paused or resumed. */
  void paused(String name, boolean isPaused) {
    requireNonNull(nodes.get(name)).isPaused = isPaused;
    observe();
  }

  /** Notes that the files of a stopped node were damaged. */
  void damaged(String name) {
    requireNonNull(nodes.get(name)).hasWrite = false;
  }

  /** Reads the state of all nodes. Must be called before and after a node stops or starts. */
  void observe() {
    nodes.values().forEach(this::observe);
    Row next = cluster.row(KEY);
    if (givenUp == null
        && next.epoch() > row.epoch()
        && !requireNonNull(nodes.get(next.primary().node())).hasWrite) {
      givenUp = situation(NOTICE_MS);
      for (Node node : nodes.values()) {
        node.wasHolder = node.isLoaded && node.hasWrite && node.hadUsableWrite;
        node.mayHaveBeenHolder = !node.isLoaded;
      }
    }
    decidedMs = next.epoch() > row.epoch() ? cluster.nowMs() : decidedMs;
    halfBackSinceMs = next.equals(row) ? halfBackSinceMs : -1;
    row = next;
    if (isOpen()) {
      openMs = cluster.nowMs();
    } else {
      closedMs = cluster.nowMs();
    }
    // A replica that was back when the shard was closed still counts if it fails again.
    long back =
        row.inSync().stream()
            .map(member -> requireNonNull(nodes.get(member.node())))
            .filter(node -> node.isBack() || node.backMs > openMs)
            .count();

    if (halfBackSinceMs <= openMs) {
      halfBackSinceMs = 2 * back >= row.inSync().size() ? cluster.nowMs() : -1;
    }
  }

  private void observe(Node node) {
    SimulatedCache cache = cluster.running.get(node.name);
    boolean isDamaged = false;
    if (cache != null && cache.isServing()) {
      Replica replica = cache.node.replicaStore().of(0);
      boolean hasWrite = cache.store.shards().version(0, key) == writeVersion;
      isDamaged = cache.hasDiscardedFiles();
      if (!node.isLoaded) {
        node.keptData &= replica.last() == node.last;
        node.wasHolder |= node.mayHaveBeenHolder && hasWrite;
        node.mayHaveBeenHolder = false;
      }
      node.keptData |= row.inSync().contains(cache.node.view().self());
      node.hasWrite = hasWrite;
      node.isComplete = replica.isComplete();
      node.hadUsableWrite |= hasWrite && node.isComplete;
      node.last = replica.last();
    }
    node.isLoaded = cache != null && cache.isServing();
    Presence present = isDamaged ? Presence.DAMAGED : Presence.RUNNING;
    Presence started = node.isLoaded ? present : Presence.LOADING;
    Presence next = cache == null ? Presence.DOWN : node.isPaused ? Presence.PAUSED : started;
    if (next != node.presence) {
      if (node.presence == Presence.DOWN || node.presence == Presence.PAUSED) {
        node.earlier = node.presence;
        node.earlierSinceMs = node.sinceMs;
      } else if (cluster.nowMs() - node.sinceMs > NOTICE_MS) {
        node.earlier = node.presence;
      }
      node.presence = next;
      node.sinceMs = cluster.nowMs();
      changedMs = cluster.nowMs();
    }
    if (node.isBack()) {
      node.backMs = cluster.nowMs();
    }
  }

  private Situation situation(long noticeMs) {
    long nowMs = cluster.nowMs();
    List<Guarantees.Node> all = nodes.values().stream().map(n -> describe(n, noticeMs)).toList();
    return new Situation(
        all, cluster.shape.persists(), halfBackSinceMs < 0 ? -1 : nowMs - halfBackSinceMs);
  }

  private Guarantees.Node describe(Node node, long noticeMs) {
    Member member =
        row.inSync().stream().filter(each -> each.node().equals(node.name)).findAny().orElse(null);
    boolean isUnnoticed =
        cluster.nowMs() - node.sinceMs < noticeMs
            && node.presence != Presence.DOWN
            && node.presence != Presence.PAUSED;
    // A replica that was still running after the primary failed may have been fenced. That permits
    // a decision, but does
    // not require one, because a new controller must fence it again.
    boolean mayBeFenced = noticeMs > 0 && node.backMs > openMs;
    return new Guarantees.Node(
        node.name,
        isUnnoticed ? node.earlier : node.presence,
        cluster.nowMs() - (isUnnoticed ? node.earlierSinceMs : node.sinceMs),
        member != null,
        member != null && isLatestIncarnation(member) && !mayBeFenced,
        node.isComplete && node.keptData && !hasOnlyOldSnapshot(node));
  }

  /** A snapshot from before the last failover does not count as the data of its node. */
  private boolean hasOnlyOldSnapshot(Node node) {
    SimulatedCache cache = cluster.running.get(node.name);
    return !cluster.shape.logs()
        && Version.epoch(node.last) < row.epoch()
        && (cache == null || !row.inSync().contains(cache.node.view().self()));
  }

  /** A restarted node counts as a new incarnation even before the table has recorded that. */
  private boolean isLatestIncarnation(Member member) {
    SimulatedCache cache = cluster.running.get(member.node());
    boolean isJoining =
        cache != null
            && !requireNonNull(nodes.get(member.node())).isPaused
            && !cache.node.view().self().equals(member);
    return cluster.table.now.running(member) != null && !isJoining;
  }

  /** Returns whether the shard's primary serves requests. */
  private boolean isOpen() {
    Node node = requireNonNull(nodes.get(row.primary().node()));
    Primary primary =
        node.presence == Presence.RUNNING ? cluster.cache(node.name).node.primaries().of(0) : null;
    return primary != null && primary.serves() && primary.epoch() == row.epoch();
  }

  /** Returns whether the shard has been open for longer than a failure takes to be noticed. */
  boolean isStable() {
    return isOpen() && openMs - Math.max(closedMs, changedMs) > Guarantees.FAILOVER_MS / 2;
  }

  boolean areAllLoaded() {
    return nodes.values().stream().allMatch(node -> node.isLoaded);
  }

  /** Returns whether the shard will stay closed until an operator decides. */
  boolean needsOperator() {
    return !isOpen() && Guarantees.reopensWithinMs(situation(0)).isEmpty();
  }

  /** Fails if the shard has been unavailable for longer than the guarantees allow. */
  void checkAvailability() {
    observe();
    long unavailableMs = cluster.nowMs() - Math.max(changedMs, openMs);
    // A new row changes the situation before its primary can have learned of it.
    if (unavailableMs > Guarantees.FAILOVER_MS && cluster.nowMs() - decidedMs > NOTICE_MS) {
      Situation now = situation(0);
      OptionalLong limitMs = Guarantees.reopensWithinMs(now);
      if (limitMs.isPresent() && unavailableMs > limitMs.getAsLong()) {
        throw new AssertionError("unavailable: for " + unavailableMs + " ms in " + now);
      }
    }
  }

  boolean hasWrite(String name) {
    return requireNonNull(nodes.get(name)).hasWrite;
  }

  /**
   * Fails unless the guarantees allow the loss of the write. All nodes must have returned.
   *
   * @param isUndetectable whether the files that lack the write show no sign of that
   */
  void checkLoss(boolean isUndetectable) {
    if (givenUp == null) {
      throw new AssertionError("lost: although every primary had the write");
    }
    for (Guarantees.Node node : givenUp.nodes()) {
      if (requireNonNull(nodes.get(node.name())).wasHolder
          && !Guarantees.mayReopenWithout(node, givenUp)) {
        throw new AssertionError("lost: although " + node.name() + " had the write in " + givenUp);
      }
    }
    if (!isUndetectable) {
      checkWarning();
    }
  }

  void checkWarning() {
    if (cluster.warnings().stream().noneMatch(line -> line.matches(".*(may be|data is) lost.*"))) {
      throw new AssertionError("lost: without a warning in " + givenUp);
    }
  }
}
