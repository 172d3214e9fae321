package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.DatabaseKey;
import dev.trimaran.cache.core.keyspace.Keyspace;

/**
 * Reports big entries to the store's listener: those of at least {@link StoreState#reportFrom}
 * bytes, and again each time that one has grown by an eighth.
 */
final class BigKeyDetector {

  private final StoreState state;
  private final Keyspace owner;
  private final Records records;

  BigKeyDetector(StoreState state, Keyspace owner, Records records) {
    this.state = state;
    this.owner = owner;
    this.records = records;
  }

  /** An overflow value was changed in place: counts its bytes anew, and ends its soft deadline. */
  void changed(long place, OverflowTable overflowTable) {
    OverflowValue overflow = records.overflow(place);
    overflowTable.account(overflow);
    overflow.softMs = -1;
    check(place);
  }

  /** Reports an entry that was made or changed, if it is big; returns its place. */
  long check(long place) {
    if (!records.isInline(place)) {
      OverflowValue overflow = records.overflow(place);
      long bytes = overflow.accounted;
      if (bytes > state.capacity() / 2) {
        state.oversized =
            DatabaseKey.of(
                owner.number(),
                records.keyArray(place),
                records.keyOffset(place),
                records.keyLength(place));
      }
      if (bytes >= state.reportFrom && bytes >= overflow.reportFrom) {
        overflow.reportFrom = bytes + bytes / 8;
        state.listener.grew(owner, place);
      }
    }
    return place;
  }
}
