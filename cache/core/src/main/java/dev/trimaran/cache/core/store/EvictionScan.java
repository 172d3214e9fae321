package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Scans a log from its oldest record, treating the log as a FIFO queue for eviction. The caller
 * must move or remove every record returned, so that a slab is empty once it has been scanned.
 */
final class EvictionScan {

  private final Log log;
  private final Entries entries;
  private @Nullable Slab slab;
  private int at;

  EvictionScan(Log log, Entries entries) {
    this.log = log;
    this.entries = entries;
  }

  /** Resets the scan after the log has been cleared. */
  void reset() {
    slab = null;
  }

  /** Returns the handle of the oldest live record, or {@link Keyspace#ABSENT}. */
  long next() {
    while (true) {
      Slab current = slab == null ? begin() : slab;
      if (current == null) {
        return Keyspace.ABSENT;
      }
      while (at < current.end) {
        long handle = Records.handle(current, at);
        at += Records.size(entries.records.shape(handle));
        if (Records.kind(entries.records.meta(handle)) != 0) {
          return handle;
        }
      }
      end(current);
    }
  }

  /**
   * Must be called after the record has been moved or removed. Frees the slab after its last
   * record.
   */
  void taken() {
    Slab current = slab;
    if (current != null && at >= current.end) {
      end(current);
    }
  }

  private void end(Slab current) {
    slab = null;
    current.walked = false;
    log.releaseIfEmpty(current);
  }

  private @Nullable Slab begin() {
    Slab oldest = log.oldest();
    while (oldest != null && oldest.walked) {
      oldest = oldest.newer;
    }
    if (oldest != null && oldest == log.open()) {
      boolean empty = oldest.live == 0;
      log.seal();
      if (empty) {
        return null;
      }
    }
    if (oldest != null) {
      oldest.walked = true;
      at = 0;
      slab = oldest;
    }
    return oldest;
  }
}
