package dev.trimaran.raft.kv.mvcc;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Frees the versions that a compaction made unreachable. For each key, the compactor keeps all
 * versions after the compacted revision. It also keeps the newest version at or before that
 * revision, unless that version is a tombstone (a deletion marker).
 *
 * <p>The compactor finds these versions by walking the revision log from its oldest entry, so it
 * never visits an unchanged key. Changes made exactly at the compacted revision stay in the log,
 * because a watch may start at that revision and must receive all of its changes, including
 * deletes.
 *
 * <p>A put frees its predecessor through its own link. Only a deletion searches the index, which
 * costs many times as much in a large store.
 */
final class Compactor {

  private final ConcurrentNavigableMap<byte[], Version> index;
  private final RevisionLog log;
  private final StoreSize size;
  private final DeletedRanges deleted;
  private volatile long completedRevision = -1;

  /**
   * The position in the revision log at which compaction continues. The log may start before this
   * position, because the log retains the changes of the compacted revision.
   */
  private long next;

  /** The heap of the deletions at {@link #tombstoneRevision}, which only the log still contains. */
  private long tombstoneBytes;

  private long tombstoneRevision;

  Compactor(
      ConcurrentNavigableMap<byte[], Version> index,
      RevisionLog log,
      StoreSize size,
      DeletedRanges deleted) {
    this.index = index;
    this.log = log;
    this.size = size;
    this.deleted = deleted;
  }

  void reset() {
    completedRevision = -1;
    tombstoneBytes = 0;
    tombstoneRevision = 0;
  }

  long tombstoneBytes() {
    return tombstoneBytes;
  }

  /** Discards the changes of the compacted revision too, and returns that revision. */
  long dropTombstones() {
    log.dropBefore(next);
    tombstoneBytes = 0;
    return tombstoneRevision;
  }

  boolean hasPendingWork(long upTo) {
    return upTo > completedRevision;
  }

  void compact(long upTo, int limit) {
    if (upTo > tombstoneRevision) {
      tombstoneRevision = upTo;
      tombstoneBytes = 0;
    }
    long position = Math.max(log.start(), next);
    long stop = Math.min(log.end(), position + limit);
    // A deletion walks all retained versions of its key, of which a lock has many.
    Set<ByteBuffer> done = new HashSet<>();
    while (position < stop && log.get(position).modRevision() <= upTo) {
      Version version = log.get(position);
      if (!version.isTombstone()) {
        freeBefore(version);
      } else if (done.add(ByteBuffer.wrap(version.key()))) {
        compactKey(version.key(), upTo);
      }
      position++;
    }
    next = position;
    if (position == log.end() || log.get(position).modRevision() > upTo) {
      completedRevision = upTo;
    }
    log.dropBefore(Math.min(position, log.firstFrom(upTo)));
  }

  private void freeBefore(Version kept) {
    // Every link is cut, so that a response which refers to one version retains no others.
    Version newer = kept;
    for (Version freed = kept.previous(); freed != null; freed = freed.previous()) {
      size.free(freed);
      newer.dropPrevious();
      newer = freed;
    }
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
    freeBefore(kept);
    if (kept.isTombstone()) {
      size.free(kept);
      if (kept.modRevision() == upTo) {
        tombstoneBytes += kept.bytes() + StoreSize.paddingBytes(key);
      }
      if (after == null) {
        index.remove(key, Objects.requireNonNull(newest));
        deleted.onRemoved(key);
        size.addOverhead(-StoreSize.paddingBytes(key));
      } else {
        after.dropPrevious();
      }
    }
  }
}
