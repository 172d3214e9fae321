package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.eviction.AccessStats;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Looks up keys without side effects, so that threads other than the store's owner can read it.
 * This class contains no synchronization. If the store changes during a call to {@link #find} or
 * {@link #changesAccessStats}, the call still terminates and modifies nothing, but it may return a
 * wrong result or throw a {@link RuntimeException}. The caller must detect the change and discard
 * the outcome.
 */
public final class StoreReader {

  private final StoreState state;
  private final @Nullable Database[] databases;

  StoreReader(StoreState state, @Nullable Database[] databases) {
    this.state = state;
    this.databases = databases;
  }

  /** Returns the entry of a key, even if it has expired, or null if there is none. */
  public @Nullable StoredValue find(int database, byte[] key) {
    Database keys = databases[database];
    if (keys == null) {
      return null;
    }
    long hash = state.hasher.hash(key, 0, key.length);
    long handle = keys.entries().index(hash).find(key, 0, key.length, hash);
    if (handle == Keyspace.ABSENT) {
      return null;
    }
    Records records = keys.entries().records;
    long meta = records.meta(handle);
    byte[] array = records.array(handle);
    int offset = records.valueOffset(handle);
    int length = Records.valueBytes(records.shape(handle));
    long softMs = Keyspace.NO_EXPIRY;
    if (Records.kind(meta) != Records.INLINE) {
      OverflowValue overflow = records.overflow(handle);
      array = overflow.bytes;
      offset = 0;
      length = overflow.collection == null ? overflow.length : -1;
      softMs = overflow.softMs;
    }
    return new StoredValue(handle, array, offset, length, Records.expiryTime(meta), softMs);
  }

  /**
   * Returns whether {@link #recordAccess} would change anything. It rarely does for a hot key,
   * because the access time has a resolution of one second and the counters saturate.
   *
   * @param random a random number, which the LFU policies need
   */
  public boolean changesAccessStats(StoredValue value, long nowMs, int random) {
    int before = Records.accessStats(state.slabs, value.handle());
    return afterAccess(before, nowMs, random) != before;
  }

  /**
   * Updates the statistics that the eviction policy uses. The store must not have changed since the
   * entry was found. Calls may run concurrently with each other and with lookups: they write only
   * the statistics, and every bit pattern of those is valid.
   */
  public void recordAccess(StoredValue value, long nowMs, int random) {
    int before = Records.accessStats(state.slabs, value.handle());
    int after = afterAccess(before, nowMs, random);
    if (after != before) {
      Records.accessStats(state.slabs, value.handle(), after);
    }
  }

  /** Adds the readers' misses to the statistics. Only the store's owner may call this method. */
  public void countMisses(long count) {
    state.misses += count;
  }

  private int afterAccess(int stats, long nowMs, int random) {
    return AccessStats.afterAccess(stats, state.policy.ranking(), AccessStats.clock(nowMs), random);
  }
}
