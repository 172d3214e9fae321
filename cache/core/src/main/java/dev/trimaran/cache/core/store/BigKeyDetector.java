package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Reports large entries to the store's listener. An entry is reported when its size reaches {@link
 * StoreState#largeEntryThreshold} bytes, and again each time it has grown by an eighth of its size.
 * Only entries with an {@link OverflowValue} (a long string or a collection) can be large.
 */
final class BigKeyDetector {

  private final StoreState state;
  private final Keyspace keyspace;
  private final Records records;

  BigKeyDetector(StoreState state, Keyspace keyspace, Records records) {
    this.state = state;
    this.keyspace = keyspace;
    this.records = records;
  }

  /**
   * Called after a long string or a collection was modified in place. Updates the value's memory
   * accounting, clears its soft TTL, and reports the entry if it is large.
   */
  void changed(long handle, OverflowTable overflowTable) {
    OverflowValue overflow = records.overflow(handle);
    overflowTable.account(overflow);
    overflow.softMs = -1;
    check(handle);
  }

  /**
   * Reports a new or modified entry if it is large. Returns {@code handle} unchanged, for chaining.
   */
  long check(long handle) {
    if (!records.isInline(handle)) {
      OverflowValue overflow = records.overflow(handle);
      long bytes = overflow.accountedBytes;
      if (bytes > state.capacity() / 2) {
        state.oversized =
            DatabaseKey.of(
                keyspace.number(),
                records.keyArray(handle),
                records.keyOffset(handle),
                records.keyLength(handle));
      }
      if (bytes >= state.largeEntryThreshold && bytes >= overflow.nextReportBytes) {
        overflow.nextReportBytes = bytes + bytes / 8;
        state.listener.grew(keyspace, handle);
      }
    }
    return handle;
  }
}
