package dev.trimaran.raft.kv.mvcc;

import static java.util.Arrays.compareUnsigned;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets scans skip deleted keys. A deleted key stays in the index until it is compacted, so the
 * prefix of a lock or a queue consists almost entirely of such keys.
 *
 * <p>This class records each range of adjacent deleted keys. A range starts and ends with two
 * different keys of the index, and none of its keys is live at the writer's revision. A key in a
 * range can therefore have been live at an earlier revision only if the revision log has a later
 * change of that key.
 *
 * <p>Only the writer changes the ranges. A range needs less heap than its tombstones leave unused
 * of {@link Version#OVERHEAD_BYTES}.
 */
final class DeletedRanges {

  /** Visiting this many keys takes about as long as a search of the index. */
  private static final int MIN_MISSES = 16;

  private final ConcurrentNavigableMap<byte[], Version> index;
  private final RevisionLog log;

  /** Maps the first key of each range to its last key. */
  private final ConcurrentNavigableMap<byte[], byte[]> ranges =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

  DeletedRanges(ConcurrentNavigableMap<byte[], Version> index, RevisionLog log) {
    this.index = index;
    this.log = log;
  }

  void clear() {
    ranges.clear();
  }

  /** Joins a deleted key with its deleted neighbors. Its tombstone must be in the revision log. */
  void add(byte[] key) {
    if (containing(key) != null) {
      return;
    }
    byte[] last = lastDeleted(key);
    if (last != null) {
      byte[] first = firstDeleted(key);
      if (compareUnsigned(first, last) < 0) {
        ranges.put(first, last);
        ranges.subMap(first, false, last, true).clear();
      }
    }
  }

  private byte[] firstDeleted(byte[] key) {
    byte[] first = key;
    Map.Entry<byte[], Version> before = index.lowerEntry(key);
    while (before != null && before.getValue().isTombstone()) {
      Map.Entry<byte[], byte[]> range = containing(before.getKey());
      if (range != null) {
        return range.getKey();
      }
      first = before.getKey();
      before = index.lowerEntry(first);
    }
    return first;
  }

  /** Returns null if the transaction that deleted the key has created it again. */
  private byte @Nullable [] lastDeleted(byte[] key) {
    byte[] last = null;
    for (Version next : index.tailMap(key, true).values()) {
      if (!next.isTombstone()) {
        break;
      }
      byte[] end = ranges.get(next.key());
      if (end != null) {
        return end;
      }
      last = next.key();
    }
    return last;
  }

  /** Splits the range around a new key. This must happen before the key is published. */
  void onCreated(byte[] key) {
    Map.Entry<byte[], byte[]> range = containing(key);
    if (range != null) {
      split(range.getKey(), key, range.getValue());
    }
  }

  /** Shrinks the range that starts or ends with a key that compaction has removed. */
  void onRemoved(byte[] key) {
    Map.Entry<byte[], byte[]> range = containing(key);
    if (range != null
        && (Arrays.equals(key, range.getKey()) || Arrays.equals(key, range.getValue()))) {
      split(range.getKey(), key, range.getValue());
    }
  }

  private void split(byte[] first, byte[] key, byte[] last) {
    byte[] after = Arrays.equals(key, last) ? last : index.higherKey(key);
    if (compareUnsigned(after, last) < 0) {
      ranges.put(after, last);
    }
    byte[] before = Arrays.equals(key, first) ? first : index.lowerKey(key);
    if (compareUnsigned(first, before) < 0) {
      ranges.put(first, before);
    } else {
      ranges.remove(first);
    }
  }

  private Map.@Nullable Entry<byte[], byte[]> containing(byte[] key) {
    Map.Entry<byte[], byte[]> range = ranges.floorEntry(key);
    return range != null && compareUnsigned(key, range.getValue()) <= 0 ? range : null;
  }

  /**
   * Returns the newest version of each key in a span that was live at {@code revision}, and of some
   * of the other keys. The caller must be the writer or hold the store's read lock.
   */
  Iterable<Version> candidates(KeySpan span, long revision) {
    return () -> new Candidates(span, revision);
  }

  /**
   * Returns a key after {@code key} such that no key between the two was live at {@code revision}.
   * Returns null if none is known, or if more than {@code maxChanges} would have to be examined.
   */
  private byte @Nullable [] skipTarget(byte[] key, long revision, int maxChanges) {
    // The range is read first, so that the log contains all of its deletions.
    Map.Entry<byte[], byte[]> range = containing(key);
    if (range == null || Arrays.equals(key, range.getValue())) {
      return null;
    }
    byte[] target = range.getValue();
    long end = log.end();
    for (long position = end - 1; position >= log.start(); position--) {
      Version change = log.get(position);
      if (change.modRevision() <= revision) {
        break;
      }
      if (end - position > maxChanges) {
        return null;
      }
      Version old = change.previous();
      boolean wasLive = old != null && old.modRevision() <= revision && !old.isTombstone();
      if (wasLive
          && compareUnsigned(key, change.key()) < 0
          && compareUnsigned(change.key(), target) < 0) {
        target = change.key();
      }
    }
    return target;
  }

  private final class Candidates implements Iterator<Version> {

    private final KeySpan span;
    private final long revision;
    private Iterator<Version> keys;

    /** The number of deleted keys that have been visited since the last live key or skip. */
    private int misses;

    Candidates(KeySpan span, long revision) {
      this.span = span;
      this.revision = revision;
      this.keys = span.within(index).values().iterator();
    }

    @Override
    public boolean hasNext() {
      return keys.hasNext();
    }

    @Override
    public Version next() {
      Version newest = keys.next();
      misses = newest.isTombstone() ? misses + 1 : 0;
      // The attempts double in distance, so that they cost no more than the keys visited so far.
      if (misses >= MIN_MISSES && Integer.bitCount(misses) == 1) {
        byte[] target = skipTarget(newest.key(), revision, misses);
        if (target != null) {
          keys = new KeySpan(target, span.end()).within(index).values().iterator();
          misses = 0;
        }
      }
      return newest;
    }
  }
}
