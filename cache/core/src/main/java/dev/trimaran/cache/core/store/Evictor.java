package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the store within its memory limit by evicting entries.
 *
 * <p>Entries are stored as records in slabs (large byte arrays), and memory is freed only when a
 * whole slab is empty. Evicting a single entry therefore usually frees no memory. If eviction
 * started only at the limit, one request would have to wait until a whole slab had been emptied.
 * Instead, eviction starts early, when the remaining memory falls below the size of two slabs. From
 * then on, each call to {@link #makeRoom} evicts about as many bytes as were written since the
 * previous call. If the store still exceeds the limit, the call keeps evicting until the store is
 * within the limit.
 */
final class Evictor {

  /**
   * The fixed overhead of examining one record, expressed as an equivalent number of bytes. Each
   * record counts this much toward the work limit, in addition to the bytes freed.
   */
  private static final int RECORD_COST_BYTES = 16;

  private static final int MAX_BYTES_PER_CALL = 64 << 10;

  /** After the limit was lowered, a write waits for the eviction of at most this excess. */
  private static final int MAX_FOREGROUND_EXCESS_BYTES = 2 << 20;

  private static final int RECLAIM_BYTES = 64 << 10;

  /**
   * The maximum number of records that may be spared in a row. The S3-FIFO policy spares a recently
   * accessed record by moving it to the end of the main queue instead of evicting it. Once this
   * limit is reached, the next record is evicted even if it was accessed.
   */
  private static final int MAX_SPARED = 256;

  private final StoreState state;
  private final @Nullable Database[] databases;
  private final Sampler sampler;
  private final PromotionScan promotions;
  private int spared;

  /**
   * Whether {@link #shrink} may be able to free memory. Set to false when {@code shrink} finds
   * nothing to free.
   */
  private boolean mayShrink;

  /** The number of bytes freed by the last eviction step. */
  private long released;

  /** Memory that does not count toward the limit; see {@link ShardStore#exempt}. */
  private long exemptBytes;

  /**
   * The usage when the limit was last set, lowered by each call to {@link #shrink}. Writes may keep
   * the store at this size while the excess over a lowered limit is evicted in the background.
   */
  private long shrunkToBytes;

  Evictor(StoreState state, @Nullable Database[] databases, PromotionScan promotions) {
    this.promotions = promotions;
    this.state = state;
    this.databases = databases;
    sampler = new Sampler(state, databases);
  }

  void exempt(long bytes) {
    exemptBytes = bytes;
  }

  /** Returns the memory usage that counts toward the limit. */
  private long chargedBytes() {
    return state.usedBytes() - exemptBytes;
  }

  /** Returns the memory usage at which eviction starts. */
  long evictionThreshold() {
    return state.capacity() - headroom(state.capacity());
  }

  /** Frees memory without evicting entries, until the usage is at most {@code targetBytes}. */
  void compact(long targetBytes) {
    while (state.usedBytes() > targetBytes && (state.slabs.releaseSpare() || reclaim())) {}
  }

  boolean isWithinLimit() {
    return chargedBytes() <= state.capacity();
  }

  /** Discards the pool of eviction candidates. */
  void clearCandidates() {
    sampler.clearCandidates();
  }

  /** Called after the memory limit or the policy has changed. */
  void reconfigured() {
    mayShrink = chargedBytes() > state.capacity();
    shrunkToBytes = chargedBytes();
  }

  boolean needsShrinking() {
    return mayShrink && !state.frozen && chargedBytes() > state.capacity();
  }

  /** Performs up to {@code steps} eviction steps to get below the memory limit. */
  void shrink(int steps) {
    for (int i = 0; i < steps && needsShrinking(); i++) {
      mayShrink = freeSome() && chargedBytes() > state.capacity();
    }
    shrunkToBytes = Math.min(shrunkToBytes, chargedBytes());
  }

  private boolean freeSome() {
    return state.slabs.releaseSpare() || reclaim() || evict();
  }

  boolean makeRoom(long extraBytes) {
    if (extraBytes > state.heapBudget) {
      return false; // The request would not fit even in an empty store.
    }
    // The next write may exceed the limit, so enable eviction in the background. Background
    // eviction is not enabled in a cluster, where the primaries decide what to evict.
    mayShrink |= !state.isClustered && state.policy.ranking() != Policy.Ranking.NONE;
    long max = Math.min(limit(), state.heapBudget - extraBytes);
    if (chargedBytes() <= max - 3L * Slab.MAX_LENGTH) {
      state.written = 0;
      return true;
    }
    long interim = Math.min(shrunkToBytes, state.heapBudget - extraBytes);
    if (Math.min(interim, chargedBytes()) - max > MAX_FOREGROUND_EXCESS_BYTES && evict()) {
      return makeRoomWithin(interim);
    }
    return makeRoomWithin(max);
  }

  /**
   * Frees as much memory as possible without evicting entries, stopping once the store is within
   * its limit. Returns the number of bytes by which the store still exceeds the limit.
   */
  long excessBytes() {
    long max = Math.min(limit(), state.heapBudget);
    while (chargedBytes() > max && (state.slabs.releaseSpare() || reclaim())) {}
    return Math.max(0, chargedBytes() - max);
  }

  /**
   * Evicts about {@code bytes} bytes of entries, even if the store is within its memory limit.
   * Returns false if there was nothing to evict.
   */
  boolean evictBytes(long bytes) {
    long remaining = bytes;
    while (remaining > 0 && evict()) {
      remaining -= released;
    }
    return remaining < bytes;
  }

  long limit() {
    return state.maxBytes == 0 ? Long.MAX_VALUE : state.maxBytes;
  }

  /**
   * Returns the safety margin in bytes: eviction starts when memory usage is this far below the
   * limit.
   */
  private long headroom(long limit) {
    return 2L * Slab.footprint(state.slabs.nextLength(limit, 0));
  }

  private boolean makeRoomWithin(long max) {
    long softLimit = max - headroom(max);
    if (chargedBytes() <= softLimit) {
      state.written = 0;
      return true;
    }
    state.slabs.releaseSpare();
    long goal = Math.min(state.written + state.written / 4, MAX_BYTES_PER_CALL);
    state.written = 0;
    while (goal > 0 && chargedBytes() > softLimit && evict()) {
      goal -= released + RECORD_COST_BYTES;
    }
    while (chargedBytes() > max) {
      if (!freeSome()) {
        return chargedBytes() <= max;
      }
    }
    return true;
  }

  private boolean reclaim() {
    boolean didWork = false;
    for (Database database : databases) {
      didWork |= database != null && database.entries().reclaim(RECLAIM_BYTES);
    }
    return didWork;
  }

  /**
   * Performs one eviction step. The step either evicts an entry, or spares a recently accessed
   * entry by moving it to the end of the main queue. Returns false if there is no entry to process.
   */
  private boolean evict() {
    released = 0;
    if (state.oversized != null && evictOversized(state.oversized)) {
      return true;
    }
    return switch (state.policy.ranking()) {
      case NONE -> false;
      case QUEUES -> evictFromQueues() || promotions.step();
      case RECENCY, FREQUENCY, RANDOM, TTL -> {
        released = sampler.evictOne();
        yield released > 0 || promotions.step();
      }
    };
  }

  /**
   * Evicts the entry with this key if it is too large to fit even in an empty store. The entry has
   * just been written, so the eviction policy would otherwise evict all other entries first, to no
   * avail.
   */
  private boolean evictOversized(DatabaseKey key) {
    state.oversized = null;
    Database database = databases[key.database()];
    if (database == null || state.policy.ranking() == Policy.Ranking.NONE) {
      return false;
    }
    long handle = database.find(key.bytes(), 0, key.bytes().length, Access.PEEK);
    if (handle == Keyspace.ABSENT
        || !state.owns(database.entries().records, handle)
        || (state.policy.volatileOnly() && database.expiryTime(handle) == Keyspace.NO_EXPIRY)
        || database.bytes(handle) <= state.capacity() - headroom(state.capacity())) {
      return false;
    }
    evictEntry(database, handle);
    return true;
  }

  // S3-FIFO.

  private boolean evictFromQueues() {
    state.fitGhosts(count());
    Database chosen = pickDatabase();
    if (chosen != null && evictFromQueues(chosen)) {
      return true;
    }
    for (Database database : databases) {
      if (database != null && database != chosen && evictFromQueues(database)) {
        return true;
      }
    }
    return false;
  }

  private boolean evictFromQueues(Database database) {
    if (database.entries().ownedCount() == 0) {
      return false;
    }
    Entries entries = database.entries();
    long small = entries.small.bytes();
    boolean fromSmall = small > (small + entries.main.bytes()) / 10;
    if (fromSmall || entries.main.bytes() == 0) {
      long handle = entries.smallScan.next();
      if (handle != Keyspace.ABSENT) {
        evictFromSmall(database, handle);
        entries.smallScan.consumed();
        return true;
      }
    }
    long handle = entries.mainScan.next();
    if (handle == Keyspace.ABSENT) {
      return false;
    }
    evictFromMain(database, handle);
    entries.mainScan.consumed();
    return true;
  }

  private void evictFromSmall(Database database, long handle) {
    Entries entries = database.entries();
    long shape = entries.records.shape(handle);
    if (moveIfReplica(entries, handle)) {
      return;
    }
    if (AccessStats.counter(Records.accessStats(shape)) > 1 && trySpare()) {
      promote(entries, handle, shape, 0);
      return;
    }
    state.addGhost(entries.records.hash(handle, state.hasher));
    evictEntry(database, handle);
  }

  private void evictFromMain(Database database, long handle) {
    if (moveIfReplica(database.entries(), handle)) {
      return;
    }
    long shape = database.entries().records.shape(handle);
    int counter = AccessStats.counter(Records.accessStats(shape));
    if (counter > 0 && trySpare()) {
      promote(
          database.entries(), handle, shape, Math.min(counter, AccessStats.MAX_QUEUE_COUNTER) - 1);
    } else {
      evictEntry(database, handle);
    }
  }

  /**
   * Moves an entry out of the eviction queues if this node is no longer the entry's primary.
   * Returns whether the entry was moved.
   */
  private boolean moveIfReplica(Entries entries, long handle) {
    if (state.owns(entries.records, handle)) {
      return false;
    }
    entries.move(handle, Records.size(entries.records.shape(handle)), entries.replicas);
    return true;
  }

  private boolean trySpare() {
    return ++spared <= MAX_SPARED;
  }

  private void promote(Entries entries, long handle, long shape, int counter) {
    int clock = AccessStats.clockOf(Records.accessStats(shape));
    entries.records.shape(handle, Records.withAccessStats(shape, AccessStats.of(counter, clock)));
    entries.move(handle, Records.size(shape), entries.main);
  }

  private void evictEntry(Database database, long handle) {
    spared = 0;
    released += database.bytes(handle);
    database.evict(handle);
  }

  // Choice of database.

  private long count() {
    long sum = 0;
    for (Database database : databases) {
      sum += database == null ? 0 : database.entries().ownedCount();
    }
    return sum;
  }

  private @Nullable Database pickDatabase() {
    long sum = 0;
    for (Database database : databases) {
      sum += database == null ? 0 : database.entries().bytes();
    }
    if (sum == 0) {
      return null;
    }
    long at = Math.floorMod(state.randomness.nextLong(), sum);
    for (Database database : databases) {
      at -= database == null ? 0 : database.entries().bytes();
      if (database != null && at < 0) {
        return database;
      }
    }
    return null;
  }
}
