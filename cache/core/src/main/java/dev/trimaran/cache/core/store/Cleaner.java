package dev.trimaran.cache.core.store;

import org.jspecify.annotations.Nullable;

/**
 * Cleans one log a little at a time: appends the live records of a wasteful slab again, which frees
 * the slab. It moves records in batches and first reads the index at all their hashes: each of
 * these reads misses the processor's caches, and so they wait for memory together.
 */
final class Cleaner {

  /** The cost of looking at a record, in bytes, on top of its own. */
  private static final int STEP = 16;

  private static final int BATCH = 16;

  private final StoreState state;
  private final Log log;
  private final Entries entries;
  private final long[] places = new long[BATCH];
  private final long[] hashes = new long[BATCH];
  private @Nullable Slab victim;
  private int at;
  private long warmth;

  Cleaner(StoreState state, Log log, Entries entries) {
    this.state = state;
    this.log = log;
    this.entries = entries;
  }

  /** The log has been emptied. */
  void reset() {
    victim = null;
  }

  /**
   * Cleans about {@code walk} bytes of slabs, less where nothing is left to gain. Returns whether
   * there was anything to clean.
   */
  boolean run(int walk) {
    int left = walk;
    while (left > 0) {
      Slab slab = victim;
      if (slab == null) {
        slab = choose();
        if (slab == null) {
          break;
        }
      }
      int before = at;
      moveAll(gather(slab));
      left -= at - before + STEP;
      if (at >= slab.end) {
        victim = null;
        slab.walked = false;
        log.releaseIfEmpty(slab);
      }
    }
    return left < walk;
  }

  /** Collects the next batch of live records; returns how many it has. */
  private int gather(Slab slab) {
    Records records = entries.records;
    int count = 0;
    while (at < slab.end && count < BATCH) {
      long place = Records.place(slab, at);
      if (Records.kind(records.meta(place)) != 0) {
        long hash = records.hash(place, state.hasher);
        places[count] = place;
        hashes[count++] = hash;
        warmth ^= entries.index(hash).warm(hash);
      }
      at += Records.size(records.shape(place));
    }
    return count;
  }

  private void moveAll(int count) {
    for (int i = 0; i < count; i++) {
      int size = Records.size(entries.records.shape(places[i]));
      entries.move(hashes[i], places[i], size, log);
    }
  }

  private @Nullable Slab choose() {
    Slab slab = log.isWasteful() ? log.victim() : null;
    if (slab != null) {
      slab.walked = true;
      at = 0;
      victim = slab;
    }
    return slab;
  }
}
