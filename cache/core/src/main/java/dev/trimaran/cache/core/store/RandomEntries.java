package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.keyspace.Keyspace;

/** Selects unexpired entries from a database uniformly at random. */
final class RandomEntries {

  private static final int TRIES = 64;

  private final StoreState state;
  private final Database database;
  private long found;

  RandomEntries(StoreState state, Database database) {
    this.state = state;
    this.database = database;
  }

  /**
   * Returns the handle of a random unexpired entry, or {@link Keyspace#ABSENT} if there is none.
   */
  long pick() {
    if (database.size() == 0) {
      return Keyspace.ABSENT;
    }
    for (int i = 0; i < TRIES; i++) {
      long handle = database.entries().random(true);
      if (database.isLive(handle)) {
        return handle;
      }
    }
    return scanFrom(state.slots.isSharded() ? 0 : state.randomness.nextLong() >>> 16);
  }

  /**
   * Finds an unexpired entry by scanning from the given cursor. This is the fallback for a database
   * in which nearly all entries have expired.
   */
  private long scanFrom(long begin) {
    found = Keyspace.ABSENT;
    long cursor = begin;
    boolean wrapped = false;
    while (found == Keyspace.ABSENT && !(wrapped && Long.compareUnsigned(cursor, begin) >= 0)) {
      cursor = database.scan(cursor, TRIES, handle -> found = handle);
      if (cursor == 0) {
        if (wrapped) {
          break;
        }
        wrapped = true;
      }
    }
    return found;
  }
}
