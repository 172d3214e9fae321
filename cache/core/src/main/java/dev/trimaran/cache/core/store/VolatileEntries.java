package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.expiry.TimerWheel;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Finds entries that have a TTL, which Redis calls volatile keys. The store's memory is divided
 * into pages, and each page that contains such entries has an expiry timer. This class looks at the
 * armed timers to find those pages, and then scans the pages.
 */
final class VolatileEntries {

  /** The maximum number of timers to compare within one slot of the {@link TimerWheel}. */
  private static final int MAX_COMPARED = 64;

  private final StoreState state;

  VolatileEntries(StoreState state) {
    this.state = state;
  }

  /**
   * Returns the handle of the entry that expires next, or {@link Keyspace#ABSENT} if there is none.
   * The result is approximate if the earliest slot of the {@link TimerWheel} holds more than
   * {@value #MAX_COMPARED} timers, because only that many are compared.
   */
  long nextToExpire() {
    TimerWheel wheel = state.wheel;
    for (int timer = wheel.peek(); timer >= 0; timer = wheel.peek()) {
      int best = timer;
      int other = timer;
      for (int i = 0; i < MAX_COMPARED && other >= 0; i++) {
        best = wheel.due(other) < wheel.due(best) ? other : best;
        other = wheel.nextInSlot(other);
      }
      long due = wheel.due(best);
      long handle = earliest(best);
      if (handle == Keyspace.ABSENT) {
        wheel.disarm(best);
      } else if (expiryTime(handle) + 1 <= due) {
        return handle;
      } else {
        wheel.arm(best, expiryTime(handle) + 1);
      }
    }
    return Keyspace.ABSENT;
  }

  /**
   * Returns the handle of a random entry with a TTL, or {@link Keyspace#ABSENT} if there is none.
   * The method picks a random page and returns the entry in it that expires first, so the choice is
   * not uniform.
   */
  long pickRandom() {
    TimerWheel wheel = state.wheel;
    while (wheel.armed() > 0) {
      int timer = wheel.any(state.nextRandom() >>> 1);
      for (int steps = state.nextRandom() & (MAX_COMPARED - 1); steps > 0; steps--) {
        int next = wheel.nextInSlot(timer);
        timer = next < 0 ? timer : next;
      }
      long handle = earliest(timer);
      if (handle != Keyspace.ABSENT) {
        return handle;
      }
      wheel.disarm(timer);
    }
    return Keyspace.ABSENT;
  }

  private long expiryTime(long handle) {
    return Records.expiryTime(state.slabs.of(handle).log.owner.entries().records.meta(handle));
  }

  private long earliest(int timer) {
    Slab slab = state.slabs.at(timer / Slab.MAX_PAGES);
    Records records = slab.log.owner.entries().records;
    int end = Math.min(slab.end, (timer % Slab.MAX_PAGES + 1) * Slab.PAGE_BYTES);
    long earliest = Long.MAX_VALUE;
    long found = Keyspace.ABSENT;
    for (int at = slab.first(timer % Slab.MAX_PAGES); at < end; ) {
      long handle = Records.handle(slab, at);
      long meta = records.meta(handle);
      long expiryTime = Records.expiryTime(meta);
      if (Records.kind(meta) != 0
          && expiryTime >= 0
          && expiryTime < earliest
          && state.owns(records, handle)) {
        earliest = expiryTime;
        found = handle;
      }
      at += Records.size(records.shape(handle));
    }
    return found;
  }
}
