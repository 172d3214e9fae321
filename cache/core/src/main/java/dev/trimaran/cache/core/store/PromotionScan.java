package dev.trimaran.cache.core.store;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Enables eviction and expiry for the entries of a shard (a shard of the keys) after this server
 * has been promoted from replica to primary for that shard. A replica neither evicts nor expires
 * entries: it keeps them outside the eviction queues, and ignores their expiry timers. After a
 * promotion, this class therefore moves the entries into the main eviction queue and rearms their
 * timers. The work is done in small batches.
 */
final class PromotionScan {

  private static final int BATCH_SIZE = 512;

  private final StoreState state;
  private final @Nullable Database[] databases;
  private final ArrayDeque<Integer> waiting = new ArrayDeque<>();
  private int database;
  private long cursor;

  PromotionScan(StoreState state, @Nullable Database[] databases) {
    this.state = state;
    this.databases = databases;
  }

  void add(int shard) {
    waiting.add(shard);
  }

  boolean isRunning() {
    return !waiting.isEmpty();
  }

  /** Processes one batch of entries. Returns whether there was any work to do. */
  boolean step() {
    Integer shard = waiting.peek();
    if (shard == null) {
      return false;
    }
    for (; database < databases.length && state.owned[shard]; database++) {
      Database db = databases[database];
      if (db != null) {
        Entries entries = db.entries();
        // The scan takes a few records from every slab, and so frees none until its end. Without
        // compaction, the shard would need twice its memory.
        if (entries.reclaimReplicas(Slab.MAX_LENGTH)) {
          return true;
        }
        cursor =
            entries.indexes[shard].scan(
                cursor, Index.END, BATCH_SIZE, handle -> adopt(entries, handle));
        if (cursor != 0) {
          return true;
        }
      }
    }
    waiting.remove();
    database = 0;
    cursor = 0;
    return true;
  }

  private void adopt(Entries entries, long handle) {
    long expiryTime = Records.expiryTime(entries.records.meta(handle));
    if (state.slabs.of(handle).log == entries.replicas) {
      entries.move(handle, Records.size(entries.records.shape(handle)), entries.main);
    } else if (expiryTime >= 0) {
      state.armTimer(handle, expiryTime);
    }
  }
}
