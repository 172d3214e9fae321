package dev.trimaran.cache.core.store;

import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's view of the store. In a cluster, the keys are divided into shards, called
 * <i>shards</i>. This server is the primary of some shards, which it is said to <i>own</i>, and
 * holds replicas of others. Each shard is further divided into <i>ranges</i> of key hashes, so that
 * two servers can compare their data one range at a time.
 *
 * <p>Except for {@link #evictBytes}, the methods of this class do not expire entries, update access
 * statistics or notify the store's listener.
 */
public final class ShardStore {

  /** The argument for {@link #scope} that selects all shards that this server owns. */
  public static final int OWNED = -1;

  /**
   * The number of low hash bits that are omitted from a {@code SCAN} cursor. A cursor consists of
   * the shard number followed by the high bits of a key hash. Omitting the low bits keeps cursors
   * below 2^53. JavaScript clients store a cursor in a double, which cannot represent larger
   * integers exactly.
   */
  static final int DROPPED_BITS = 4;

  private static final int HASH_BITS = 48 - DROPPED_BITS;

  /** Marks the cursors of a private seed. It is the last bit that a double can hold. */
  static final long PRIVATE_SEED_CURSOR = 1L << 52;

  /** Marks the cursors of an unsharded cluster. No index is deep enough to use this bit. */
  static final long UNSHARDED_CURSOR = 1;

  private static final long MIN_RESERVE_BYTES = 4 << 20;

  /** Receives entries. It must not modify the store. */
  public interface EntryVisitor {
    void visit(Keyspace keys, long handle);
  }

  private final Store store;
  private final StoreState state;
  private final @Nullable Database[] databases;
  private final Evictor evictor;
  private final PromotionScan promotions;

  ShardStore(
      Store store, @Nullable Database[] databases, Evictor evictor, PromotionScan promotions) {
    this.store = store;
    state = store.state();
    this.databases = databases;
    this.evictor = evictor;
    this.promotions = promotions;
  }

  /**
   * Returns the number of the shard that is encoded in a {@code SCAN} cursor of a sharded cluster.
   * The caller must check that the number is valid.
   */
  public static int shardOfCursor(long cursor) {
    return (int) ((cursor & ~PRIVATE_SEED_CURSOR) >>> HASH_BITS);
  }

  /**
   * Returns whether a client got a cursor before the cluster was sharded. The scan must then start
   * again, because the keys have another order.
   */
  public static boolean isUnshardedCursor(long cursor) {
    return (cursor & UNSHARDED_CURSOR) != 0;
  }

  public static long firstCursor(int shard) {
    return (long) shard << HASH_BITS;
  }

  /**
   * Replaces the configured hash seed, and rebuilds the indexes. No snapshot or resync may be in
   * progress. A client's {@code SCAN} with a cursor of the other seed restarts its shard.
   */
  public void usePrivateSeed(long seed) {
    state.hasher.reseed(new SeededRandomness(seed));
    state.hasPrivateSeed = true;
    openDatabases().forEach(database -> database.entries().reindex());
  }

  /**
   * Divides the entries into other shards, none of which this server owns. The entries keep their
   * versions. A snapshot or resync that is in progress cannot continue.
   */
  public void divide(Slots slots) {
    for (int shard = 0; shard < state.slots.shards(); shard++) {
      setOwned(shard, false);
    }
    state.slots = slots;
    state.hasher.divide(slots);
    openDatabases().forEach(database -> database.entries().reindex());
  }

  public boolean hasPrivateSeed() {
    return state.hasPrivateSeed;
  }

  public Databases databases() {
    return store;
  }

  public Slots slots() {
    return state.slots;
  }

  /** Sets whether this server is the primary of a shard. */
  public void setOwned(int shard, boolean flag) {
    if (state.owned[shard] == flag) {
      return;
    }
    state.owned[shard] = flag;
    openDatabases().forEach(database -> database.entries().ownershipChanged(shard));
    if (flag && count(shard) > 0) {
      promotions.add(shard);
    }
  }

  /**
   * Selects the keys that are visible to commands that cover a whole database, such as {@code
   * DBSIZE}, {@code SCAN} and {@code FLUSHDB}.
   *
   * @param shard a shard, or {@link #OWNED}
   * @param replicaFull whether a replica of that shard is out of memory; if so, this store also
   *     reports that it is full
   */
  public void scope(int shard, boolean replicaFull) {
    state.scope = shard;
    state.replicaFull = replicaFull;
  }

  /**
   * Sets the store's current time without affecting the expiry timers, and returns the previous
   * time. This is used to change the time temporarily while a replicated write is applied.
   */
  public long overrideTime(long nowMs) {
    long before = state.now;
    state.now = nowMs;
    return before;
  }

  /** Returns a counter that increases whenever an entry is removed. */
  public long removals() {
    return state.removals;
  }

  private Stream<Database> openDatabases() {
    return Arrays.stream(databases).filter(Objects::nonNull);
  }

  /** Returns the number of entries of a shard across all databases. */
  public long count(int shard) {
    long sum = 0;
    for (Database database : databases) {
      sum += database == null ? 0 : database.entries().indexes[shard].entries();
    }
    return sum;
  }

  /** Returns the total number of entries, including replicated entries. */
  public long count() {
    return openDatabases().mapToLong(database -> database.entries().count()).sum();
  }

  public long ownedCount() {
    return openDatabases().mapToLong(database -> database.entries().ownedCount()).sum();
  }

  /**
   * Looks up a key, even if it has expired. Returns the handle that identifies its entry, or {@link
   * Keyspace#ABSENT}.
   */
  public long peek(int database, View key) {
    Database db = databases[database];
    long hash = state.hasher.hash(key.array(), key.offset(), key.length());
    return db == null
        ? Keyspace.ABSENT
        : db.entries().index(hash).find(key.array(), key.offset(), key.length(), hash);
  }

  /** Returns the version of a key, even if the key has expired. Returns 0 if the key is absent. */
  public long version(int database, View key) {
    long handle = peek(database, key);
    return handle == Keyspace.ABSENT ? 0 : store.database(database).version(handle);
  }

  /**
   * Returns the number of hash ranges per shard. It equals the number of Redis Cluster hash slots
   * per shard.
   */
  public int ranges() {
    return state.slots.width();
  }

  public int range(View key) {
    return rangeOf(state.hasher.hash(key.array(), key.offset(), key.length()));
  }

  private int rangeOf(long hash) {
    return (int) ((hash >>> 16) / (Index.END / ranges()));
  }

  /** Returns the ranges of a shard that have entries. It visits every entry. */
  public BitSet occupiedRanges(int shard) {
    BitSet ranges = new BitSet();
    for (Database database : databases) {
      if (database != null) {
        Keyspace.Visitor visitor = handle -> ranges.set(rangeOf(hash(database, handle)));
        database.entries().indexes[shard].scan(0, Index.END, Integer.MAX_VALUE, visitor);
      }
    }
    return ranges;
  }

  private long rangeStart(int range) {
    return Index.END / ranges() * range;
  }

  /** Returns the hash of an entry's key, which is the same on all nodes that share a seed. */
  public long hash(Keyspace keys, long handle) {
    return state.hasher.hash(keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
  }

  /** Visits all entries of a range, in all databases. */
  public void walk(int shard, int range, EntryVisitor visitor) {
    for (Database database : databases) {
      if (database != null) {
        database
            .entries()
            .indexes[shard]
            .scan(
                rangeStart(range),
                rangeStart(range + 1),
                Integer.MAX_VALUE,
                handle -> visitor.visit(database, handle));
      }
    }
  }

  /**
   * Removes the entries of a range whose version matches the predicate.
   *
   * @param visitor called for each entry before it is removed
   */
  public void remove(int shard, int range, LongPredicate shouldRemove, EntryVisitor visitor) {
    openDatabases()
        .forEach(database ->
            database
                .entries()
                .removeAll(
                    shard,
                    rangeStart(range),
                    rangeStart(range + 1),
                    handle -> {
                      boolean flag = shouldRemove.test(database.version(handle));
                      if (flag) {
                        visitor.visit(database, handle);
                      }
                      return flag;
                    }));
  }

  /** Removes all entries of a shard. */
  public void clear(int shard) {
    openDatabases().forEach(database -> database.entries().clear(shard));
  }

  /** Returns the number of bytes by which the store exceeds its limit. */
  public long excessBytes() {
    return evictor.excessBytes();
  }

  /**
   * Returns whether the store is too far over its limits to accept more replicated data. The store
   * may exceed {@code maxmemory} by a quarter or by 4 MiB, whichever is more. It may exceed the
   * limit on its Java heap usage by an eighth.
   */
  public boolean isFarOverLimit() {
    return state.usedBytes() - state.capacity() > reserveBytes();
  }

  /** Returns how far the store may exceed {@link #capacityBytes} with replicated data. */
  private long reserveBytes() {
    long aboveLimit = Math.max(MIN_RESERVE_BYTES, evictor.limit() / 4);
    long aboveHeapBudget = state.heapBudget / 8;
    long gap = evictor.limit() - state.heapBudget;
    // The higher of the two limits binds only if its reserve ends first. No term can overflow.
    return gap >= 0
        ? aboveLimit + Math.min(gap, aboveHeapBudget - aboveLimit)
        : aboveHeapBudget + Math.min(-gap, aboveLimit - aboveHeapBudget);
  }

  /** Returns the effective memory limit: the smaller of {@code maxmemory} and the heap budget. */
  public long capacityBytes() {
    return state.capacity();
  }

  /** Returns the memory usage at which eviction starts, slightly below {@link #capacityBytes}. */
  public long evictionThreshold() {
    return evictor.evictionThreshold();
  }

  public long usedBytes() {
    return state.usedBytes();
  }

  /** Returns whether the current policy evicts entries at all. */
  public boolean mayEvict() {
    return state.policy.ranking() != Policy.Ranking.NONE;
  }

  /** Frees memory without evicting entries, until the usage is at most {@code targetBytes}. */
  public void compact(long targetBytes) {
    evictor.compact(targetBytes);
  }

  /**
   * Sets how many bytes belong to replicas that the cluster drops when memory is short. Dropping a
   * replica takes a few round trips, and no key may be evicted for it in the meantime, so these
   * bytes do not count toward the limit. The exemption is capped at three quarters of the reserve,
   * so it never causes {@link #isFarOverLimit}.
   */
  public void exempt(long bytes) {
    evictor.exempt(Math.min(bytes, reserveBytes() / 4 * 3));
  }

  /**
   * Evicts about {@code bytes} bytes of owned entries and reports them to the listener. Returns
   * false if nothing could be evicted.
   */
  public boolean evictBytes(long bytes) {
    return evictor.evictBytes(bytes);
  }
}
