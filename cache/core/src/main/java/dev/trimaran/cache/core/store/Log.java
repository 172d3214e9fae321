package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory, append-only sequence of records, each of which stores one cache entry. The log is a
 * linked list of slabs (large byte arrays), oldest first, and records are appended to the newest
 * slab.
 *
 * <p>A record is <i>live</i> until its entry is removed or moved to another record, and <i>dead</i>
 * afterward. A slab without live records is freed immediately. In all other slabs, dead records
 * waste space until the {@link Cleaner} compacts the slab.
 *
 * <p>The field {@code debt} is the number of bytes that the cleaner still has to process. While
 * more than a sixteenth of the log is wasted, the debt grows each time a record is appended or
 * marked dead. The amount of compaction work is therefore proportional to the write rate.
 */
final class Log {

  private static final int DEBT_FACTOR = 8;
  private static final long MAX_DEBT = 4 << 20;

  /** The waste from which a slab is worth compacting, in units of 1/1,024. */
  private static final int MIN_VICTIM_WASTE = 32;

  private final StoreState state;
  final Database owner;
  private @Nullable Slab oldest;
  private @Nullable Slab newest;
  private @Nullable Slab open;

  /** The total size of all slabs. Invariant: {@code live <= filled <= bytes}. */
  private long bytes;

  /** The total size of all records, live or dead. */
  private long filled;

  /** The total size of the live records. */
  private long live;

  /** The bytes that the cleaner must still process, from 0 to {@link #MAX_DEBT}. */
  private long debt;

  private @Nullable Slab maxWasteful;

  Log(StoreState state, Database owner) {
    this.state = state;
    this.owner = owner;
  }

  long bytes() {
    return bytes;
  }

  @Nullable Slab oldest() {
    return oldest;
  }

  @Nullable Slab open() {
    return open;
  }

  /**
   * Returns the total size of the dead records. Unused space at the end of a slab is not counted,
   * because compaction would not reclaim it.
   */
  long wasted() {
    return filled - live;
  }

  boolean isWasteful() {
    long wasted = wasted();
    return wasted > bytes / 16 && wasted > 2L * state.slabs.nextLength(state.maxBytes, 0);
  }

  /**
   * Reserves space for a record of the given size, and returns the record's handle (its address).
   */
  long reserve(int size) {
    Slab slab = open;
    if (slab == null || !slab.fits(size)) {
      slab = openSlab(size);
    }
    live += size;
    filled += size;
    addDebt(DEBT_FACTOR * size);
    return Records.handle(slab, slab.allocate(size));
  }

  /** Counts the record as dead. */
  void markDead(long handle, int size) {
    Slab slab = state.slabs.of(handle);
    slab.live -= size;
    live -= size;
    if (slab.live == 0) {
      releaseIfEmpty(slab);
      return;
    }
    Slab other = maxWasteful;
    if (slab != open && (other == null || waste(slab) > waste(other))) {
      maxWasteful = slab;
    }
    addDebt(DEBT_FACTOR / 2 * size);
  }

  /** Frees a slab without live records, unless it is being scanned or written. */
  void releaseIfEmpty(Slab slab) {
    if (slab.live > 0 || slab.scanning || slab == open) {
      return;
    }
    Slab before = slab.older;
    Slab after = slab.newer;
    if (before == null) {
      oldest = after;
    } else {
      before.newer = after;
    }
    if (after == null) {
      newest = before;
    } else {
      after.older = before;
    }
    if (maxWasteful == slab) {
      maxWasteful = null;
    }
    bytes -= slab.bytes.length;
    filled -= slab.end;
    state.slabs.close(slab);
  }

  /** Stops appending to the current slab, so that the next record starts a new slab. */
  void seal() {
    Slab slab = open;
    open = null;
    if (slab != null) {
      releaseIfEmpty(slab);
    }
  }

  /** Frees all slabs, including those that are being scanned. */
  void clear() {
    open = null;
    debt = 0;
    live = 0;
    Slab slab = oldest;
    while (slab != null) {
      Slab next = slab.newer;
      slab.live = 0;
      slab.scanning = false;
      releaseIfEmpty(slab);
      slab = next;
    }
  }

  /**
   * Subtracts up to {@code max} bytes from the pending compaction work, and returns the amount
   * subtracted. The caller must have the cleaner process that many bytes.
   */
  int takeDebt(int max) {
    int paid = (int) Math.min(debt, max);
    debt -= paid;
    if (debt > 0) {
      state.cleaningPending = true;
    }
    return paid;
  }

  /**
   * Chooses the next slab to compact. The candidates are the most wasteful slab seen recently and a
   * random sample of other slabs. Returns the candidate with the most wasted space, or null if no
   * slab is worth compacting.
   */
  @Nullable Slab chooseVictim() {
    Slab best = maxWasteful;
    maxWasteful = null;
    if (best != null && best.scanning) {
      best = null;
    }
    int numbers = state.slabs.numberLimit();
    boolean scanAll = numbers <= 32;
    for (int i = 0; i < (scanAll ? numbers : 16); i++) {
      Slab other = state.slabs.peek(scanAll ? i : state.randomness.nextInt(numbers));
      if (other == null || other.log != this || other == open || other.scanning) {
        continue;
      }
      if (best == null || waste(other) > waste(best)) {
        best = other;
      }
    }
    if (best != null && waste(best) >= MIN_VICTIM_WASTE) {
      return best;
    }
    // The sample covers all logs, so it can miss this one. Giving up would make a full store evict
    // entries or reject writes although it can free memory.
    for (Slab slab = oldest; slab != null; slab = slab.newer) {
      if (slab != open && !slab.scanning && waste(slab) >= MIN_VICTIM_WASTE) {
        return slab;
      }
    }
    return null;
  }

  /** Returns the wasted fraction of a slab, in units of 1/1,024. */
  private static int waste(Slab slab) {
    return (int) (1024L * (slab.end - slab.live) / slab.bytes.length);
  }

  private void addDebt(int work) {
    if (isWasteful()) {
      debt = Math.min(debt + work, MAX_DEBT);
      state.cleaningPending = true;
    }
  }

  private Slab openSlab(int size) {
    Slab slab = state.slabs.open(this, state.slabs.nextLength(state.maxBytes, size));
    Slab before = newest;
    slab.older = before;
    if (before == null) {
      oldest = slab;
    } else {
      before.newer = slab;
    }
    newest = slab;
    Slab full = open;
    open = slab;
    bytes += slab.bytes.length;
    if (full != null) {
      releaseIfEmpty(full);
    }
    check();
    return slab;
  }

  /** Verifies the counters. Called once for each new slab. */
  private void check() {
    Checks.that(
        live >= 0 && live <= filled,
        "live bytes must be between 0 and the filled bytes",
        live,
        filled);
    Checks.that(filled <= bytes, "filled bytes must not exceed the slab bytes", filled, bytes);
  }
}
