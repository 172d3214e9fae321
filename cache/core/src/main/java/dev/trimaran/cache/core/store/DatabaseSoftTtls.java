package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.SoftTtls;
import java.util.Arrays;

/**
 * The soft TTLs of a database. A soft TTL is the time after which a string is considered stale,
 * although it can still be read.
 *
 * <p>Soft TTLs are stored in {@link OverflowValue} objects, so that entries without a soft TTL need
 * no space for one. Normally, only long strings and collections have such an object, whereas a
 * short string is stored directly in its entry. When a short string is given a soft TTL, it is
 * therefore moved to an {@code OverflowValue}.
 */
final class DatabaseSoftTtls implements SoftTtls {

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private final RecordAllocator allocator;

  DatabaseSoftTtls(StoreState state, Entries entries, RecordAllocator allocator) {
    this.state = state;
    this.entries = entries;
    this.allocator = allocator;
    records = entries.records;
  }

  @Override
  public long get(long handle) {
    return records.isInline(handle) ? Keyspace.NO_EXPIRY : records.overflow(handle).softMs;
  }

  @Override
  public long set(long handle, long atMs) {
    long current = handle;
    if (records.isInline(handle)) {
      if (atMs == Keyspace.NO_EXPIRY) {
        return handle;
      }
      current = moveToOverflow(handle);
    }
    records.overflow(current).softMs = atMs;
    entries.bumpVersion(current);
    return current;
  }

  private long moveToOverflow(long handle) {
    byte[] array = records.array(handle);
    int from = records.valueOffset(handle);
    OverflowValue overflow = new OverflowValue();
    overflow.length = Records.valueBytes(records.shape(handle));
    overflow.bytes = Arrays.copyOfRange(array, from, from + overflow.length);
    long meta = records.meta(handle);
    long hash = records.hash(handle, state.hasher);
    byte[] key = records.keyArray(handle);
    long created =
        allocator
            .prepare(hash, handle)
            .overflow(key, records.keyOffset(handle), records.keyLength(handle), overflow);
    int flags = (int) meta & 0xFF & ~Records.KIND_MASK | Records.STRING_OVERFLOW;
    entries.markLive(created, Records.expiryTime(meta), flags);
    entries.install(hash, handle, created);
    return created;
  }
}
