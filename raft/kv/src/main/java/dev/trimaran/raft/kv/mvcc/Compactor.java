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
 */
final class Compactor {

  private final ConcurrentNavigableMap<byte[], Version> index;
  private final RevisionLog log;
  private final StoreSize size;
  private volatile long completedRevision = -1;

  /**
   * The position in the revision log at which compaction continues. The log may start before this
   * position, because the log retains the changes of the compacted revision.
   */
  private long next;

  Compactor(ConcurrentNavigableMap<byte[], Version> index, RevisionLog log, StoreSize size) {
    this.index = index;
    this.log = log;
    this.size = size;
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
    // Compacting a key walks all its retained versions, of which a lock or a counter has many.
    Set<ByteBuffer> done = new HashSet<>();
    while (position < stop && log.get(position).modRevision() <= upTo) {
      byte[] key = log.get(position).key();
      if (done.add(ByteBuffer.wrap(key))) {
        compactKey(key, upTo);
      }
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
    // Every link is cut, so that a response which refers to one version retains no others.
    Version newer = kept;
    for (Version freed = kept.previous(); freed != null; freed = freed.previous()) {
      size.free(freed);
      newer.dropPrevious();
      newer = freed;
    }
    if (kept.isTombstone()) {
      size.free(kept);
      if (after == null) {
        index.remove(key, Objects.requireNonNull(newest));
        size.addOverhead(-StoreSize.paddingBytes(key));
      } else {
        after.dropPrevious();
      }
    }
  }
}
