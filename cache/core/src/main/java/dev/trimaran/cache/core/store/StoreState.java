package dev.trimaran.cache.core.store;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.eviction.GhostQueue;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.expiry.TimerWheel;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The state that all databases of a store share: memory, time, limit and counters. */
final class StoreState {

  final MemoryTracker memoryTracker = new MemoryTracker();
  final TimerWheel wheel = new TimerWheel(0);
  final Slabs slabs = new Slabs(memoryTracker, wheel);
  final Hasher hasher;
  final GhostQueue ghosts = new GhostQueue();
  final StoreListener listener;
  final LongSupplier versions;
  final Randomness randomness;
  Slots slots;
  final boolean isClustered;

  /**
   * For each shard (a shard of the keys), whether this server is its primary. Only the primary
   * expires or evicts entries.
   */
  final boolean[] owned;

  /**
   * The shard to which commands that cover a whole database, such as {@code DBSIZE}, are currently
   * restricted. The special value {@link ShardStore#OWNED} selects all shards for which this server
   * is the primary.
   */
  int scope = ShardStore.OWNED;

  /** A counter that increases whenever entries are removed. */
  long removals;

  /** Whether any replica of the shard selected by {@link #scope} is out of memory. */
  boolean replicaFull;

  long now;
  int clock;
  long maxBytes;

  /** The heap budget: the number of bytes of Java heap that all databases together may use. */
  long heapBudget = Long.MAX_VALUE;

  Policy policy;
  int samples;
  long hits;
  long misses;
  long expired;
  long evicted;

  /** The size in bytes from which an entry counts as large and is reported to the listener. */
  long largeEntryThreshold = Long.MAX_VALUE;

  /** Whether {@link ShardStore#usePrivateSeed} has replaced the configured hash seed. */
  boolean hasPrivateSeed;

  /** Whether lookups and writes update the access statistics of entries. */
  boolean tracksAccesses = true;

  /** Whether removing entries is currently forbidden; see {@link Store#frozen(boolean)}. */
  boolean frozen;

  /**
   * The key of the entry that most recently grew beyond half of the memory limit, or null. The
   * evictor checks whether this entry is too large to keep.
   */
  @Nullable DatabaseKey oversized;

  /** Whether any {@link Log} has pending compaction work. */
  boolean cleaningPending;

  /** The number of bytes allocated for records since the last call to {@link Store#makeRoom}. */
  long written;

  private long randomState;

  StoreState(
      StoreConfig config, StoreListener listener, LongSupplier versions, Randomness randomness) {
    this.listener = listener;
    this.versions = versions;
    this.randomness = randomness;
    StoreConfig.Sharing sharing = config.sharing();
    isClustered = sharing != null;
    slots = sharing == null ? new Slots(1) : sharing.slots();
    hasher =
        new Hasher(sharing == null ? randomness : new SeededRandomness(sharing.hashSeed()), slots);
    owned = new boolean[Slots.SHARDED];
    Arrays.fill(owned, !isClustered);
    randomState = randomness.nextLong() | 1;
    maxBytes = config.maxBytes();
    policy = config.policy();
    samples = config.samples();
  }

  /** Returns the effective limit: the smaller of {@code maxmemory} and the heap budget. */
  long capacity() {
    return maxBytes == 0 ? heapBudget : Math.min(maxBytes, heapBudget);
  }

  boolean owns(long hash) {
    return owned[hasher.shard(hash)];
  }

  /** Returns whether this node is the primary for an entry. */
  boolean owns(Records records, long handle) {
    return !isClustered
        || owned[
            slots.shard(
                records.keyArray(handle), records.keyOffset(handle), records.keyLength(handle))];
  }

  boolean isInScope(int shard) {
    return scope == ShardStore.OWNED ? owned[shard] : scope == shard;
  }

  /**
   * Returns a random number from Marsaglia's xorshift generator, which is cheap enough to call on
   * every lookup.
   */
  int nextRandom() {
    randomState ^= randomState << 13;
    randomState ^= randomState >>> 7;
    randomState ^= randomState << 17;
    return (int) (randomState >>> 32);
  }

  /**
   * Arms the expiry timer that covers an entry. One timer is shared by all entries in the same page
   * of a {@link Slab}. Does nothing if that timer is already due earlier.
   */
  void armTimer(long handle, long expiryMs) {
    int timer = slabs.of(handle).timer(Records.offset(handle));
    long due = expiryMs + 1;
    if (due < wheel.due(timer)) {
      long before = wheel.bytes();
      wheel.arm(timer, due);
      memoryTracker.add(wheel.bytes() - before);
    }
  }

  /**
   * Returns whether the key with this hash is in S3-FIFO's ghost queue, which remembers recently
   * evicted keys.
   */
  boolean isGhost(long hash) {
    return policy.ranking() == Policy.Ranking.QUEUES && ghosts.contains(hash);
  }

  /** Adds a key to the ghost queue after S3-FIFO has evicted the key from its small queue. */
  void addGhost(long hash) {
    long before = ghosts.bytes();
    ghosts.add(hash);
    memoryTracker.add(ghosts.bytes() - before);
  }

  /** Sizes the ghost queue to match the number of entries. */
  void fitGhosts(long count) {
    long before = ghosts.bytes();
    ghosts.resizeFor(count);
    memoryTracker.add(ghosts.bytes() - before);
  }

  void clearGhosts() {
    memoryTracker.add(-ghosts.bytes());
    ghosts.clear();
  }

  /**
   * Returns the memory used by structures that all databases share: the timers and the ghost queue.
   */
  long sharedBytes() {
    return wheel.bytes() + ghosts.bytes();
  }

  long usedBytes() {
    return memoryTracker.bytes();
  }

  int initialStats() {
    return AccessStats.initial(policy.ranking(), clock);
  }

  /** Returns an entry's access statistics after an access at the current time. */
  int afterAccess(int stats) {
    return !tracksAccesses
        ? stats
        : AccessStats.afterAccess(
            stats,
            policy.ranking(),
            clock,
            policy.ranking() == Policy.Ranking.FREQUENCY ? nextRandom() : 0);
  }
}
