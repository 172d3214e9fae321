package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;

/** Selects unexpired entries from a database uniformly at random. */
final class RandomEntries {

  private static final int TRIES = 64;

  private final StoreState state;
  private final Database of;
  private long found;

  RandomEntries(StoreState state, Database of) {
    this.state = state;
    this.of = of;
  }

  /**
   * Returns the handle of a random unexpired entry, or {@link Keyspace#ABSENT} if there is none.
   */
  long draw() {
    if (of.size() == 0) {
      return Keyspace.ABSENT;
    }
    for (int i = 0; i < TRIES; i++) {
      long handle = of.entries().random(true);
      if (of.isLive(handle)) {
        return handle;
      }
    }
    return anyFrom(state.slots.isSpread() ? 0 : state.randomness.nextLong() >>> 16);
  }

  /**
   * Finds an unexpired entry by scanning from the given cursor. This is the fallback for a database
   * in which nearly all entries have expired.
   */
  private long anyFrom(long begin) {
    found = Keyspace.ABSENT;
    long cursor = begin;
    boolean wrapped = false;
    while (found == Keyspace.ABSENT && !(wrapped && Long.compareUnsigned(cursor, begin) >= 0)) {
      cursor = of.scan(cursor, TRIES, handle -> found = handle);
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
