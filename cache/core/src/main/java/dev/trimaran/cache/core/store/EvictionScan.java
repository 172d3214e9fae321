package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.store.keyspace.Keyspace;
import org.jspecify.annotations.Nullable;

/**
 * Scans a {@link Log} starting at its oldest record, so that the log acts as a FIFO queue for
 * eviction. A log stores its records in slabs (large byte arrays). The caller must move or remove
 * every record that the scan returns, so that a slab is empty and can be freed once it has been
 * scanned.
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

  /**
   * Returns the handle (the address) of the oldest live record, or {@link Keyspace#ABSENT} if there
   * is none.
   */
  long next() {
    while (true) {
      Slab current = slab == null ? nextSlab() : slab;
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
   * Signals that the record returned by {@link #next} has been moved or removed. If it was the last
   * record of its slab, the slab is freed.
   */
  void consumed() {
    Slab current = slab;
    if (current != null && at >= current.end) {
      end(current);
    }
  }

  private void end(Slab current) {
    slab = null;
    current.scanning = false;
    log.releaseIfEmpty(current);
  }

  private @Nullable Slab nextSlab() {
    Slab oldest = log.oldest();
    while (oldest != null && oldest.scanning) {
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
      oldest.scanning = true;
      at = 0;
      slab = oldest;
    }
    return oldest;
  }
}
