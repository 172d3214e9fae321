package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Message.Purpose;
import dev.trimaran.cache.cluster.model.Message.ReplicaDecision;
import dev.trimaran.cache.cluster.model.Message.ReplicaRequest;
import dev.trimaran.cache.cluster.model.Message.Verdict;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides which new replicas this node has memory for, and gives replicas back when memory runs
 * short. The receiver decides because several primaries compete for the same memory.
 *
 * <pre>{@code
 *          fits                 memory is short              dropped by the primary
 * NONE ----------> OPTIONAL ---------------------> RELEASING ----------------------> DECLINED
 *  | |                | planned and in sync            ^                                 ^
 *  | |                +--> NONE                        | stale, and memory is short      |
 *  | +--> REQUIRED (rules 2 to 4)            NONE, DECLINED                              |
 *  +---------------------------------- does not fit -------------------------------------+
 * }</pre>
 *
 * <ol>
 *   <li>A replica is accepted if the memory usage, including all replicas that are still arriving,
 *       stays below 90% of the limit. Otherwise it would displace keys.
 *   <li>A planned replica, or the replica of an unsharded cluster, is also accepted if this node
 *       has as much memory per shard as the primary. A cache normally runs at its limit, and a
 *       restarted node could otherwise never regain its share. This does not apply to a planned
 *       replica that a higher replication factor has added to the share of a sharded cluster.
 *   <li>A planned replica is also accepted if it adds almost nothing to what this node holds.
 *       Otherwise a full node could not rejoin an in-sync replica set after a short pause.
 *   <li>The last in-sync replica of a stopping node is always accepted. Evicting some keys costs
 *       less than losing a whole shard.
 *   <li>Above 95% of the limit, optional and stale replicas are released until the usage is back at
 *       90%. Until they are gone they do not count toward the limit, so they never cause an
 *       eviction or an OOM error.
 *   <li>Only the primary drops a replica, after removing it from the in-sync replica set. This node
 *       cannot know whether it holds the only replica of some write.
 *   <li>A released replica is declined for a time that doubles with each release. Together with the
 *       gap between 90% and 95%, this prevents a cycle of resyncs and drops.
 * </ol>
 */
final class ReplicaBudget {

  private static final double ACCEPT_BELOW = 0.90;
  private static final double RELEASE_ABOVE = 0.95;

  /** Rule 2 tolerates this ratio, because equal heaps yield slightly different limits. */
  private static final double SAME_LIMIT = 0.98;

  /** Under rule 3, the missing part of a replica is at most 1/8 of it. */
  private static final int SMALL_PART_DIVISOR = 8;

  /** A decision lapses after this many failure timeouts without a new request. */
  private static final int LAPSE_TIMEOUTS = 5;

  private static final int FIRST_BACKOFF_TIMEOUTS = 30;
  private static final int MAX_BACKOFF_DOUBLINGS = 6;

  private enum Status {
    /** No replica, a regular in-sync replica, or a stale replica to which nobody replicates. */
    NONE,
    /** Accepted under rule 1, and released if memory runs short. */
    OPTIONAL,
    /** Accepted whether or not it fits, and never released. */
    REQUIRED,
    DECLINED,
    /** The primary is asked repeatedly to drop the replica. */
    RELEASING
  }

  /** The decision about one shard. */
  private static final class Entry {
    private final int shard;
    private Status status = Status.NONE;
    private long keys;
    private long bytes;
    private long requestedMs;
    private int releases;
    private long declinedUntilMs;

    /** Whether a higher replication factor planned this replica, and it has not been in sync. */
    private boolean isAdded;

    Entry(int shard) {
      this.shard = shard;
    }
  }

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final ShardStore store;
  private final ReplicaSizes sizes;
  private final Notices notices;
  private List<Entry> entries = List.of();
  private long releaseSentMs;
  private boolean hasDroppable;

  /** The replication factor in the previous table. The first table never counts as a raise. */
  private int factor = Integer.MAX_VALUE;

  ReplicaBudget(Peers peers, ReplicaStore replicaStore, ReplicaSizes sizes, Notices notices) {
    this.peers = peers;
    this.replicaStore = replicaStore;
    this.sizes = sizes;
    this.notices = notices;
    store = replicaStore.store;
  }

  boolean hasNoRoomFor(int shard) {
    Status status = entries.get(shard).status;
    return status == Status.DECLINED || status == Status.RELEASING;
  }

  void tableChanged() {
    if (entries.size() != store.slots().shards()) {
      entries = IntStream.range(0, store.slots().shards()).mapToObj(Entry::new).toList();
    }
    boolean isRaised = peers.table().shape().copies() > factor;
    factor = peers.table().shape().copies();
    for (Entry entry : entries) {
      entry.isAdded = (isRaised || entry.isAdded) && isPlanned(entry) && !isInSync(entry);
    }
  }

  /** Answers the requests of a primary. A repeated request renews its reservation. */
  void requested(Peer from, Message.ReplicaRequests message) {
    store.compact(acceptBelow());
    long arriving = entries.stream().mapToLong(this::reservedBytes).sum();
    long planned = entries.stream().filter(this::isPlanned).count();
    boolean hasEqualShare =
        (double) store.capacityBytes() / Math.max(1, planned)
            >= SAME_LIMIT * message.bytesPerShard();
    List<ReplicaDecision> decisions = new ArrayList<>();
    for (ReplicaRequest request : message.requests()) {
      Entry entry = entries.get(request.shard());
      arriving -= reservedBytes(entry);
      entry.keys = request.keys();
      entry.bytes = request.bytes();
      entry.requestedMs = peers.now();
      entry.status = decide(entry, request.purpose(), arriving, hasEqualShare);
      arriving += reservedBytes(entry);
      decisions.add(new ReplicaDecision(entry.shard, verdict(entry.status)));
    }
    from.send(new Message.ReplicaDecisions(decisions));
  }

  private Status decide(Entry entry, Purpose purpose, long arrivingBytes, boolean hasEqualShare) {
    if (purpose == Purpose.RESCUE
        || entry.status == Status.REQUIRED
        || peers.rules().has(ClusterBug.REPLICA_WITHOUT_ROOM)) {
      return Status.REQUIRED;
    }
    if (entry.status == Status.RELEASING || (entry.status == Status.OPTIONAL && holds(entry))) {
      return entry.status;
    }
    // The primary's table may be newer than this node's, in which case the share is not known yet.
    boolean isPlanned = purpose == Purpose.PLANNED && isPlanned(entry);
    if (hasEqualShare && ((isPlanned && !entry.isAdded) || entries.size() == 1)) {
      return Status.REQUIRED;
    }
    long missing = missingBytes(entry);
    if (isPlanned
        && missing <= entry.bytes / SMALL_PART_DIVISOR
        && (entry.keys == 0 || store.usedBytes() <= store.capacityBytes())) {
      return Status.REQUIRED;
    }
    boolean fits = store.usedBytes() + arrivingBytes + missing <= acceptBelow();
    return fits && peers.now() >= entry.declinedUntilMs ? Status.OPTIONAL : Status.DECLINED;
  }

  private static Verdict verdict(Status status) {
    return switch (status) {
      case OPTIONAL, REQUIRED -> Verdict.ACCEPT;
      case NONE, DECLINED -> Verdict.DECLINE;
      case RELEASING -> Verdict.RELEASE;
    };
  }

  private long acceptBelow() {
    return (long) (ACCEPT_BELOW * store.evictionThreshold());
  }

  /** Returns the bytes of an accepted replica that have not arrived yet. */
  private long reservedBytes(Entry entry) {
    return verdict(entry.status) == Verdict.ACCEPT && !isInSync(entry) ? missingBytes(entry) : 0;
  }

  private long missingBytes(Entry entry) {
    long missingKeys = Math.max(0, entry.keys - store.count(entry.shard));
    return missingKeys == 0 ? 0 : (long) ((double) entry.bytes * missingKeys / entry.keys);
  }

  /** A higher limit ends the backoff of rule 7. */
  void limitRaised() {
    for (Entry entry : entries) {
      entry.releases = 0;
      entry.declinedUntilMs = 0;
    }
  }

  /** Follows the table, and applies rule 5. */
  void tick() {
    List<Entry> droppable = new ArrayList<>();
    boolean anyDropped = false;
    for (Entry entry : entries) {
      anyDropped |= entry.status == Status.RELEASING && !holds(entry);
      entry.status = current(entry);
      if (isDroppable(entry)) {
        droppable.add(entry);
      }
    }
    hasDroppable = !droppable.isEmpty();
    boolean isShort = hasDroppable && isShortOfMemory();
    if (anyDropped || isShort) {
      store.compact(acceptBelow());
    }
    if (peers.rules().has(ClusterBug.REPLACEMENT_NEVER_RELEASED)) {
      return;
    }
    store.exempt(droppable.stream().mapToLong(this::heldBytes).sum());
    boolean anyNew = isShort && isShortOfMemory() && release(droppable);
    if (anyNew || peers.now() - releaseSentMs >= peers.rules().heartbeatMs()) {
      releaseSentMs = peers.now();
      sendReleases(droppable);
    }
  }

  /** Returns whether the last tick found a replica to which rule 5 applies. */
  boolean hasDroppable() {
    return hasDroppable;
  }

  private boolean isShortOfMemory() {
    return store.usedBytes() > RELEASE_ABOVE * store.evictionThreshold();
  }

  private Status current(Entry entry) {
    if (entry.status == Status.NONE || (isInSync(entry) && isPlanned(entry))) {
      return Status.NONE;
    }
    boolean hasLapsed =
        peers.now() - entry.requestedMs > LAPSE_TIMEOUTS * peers.rules().timeoutMs();
    return switch (entry.status) {
      case NONE -> Status.NONE;
      case OPTIONAL, REQUIRED -> hasLapsed && !isInSync(entry) ? Status.NONE : entry.status;
      case DECLINED -> hasLapsed ? Status.NONE : Status.DECLINED;
      case RELEASING -> {
        if (row(entry).primary().equals(peers.self())) {
          yield Status.OPTIONAL;
        }
        yield holds(entry) ? Status.RELEASING : Status.DECLINED;
      }
    };
  }

  private boolean isDroppable(Entry entry) {
    if (!holds(entry)) {
      return false;
    }
    boolean isDispensable =
        switch (entry.status) {
          case OPTIONAL, RELEASING -> true;
          case DECLINED -> !isInSync(entry);
          case NONE -> !isInSync(entry) && !isPlanned(entry);
          case REQUIRED -> false;
        };
    Peer primary = isDispensable ? peers.primaryOf(entry.shard) : null;
    return primary != null && !primary.isSelf();
  }

  /** Selects replicas to release, in-sync replicas last. Returns whether it selected any. */
  private boolean release(List<Entry> droppable) {
    long surplus = store.usedBytes() - acceptBelow();
    List<Integer> released = new ArrayList<>();
    boolean any = false;
    droppable.sort(
        Comparator.comparing((Entry entry) -> entry.status != Status.RELEASING)
            .thenComparing(entry -> entry.status == Status.OPTIONAL)
            .thenComparing(this::isInSync));
    for (int i = 0; i < droppable.size() && surplus > 0; i++) {
      Entry entry = droppable.get(i);
      surplus -= heldBytes(entry);
      if (entry.status == Status.OPTIONAL) {
        long backoff = FIRST_BACKOFF_TIMEOUTS * peers.rules().timeoutMs();
        entry.declinedUntilMs = peers.now() + (backoff << entry.releases);
        entry.releases = Math.min(entry.releases + 1, MAX_BACKOFF_DOUBLINGS);
        if (isInSync(entry)) { // Dropping any other replica does not reduce redundancy.
          released.add(entry.shard);
        }
      }
      any |= entry.status != Status.RELEASING;
      entry.status = Status.RELEASING;
    }
    if (!released.isEmpty()) {
      notices.warn(
          "this node is close to its memory limit and gives up its replacement replicas of"
              + " shards "
              + Notices.ranges(released)
              + " instead of evicting keys or rejecting writes");
    }
    return any;
  }

  private void sendReleases(List<Entry> droppable) {
    Map<Peer, List<ReplicaDecision>> byPrimary = new LinkedHashMap<>();
    for (Entry entry : droppable) {
      Peer primary = peers.primaryOf(entry.shard);
      if (entry.status == Status.RELEASING && primary != null) {
        byPrimary
            .computeIfAbsent(primary, _ -> new ArrayList<>())
            .add(new ReplicaDecision(entry.shard, Verdict.RELEASE));
      }
    }
    byPrimary.forEach((primary, all) -> primary.send(new Message.ReplicaDecisions(all)));
  }

  private long heldBytes(Entry entry) {
    return sizes.bytes(entry.shard, peers.now());
  }

  private boolean holds(Entry entry) {
    return replicaStore.of(entry.shard).last() != 0;
  }

  private Row row(Entry entry) {
    return peers.table().row(entry.shard);
  }

  private boolean isInSync(Entry entry) {
    return peers.isInSync(entry.shard);
  }

  private boolean isPlanned(Entry entry) {
    return peers.table().planned(entry.shard).contains(peers.self().node());
  }
}
