package dev.trimaran.raft.kv.mvcc;

import java.util.Objects;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Frees the versions that a compaction made unreachable. For each key, the compactor keeps all
 * versions after the compacted revision. It also keeps the newest version at or before that
 * revision, unless that version is a tombstone (a deletion marker).
 *
 * <p>The compactor finds these versions by walking the revision log from its oldest entry, so the
 * cost depends only on the number of compacted changes. Changes made exactly at the compacted
 * revision stay in the log, because a watch may start at that revision and must receive all of its
 * changes, including deletes.
 */
final class Compactor {

  private final ConcurrentNavigableMap<byte[], Version> index;
  private final RevisionLog log;
  private final AtomicLong bytes;
  private volatile long completedRevision = -1;

  /**
   * The position in the revision log at which compaction continues. The log may start before this
   * position, because the log retains the changes of the compacted revision.
   */
  private long next;

  Compactor(ConcurrentNavigableMap<byte[], Version> index, RevisionLog log, AtomicLong bytes) {
    this.index = index;
    this.log = log;
    this.bytes = bytes;
  }

  void reset() {
    completedRevision = -1;
  }

  boolean hasPendingWork(long upTo) {
    return upTo > completedRevision;
  }

  void compact(long upTo, int limit) {
    long position = Math.max(log.start(), next);
    long stop = Math.min(log.end(), position + limit);
    while (position < stop && log.get(position).modRevision() <= upTo) {
      compactKey(log.get(position).key(), upTo);
      position++;
    }
    next = position;
    if (position == log.end() || log.get(position).modRevision() > upTo) {
      completedRevision = upTo;
    }
    log.dropBefore(Math.min(position, log.firstFrom(upTo)));
  }

  private void compactKey(byte[] key, long upTo) {
    Version newest = index.get(key);
    @Nullable Version after = null;
    Version kept = newest;
    while (kept != null && kept.modRevision() > upTo) {
      after = kept;
      kept = kept.previous();
    }
    if (kept == null) {
      return;
    }
    for (Version freed = kept.previous(); freed != null; freed = freed.previous()) {
      bytes.addAndGet(-freed.bytes());
    }
    kept.dropPrevious();
    if (kept.isTombstone()) {
      bytes.addAndGet(-kept.bytes());
      if (after == null) {
        index.remove(key, Objects.requireNonNull(newest));
      } else {
        after.dropPrevious();
      }
    }
  }
}
