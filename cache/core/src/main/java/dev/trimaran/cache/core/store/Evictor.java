package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.eviction.Policy;
import dev.trimaran.cache.core.eviction.Use;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.DatabaseKey;
import dev.trimaran.cache.core.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the store within its memory limit. Memory is freed only in whole slabs, so a single
 * eviction usually frees none. The evictor therefore starts two slabs below the limit, and each
 * call evicts about as many bytes as were written since the previous call. That way, no call has to
 * empty a whole slab. If the store still exceeds the limit, the evictor immediately evicts more.
 */
final class Evictor {

  /** The fixed cost of examining a record, expressed in bytes and added to the bytes freed. */
  private static final int STEP = 16;

  private static final int MAX_BYTES_PER_CALL = 64 << 10;
  private static final int WALK = 64 << 10;

  /**
   * The maximum number of consecutive records that are kept because they were accessed. The next
   * record is evicted regardless.
   */
  private static final int MAX_SPARED = 256;

  private final StoreState state;
  private final @Nullable Database[] databases;
  private final Sampler sampler;
  private final Adoption adoption;
  private int spared;

  /**
   * Whether {@link #shrink} may be able to free memory. Becomes false when it finds nothing to do.
   */
  private boolean mayShrink;

  /** The number of bytes freed by the last step. */
  private long released;

  Evictor(StoreState state, @Nullable Database[] databases, Adoption adoption) {
    this.adoption = adoption;
    this.state = state;
    this.databases = databases;
    sampler = new Sampler(state, databases);
  }

  /** Discards the pool of eviction candidates. */
  void clearCandidates() {
    sampler.clearCandidates();
  }

  /** Called after the memory limit or the policy has changed. */
  void reconfigured() {
    mayShrink = state.usedBytes() > state.capacity();
  }

  boolean needsShrinking() {
    return mayShrink && !state.frozen && state.usedBytes() > state.capacity();
  }

  /** Performs up to {@code steps} eviction steps to get below the memory limit. */
  void shrink(int steps) {
    for (int i = 0; i < steps && needsShrinking(); i++) {
      mayShrink = freeSome() && state.usedBytes() > state.capacity();
    }
  }

  private boolean freeSome() {
    return state.slabs.releaseSpare() || reclaim() || evict();
  }

  boolean makeRoom(long more) {
    if (more > state.memory) {
      return false; // No eviction would be enough.
    }
    // The next write may exceed the limit. In a cluster, the primaries decide what to evict.
    mayShrink |= !state.isShared && state.policy.ranking() != Policy.Ranking.NONE;
    long max = Math.min(limit(), state.memory - more);
    if (state.usedBytes() <= max - 3L * Slab.MAX_LENGTH) {
      state.written = 0;
      return true;
    }
    return makeRoomWithin(max);
  }

  /**
   * Cleans as much as is useful, and returns the number of bytes by which the store still exceeds
   * its limit.
   */
  long excess() {
    long max = Math.min(limit(), state.memory);
    while (state.usedBytes() > max && (state.slabs.releaseSpare() || reclaim())) {}
    return Math.max(0, state.usedBytes() - max);
  }

  /**
   * Evicts about {@code bytes} bytes regardless of the limit. Returns false if there was nothing to
   * evict.
   */
  boolean evictBytes(long bytes) {
    long left = bytes;
    while (left > 0 && evict()) {
      left -= released;
    }
    return left < bytes;
  }

  long limit() {
    return state.maxBytes == 0 ? Long.MAX_VALUE : state.maxBytes;
  }

  /** Returns how many bytes below the limit eviction starts. */
  private long reserve(long limit) {
    return 2L * Slab.footprint(state.slabs.nextLength(limit, 0));
  }

  private boolean makeRoomWithin(long max) {
    long soft = max - reserve(max);
    if (state.usedBytes() <= soft) {
      state.written = 0;
      return true;
    }
    state.slabs.releaseSpare();
    long goal = Math.min(state.written + state.written / 4, MAX_BYTES_PER_CALL);
    state.written = 0;
    while (goal > 0 && state.usedBytes() > soft && evict()) {
      goal -= released + STEP;
    }
    while (state.usedBytes() > max) {
      if (!freeSome()) {
        return state.usedBytes() <= max;
      }
    }
    return true;
  }

  private boolean reclaim() {
    boolean any = false;
    for (Database database : databases) {
      any |= database != null && database.entries().reclaim(WALK);
    }
    return any;
  }

  /**
   * Performs one step, which evicts an entry or requeues an accessed one. Returns false if there is
   * no entry to process.
   */
  private boolean evict() {
    released = 0;
    if (state.oversized != null && evictOversized(state.oversized)) {
      return true;
    }
    return switch (state.policy.ranking()) {
      case NONE -> false;
      case QUEUES -> takeFromQueues() || adoption.step();
      case RECENCY, FREQUENCY, RANDOM, TTL -> {
        released = sampler.take();
        yield released > 0 || adoption.step();
      }
    };
  }

  /**
   * Evicts an entry that would not fit even in an empty store. The policy would select this newest
   * entry last, after needlessly evicting all other entries.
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
        || database.bytes(handle) <= state.capacity() - reserve(state.capacity())) {
      return false;
    }
    take(database, handle);
    return true;
  }

  // S3-FIFO.

  private boolean takeFromQueues() {
    state.fitGhosts(count());
    Database drawn = drawByBytes();
    if (drawn != null && takeFromQueues(drawn)) {
      return true;
    }
    for (Database database : databases) {
      if (database != null && database != drawn && takeFromQueues(database)) {
        return true;
      }
    }
    return false;
  }

  private boolean takeFromQueues(Database database) {
    if (database.entries().ownedCount() == 0) {
      return false;
    }
    Entries entries = database.entries();
    long small = entries.small.bytes();
    boolean fromSmall = small > (small + entries.main.bytes()) / 10;
    if (fromSmall || entries.main.bytes() == 0) {
      long handle = entries.smallScan.next();
      if (handle != Keyspace.ABSENT) {
        takeFromSmall(database, handle);
        entries.smallScan.taken();
        return true;
      }
    }
    long handle = entries.mainScan.next();
    if (handle == Keyspace.ABSENT) {
      return false;
    }
    takeFromMain(database, handle);
    entries.mainScan.taken();
    return true;
  }

  private void takeFromSmall(Database database, long handle) {
    Entries entries = database.entries();
    long shape = entries.records.shape(handle);
    if (moveIfReplica(entries, handle)) {
      return;
    }
    if (Use.counter(Records.use(shape)) > 1 && spare()) {
      promote(entries, handle, shape, 0);
      return;
    }
    state.addGhost(entries.records.hash(handle, state.hasher));
    take(database, handle);
  }

  private void takeFromMain(Database database, long handle) {
    if (moveIfReplica(database.entries(), handle)) {
      return;
    }
    long shape = database.entries().records.shape(handle);
    int counter = Use.counter(Records.use(shape));
    if (counter > 0 && spare()) {
      promote(database.entries(), handle, shape, Math.min(counter, Use.MAX_QUEUE_COUNTER) - 1);
    } else {
      take(database, handle);
    }
  }

  /**
   * Moves an entry out of the eviction queues if this node is no longer its primary. Returns
   * whether it did.
   */
  private boolean moveIfReplica(Entries entries, long handle) {
    if (state.owns(entries.records, handle)) {
      return false;
    }
    entries.move(handle, Records.size(entries.records.shape(handle)), entries.replicas);
    return true;
  }

  private boolean spare() {
    return ++spared <= MAX_SPARED;
  }

  private void promote(Entries entries, long handle, long shape, int counter) {
    int clock = Use.clockOf(Records.use(shape));
    entries.records.shape(handle, Records.withUse(shape, Use.of(counter, clock)));
    entries.move(handle, Records.size(shape), entries.main);
  }

  private void take(Database database, long handle) {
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

  private @Nullable Database drawByBytes() {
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
