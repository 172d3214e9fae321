package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.MaintainedDatabases;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The store of a node: numbered databases that share one clock and one memory limit. The store must
 * be used by a single thread, except through its {@link #reader}.
 *
 * <p>Commands refer to entries by <i>handles</i>, which are the entries' addresses in memory.
 * Compaction, eviction and expiry move or remove entries, and therefore invalidate handles. These
 * tasks run only in {@link #now}, {@link #makeRoom}, {@link #shrink} and {@link #expire}, which are
 * called between commands.
 */
public final class Store implements MaintainedDatabases {

  /** The maximum number of bytes to compact in each {@link Log} during one call to {@link #now}. */
  private static final int CLEANING_STEP = 16 << 10;

  private static final double NEARLY_FULL = 0.9;

  private final StoreState state;
  private final @Nullable Database[] databases;
  private final Evictor evictor;
  private final Expirer expirer;
  private final PromotionScan promotions;
  private final ShardStore shards;
  private boolean activeExpiry = true;
  private LongSupplier readerHits = () -> 0;

  /**
   * Creates an empty store with its clock at 0.
   *
   * @param versions supplies a strictly increasing version for each change
   */
  public Store(
      StoreConfig config, StoreListener listener, LongSupplier versions, Randomness randomness) {
    state = new StoreState(config, listener, versions, randomness);
    databases = new Database[config.databases()];
    promotions = new PromotionScan(state, databases);
    evictor = new Evictor(state, databases, promotions);
    shards = new ShardStore(this, databases, evictor, promotions);
    expirer = new Expirer(state);
  }

  /** Returns the cluster's view of this store, in which the keys are sharded into shards. */
  public ShardStore shards() {
    return shards;
  }

  /**
   * Returns the view through which other threads read this store.
   *
   * @param hits supplies the total hits of those threads, which {@link #hits} includes
   */
  public StoreReader reader(LongSupplier hits) {
    readerHits = hits;
    return new StoreReader(state, databases);
  }

  StoreState state() {
    return state;
  }

  @Override
  public int count() {
    return databases.length;
  }

  @Override
  public Keyspace database(int number) {
    return getOrCreate(number);
  }

  @Override
  public void swap(int one, int other) {
    Database first = getOrCreate(one);
    Database second = getOrCreate(other);
    first.number(other);
    second.number(one);
    databases[one] = second;
    databases[other] = first;
    evictor.clearCandidates();
  }

  private Database getOrCreate(int number) {
    Database database = databases[number];
    if (database == null) {
      database = new Database(state, number);
      databases[number] = database;
    }
    return database;
  }

  @Override
  public void now(long nowMs) {
    if (nowMs < state.wheel.time()) {
      state.wheel.rewind(nowMs);
    }
    state.now = nowMs;
    state.clock = AccessStats.clock(nowMs);
    if (state.cleaningPending) {
      state.cleaningPending = false;
      for (Database database : databases) {
        if (database != null) {
          database.entries().clean(CLEANING_STEP);
        }
      }
    }
  }

  @Override
  public long now() {
    return state.now;
  }

  @Override
  public long usedBytes() {
    return state.usedBytes();
  }

  @Override
  public long peakBytes() {
    return state.memoryTracker.peak();
  }

  @Override
  public long overheadBytes() {
    long sum = state.sharedBytes();
    for (Database database : databases) {
      sum += database == null ? 0 : database.entries().indexBytes();
    }
    return sum;
  }

  @Override
  public long maxBytes() {
    return state.maxBytes;
  }

  @Override
  public void maxBytes(long bytes) {
    Checks.argument(bytes >= 0, "maxBytes must be positive, or 0 for no limit, but is " + bytes);
    state.maxBytes = bytes;
    evictor.reconfigured();
  }

  @Override
  public Policy policy() {
    return state.policy;
  }

  /** Sets the eviction policy. The access statistics of entries are kept. */
  @Override
  public void policy(Policy policy) {
    state.policy = policy;
    evictor.reconfigured();
    evictor.clearCandidates();
    if (policy.ranking() != Policy.Ranking.QUEUES) {
      state.clearGhosts();
    }
  }

  @Override
  public int samples() {
    return state.samples;
  }

  /**
   * Sets the number of entries that the LRU and LFU policies sample for each eviction, from 1 to
   * 64.
   */
  @Override
  public void samples(int samples) {
    Checks.argument(
        samples >= 1 && samples <= 64, "samples must be between 1 and 64, but is " + samples);
    state.samples = samples;
  }

  @Override
  public void largeEntryThreshold(long bytes) {
    state.largeEntryThreshold = bytes;
  }

  @Override
  public boolean makeRoom(long extraBytes) {
    return evictor.makeRoom(extraBytes) && !state.replicaFull;
  }

  @Override
  public boolean isFullOnlyOnReplica() {
    return state.replicaFull && evictor.isWithinLimit();
  }

  @Override
  public boolean isNearlyFull() {
    boolean canEvict =
        shards.mayEvict()
            && (!state.policy.volatileOnly()
                || Arrays.stream(databases)
                    .anyMatch(each -> each != null && each.entries().volatileCount() > 0));
    return !canEvict && state.usedBytes() > NEARLY_FULL * state.capacity();
  }

  @Override
  public void heapBudget(long bytes, long unit) {
    Checks.argument(bytes > 0, "memory must be positive, but is " + bytes);
    state.heapBudget = bytes;
    state.memoryTracker.unit(unit);
  }

  @Override
  public long heapBudget() {
    return state.heapBudget;
  }

  @Override
  public int expire(int limit) {
    promotions.step();
    return activeExpiry && !state.frozen ? expirer.run(limit) : 0;
  }

  @Override
  public long nextDeadline() {
    if (promotions.isRunning()) {
      return state.now;
    }
    return activeExpiry && !state.frozen ? expirer.nextDeadline() : Keyspace.NO_EXPIRY;
  }

  @Override
  public boolean needsShrinking() {
    return evictor.needsShrinking();
  }

  @Override
  public void shrink(int steps) {
    evictor.shrink(steps);
  }

  @Override
  public boolean frozen() {
    return state.frozen;
  }

  @Override
  public void frozen(boolean value) {
    state.frozen = value;
  }

  @Override
  public void trackAccesses(boolean value) {
    state.tracksAccesses = value;
  }

  @Override
  public void activeExpiry(boolean value) {
    activeExpiry = value;
  }

  @Override
  public long hits() {
    return state.hits + readerHits.getAsLong();
  }

  @Override
  public long misses() {
    return state.misses;
  }

  @Override
  public long expired() {
    return state.expired;
  }

  @Override
  public long evicted() {
    return state.evicted;
  }

  @Override
  public void resetCounters() {
    state.hits = -readerHits.getAsLong();
    state.misses = 0;
    state.expired = 0;
    state.evicted = 0;
  }
}
