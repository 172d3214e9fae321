package dev.trimaran.cache.core.store;

import org.jspecify.annotations.Nullable;

/**
 * Compacts one {@link Log} incrementally. A log is a list of slabs (large byte arrays) that contain
 * the entries' records. When an entry is removed or rewritten, its old record becomes dead and
 * wastes space. The cleaner selects a slab with many dead records, copies the slab's live records
 * to the end of the log, and frees the slab.
 *
 * <p>Records are moved in batches. Each move must update the index, so the index slots of a whole
 * batch are first loaded into the CPU cache. The CPU can then handle the cache misses in parallel.
 */
final class Cleaner {

  /**
   * The fixed overhead of processing one batch, expressed as an equivalent number of bytes. Each
   * batch counts this much toward the work limit, in addition to the size of its records.
   */
  private static final int BATCH_COST_BYTES = 16;

  private static final int BATCH_SIZE = 16;

  private final StoreState state;
  private final Log log;
  private final Entries entries;
  private final long[] handles = new long[BATCH_SIZE];
  private final long[] hashes = new long[BATCH_SIZE];
  private @Nullable Slab victim;
  private int at;
  private long prefetchSink;

  Cleaner(StoreState state, Log log, Entries entries) {
    this.state = state;
    this.log = log;
    this.entries = entries;
  }

  /** Resets the cleaner after the log has been cleared. */
  void reset() {
    victim = null;
  }

  /**
   * Processes about {@code maxBytes} bytes of records, or fewer if no slab is worth cleaning.
   * Returns whether any work was done.
   */
  boolean run(int maxBytes) {
    int remaining = maxBytes;
    while (remaining > 0) {
      Slab slab = victim;
      if (slab == null) {
        slab = chooseVictim();
        if (slab == null) {
          break;
        }
      }
      int before = at;
      moveAll(collectBatch(slab));
      remaining -= at - before + BATCH_COST_BYTES;
      if (at >= slab.end) {
        victim = null;
        slab.scanning = false;
        log.releaseIfEmpty(slab);
      }
    }
    return remaining < maxBytes;
  }

  /** Collects the next batch of live records, and returns the number of records in the batch. */
  private int collectBatch(Slab slab) {
    Records records = entries.records;
    int count = 0;
    while (at < slab.end && count < BATCH_SIZE) {
      long handle = Records.handle(slab, at);
      if (Records.kind(records.meta(handle)) != 0) {
        long hash = records.hash(handle, state.hasher);
        handles[count] = handle;
        hashes[count++] = hash;
        prefetchSink ^= entries.index(hash).prefetch(hash);
      }
      at += Records.size(records.shape(handle));
    }
    return count;
  }

  private void moveAll(int count) {
    for (int i = 0; i < count; i++) {
      int size = Records.size(entries.records.shape(handles[i]));
      // PromotionScan would otherwise have to move the record a second time.
      boolean isPromoted = log == entries.replicas && state.owns(hashes[i]);
      entries.move(hashes[i], handles[i], size, isPromoted ? entries.main : log);
    }
  }

  private @Nullable Slab chooseVictim() {
    Slab slab = log.isWasteful() ? log.chooseVictim() : null;
    if (slab != null) {
      slab.scanning = true;
      at = 0;
      victim = slab;
    }
    return slab;
  }
}
