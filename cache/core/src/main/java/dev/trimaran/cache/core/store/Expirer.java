package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.expiry.TimerWheel;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Removes expired entries in the background. Entries are stored in slabs (large byte arrays) that
 * are divided into pages, and each page has one timer. When a timer fires, this class scans the
 * page and removes its expired entries.
 *
 * <p>A page's timer is due no later than the earliest expiry time in the page. The timer is not
 * updated when an entry is removed or given a longer TTL, so it may fire too early. The scan then
 * finds nothing to remove, and the timer is rearmed for the actual earliest expiry time.
 */
final class Expirer {

  /**
   * Controls how expiry catches up when it has fallen behind. If a timer is processed with a delay,
   * the scan of its page also removes the entries that expired up to 1/{@value} of that delay after
   * the timer's due time.
   */
  private static final int CATCH_UP_DIVISOR = 16;

  private static final int MAX_EMPTY_SCANS = 64;

  private final StoreState state;

  Expirer(StoreState state) {
    this.state = state;
  }

  int run(int limit) {
    int removed = 0;
    int emptyScans = 0;
    while (removed < limit && emptyScans - limit < MAX_EMPTY_SCANS) {
      int timer = state.wheel.poll(state.now);
      if (timer < 0) {
        break;
      }
      int count = expirePage(timer, limit - removed);
      removed += count;
      emptyScans += count == 0 ? 1 : 0;
    }
    return removed;
  }

  long nextDeadline() {
    long next = state.wheel.next();
    return next == TimerWheel.NEVER ? Keyspace.NO_EXPIRY : next;
  }

  private int expirePage(int timer, int max) {
    long time = state.wheel.time();
    long horizon = time + (state.now - time) / CATCH_UP_DIVISOR;
    Slab slab = state.slabs.at(timer / Slab.MAX_PAGES);
    Database owner = slab.log.owner;
    Records records = owner.entries().records;
    boolean wasScanning = slab.scanning;
    slab.scanning = true;
    int end = Math.min(slab.end, (timer % Slab.MAX_PAGES + 1) * Slab.PAGE_BYTES);
    int removed = 0;
    long earliest = Long.MAX_VALUE;
    long earliestHandle = Keyspace.ABSENT;
    for (int at = slab.first(timer % Slab.MAX_PAGES); at < end; ) {
      long handle = Records.handle(slab, at);
      long meta = records.meta(handle);
      at += Records.size(records.shape(handle));
      long expiryTime = Records.expiryTime(meta);
      if (Records.kind(meta) == 0 || expiryTime < 0) {
        continue;
      }
      if (expiryTime < horizon && !state.owns(records, handle)) {
        // Only the primary removes expired entries. If this node later becomes the primary,
        // PromotionScan rearms the timer.
        continue;
      }
      if (expiryTime < horizon && removed < max) {
        owner.expire(handle);
        removed++;
      } else if (expiryTime < earliest) {
        earliest = expiryTime;
        earliestHandle = handle;
      }
    }
    if (earliestHandle != Keyspace.ABSENT) {
      state.armTimer(earliestHandle, earliest);
    }
    slab.scanning = wasScanning;
    slab.log.releaseIfEmpty(slab);
    return removed;
  }
}
