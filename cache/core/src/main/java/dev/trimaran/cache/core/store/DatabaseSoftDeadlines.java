package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.keyspace.SoftDeadlines;
import java.util.Arrays;

/**
 * The soft TTLs of a database. A soft TTL is stored in the entry's overflow value. An inline string
 * is first converted to an overflow value, so that ordinary records need no space for a soft TTL.
 */
final class DatabaseSoftDeadlines implements SoftDeadlines {

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private final RecordAllocator allocator;

  DatabaseSoftDeadlines(StoreState state, Entries entries, RecordAllocator allocator) {
    this.state = state;
    this.entries = entries;
    this.allocator = allocator;
    records = entries.records;
  }

  @Override
  public long get(long place) {
    return records.isInline(place) ? Keyspace.NO_DEADLINE : records.overflow(place).softMs;
  }

  @Override
  public long set(long place, long atMs) {
    long there = place;
    if (records.isInline(place)) {
      if (atMs == Keyspace.NO_DEADLINE) {
        return place;
      }
      there = moveOut(place);
    }
    records.overflow(there).softMs = atMs;
    entries.stamp(there);
    return there;
  }

  private long moveOut(long place) {
    byte[] array = records.array(place);
    int from = records.valueOffset(place);
    OverflowValue overflow = new OverflowValue();
    overflow.length = Records.valuePart(records.shape(place));
    overflow.bytes = Arrays.copyOfRange(array, from, from + overflow.length);
    long meta = records.meta(place);
    long hash = records.hash(place, state.hasher);
    byte[] key = records.keyArray(place);
    long made =
        allocator
            .replacing(hash, place)
            .overflow(key, records.keyOffset(place), records.keyLength(place), overflow);
    int flags = (int) meta & 0xFF & ~Records.KIND | Records.STRING_OVERFLOW;
    entries.markLive(made, Records.deadline(meta), flags);
    entries.settle(hash, place, made);
    return made;
  }
}
