package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.expiry.TimerWheel;
import dev.trimaran.cache.core.keyspace.Keyspace;

/**
 * Removes expired entries one page at a time, as the pages' timers fire. A page's timer is due no
 * later than its earliest expiry time. It may be early if the entry that set it was removed or
 * given a longer TTL. In that case the page is scanned once without effect, and the timer is
 * rearmed for the actual earliest expiry time.
 */
final class Expirer {

  /**
   * When a page is scanned late, the scan also removes entries that expired up to a sixteenth of
   * that delay after the timer.
   */
  private static final int CATCH_UP = 16;

  private static final int PAGES_IN_VAIN = 64;

  private final StoreState state;

  Expirer(StoreState state) {
    this.state = state;
  }

  int run(int limit) {
    int removed = 0;
    int inVain = 0;
    while (removed < limit && inVain - limit < PAGES_IN_VAIN) {
      int timer = state.wheel.poll(state.now);
      if (timer < 0) {
        break;
      }
      int some = page(timer, limit - removed);
      removed += some;
      inVain += some == 0 ? 1 : 0;
    }
    return removed;
  }

  long nextDeadline() {
    long next = state.wheel.next();
    return next == TimerWheel.NEVER ? Keyspace.NO_DEADLINE : next;
  }

  private int page(int timer, int most) {
    long time = state.wheel.time();
    long horizon = time + (state.now - time) / CATCH_UP;
    Slab slab = state.slabs.at(timer / Slab.PAGES);
    Database owner = slab.log.owner;
    Records records = owner.entries().records;
    boolean walked = slab.walked;
    slab.walked = true;
    int end = Math.min(slab.end, (timer % Slab.PAGES + 1) * Slab.PAGE);
    int removed = 0;
    long earliest = Long.MAX_VALUE;
    long earliestPlace = Keyspace.ABSENT;
    for (int at = slab.first(timer % Slab.PAGES); at < end; ) {
      long place = Records.place(slab, at);
      long meta = records.meta(place);
      at += Records.size(records.shape(place));
      long deadline = Records.deadline(meta);
      if (Records.kind(meta) == 0 || deadline < 0) {
        continue;
      }
      if (deadline < horizon && !state.owns(records, place)) {
        continue; // Left to the primary. After a failover to this node, Adoption rearms the timer.
        // node.
      }
      if (deadline < horizon && removed < most) {
        owner.expire(place);
        removed++;
      } else if (deadline < earliest) {
        earliest = deadline;
        earliestPlace = place;
      }
    }
    if (earliestPlace != Keyspace.ABSENT) {
      state.armTimer(earliestPlace, earliest);
    }
    slab.walked = walked;
    slab.log.releaseIfEmpty(slab);
    return removed;
  }
}
