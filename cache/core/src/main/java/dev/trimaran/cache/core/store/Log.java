package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import org.jspecify.annotations.Nullable;

/**
 * A list of slabs, oldest first; records are appended to the newest. A slab without live records is
 * freed immediately. In the others dead records are waste. While more than a sixteenth of the log
 * is waste, each append and each death adds to {@code debt}: the bytes that the cleaner has to look
 * at.
 */
final class Log {

  private static final int PACE = 8;
  private static final long MOST_DEBT = 4 << 20;

  private final StoreState state;
  final Database owner;
  private @Nullable Slab oldest;
  private @Nullable Slab newest;
  private @Nullable Slab open;

  /** Bytes of all slabs, of their records, and of their live records: live <= filled <= bytes. */
  private long bytes;

  private long filled;
  private long live;

  /** Bytes that the cleaner still has to look at: 0 <= debt <= MOST_DEBT. */
  private long debt;

  private @Nullable Slab worst;

  Log(StoreState state, Database owner) {
    this.state = state;
    this.owner = owner;
  }

  long liveBytes() {
    return live;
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

  /** Bytes of dead records. The unused end of a slab does not count: cleaning would not free it. */
  long wasted() {
    return filled - live;
  }

  boolean isWasteful() {
    long wasted = wasted();
    return wasted > bytes / 16 && wasted > 2L * state.slabs.nextLength(state.maxBytes, 0);
  }

  /** Reserves a record of that size; returns its place. */
  long reserve(int size) {
    Slab slab = open;
    if (slab == null || !slab.fits(size)) {
      slab = begin(size);
    }
    live += size;
    filled += size;
    addDebt(PACE * size);
    return Records.place(slab, slab.take(size));
  }

  /** Counts the record as dead. */
  void markDead(long place, int size) {
    Slab slab = state.slabs.of(place);
    slab.live -= size;
    live -= size;
    if (slab.live == 0) {
      releaseIfEmpty(slab);
      return;
    }
    Slab other = worst;
    if (slab != open && (other == null || waste(slab) > waste(other))) {
      worst = slab;
    }
    addDebt(PACE / 2 * size);
  }

  /** Frees a slab without live records, unless it is being scanned or written. */
  void releaseIfEmpty(Slab slab) {
    if (slab.live > 0 || slab.walked || slab == open) {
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
    if (worst == slab) {
      worst = null;
    }
    bytes -= slab.bytes.length;
    filled -= slab.end;
    state.slabs.close(slab);
  }

  /** Ends the open slab: the next record begins another. */
  void seal() {
    Slab slab = open;
    open = null;
    if (slab != null) {
      releaseIfEmpty(slab);
    }
  }

  /** Frees all slabs, and ends their scans. */
  void clear() {
    open = null;
    debt = 0;
    live = 0;
    Slab slab = oldest;
    while (slab != null) {
      Slab next = slab.newer;
      slab.live = 0;
      slab.walked = false;
      releaseIfEmpty(slab);
      slab = next;
    }
  }

  /**
   * Takes up to {@code most} bytes from the debt; returns how many the cleaner has to look at now.
   */
  int due(int most) {
    int paid = (int) Math.min(debt, most);
    debt -= paid;
    if (debt > 0) {
      state.inDebt = true;
    }
    return paid;
  }

  /**
   * Chooses the slab to clean next: the one with most waste among the last noticed and some drawn
   * at random; null where cleaning would free too little.
   */
  @Nullable Slab victim() {
    Slab best = worst;
    worst = null;
    if (best != null && best.walked) {
      best = null;
    }
    int numbers = state.slabs.numbers();
    boolean few = numbers <= 32;
    for (int i = 0; i < (few ? numbers : 16); i++) {
      Slab other = state.slabs.peek(few ? i : state.randomness.nextInt(numbers));
      if (other == null || other.log != this || other == open || other.walked) {
        continue;
      }
      if (best == null || waste(other) > waste(best)) {
        best = other;
      }
    }
    return best != null && waste(best) >= 32 ? best : null;
  }

  /** The waste of a slab, in parts of 1,024. */
  private static int waste(Slab slab) {
    return (int) (1024L * (slab.end - slab.live) / slab.bytes.length);
  }

  private void addDebt(int walk) {
    if (isWasteful()) {
      debt = Math.min(debt + walk, MOST_DEBT);
      state.inDebt = true;
    }
  }

  private Slab begin(int size) {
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

  /** Checks the counters, once for each slab. */
  private void check() {
    Checks.that(
        live >= 0 && live <= filled, "live bytes are between 0 and the filled bytes", live, filled);
    Checks.that(filled <= bytes, "filled bytes do not exceed the size of the slabs", filled, bytes);
  }
}
