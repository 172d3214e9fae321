package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.kv.model.KvCounters;
import dev.trimaran.raft.kv.mvcc.Version.Lineage;
import dev.trimaran.raft.kv.mvcc.Version.Revision;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores all versions of all keys. There is a single writer thread, which calls {@link #publish}
 * after each batch of commands to make the changes visible to readers.
 *
 * <p>Readers share a read-write lock. Its write lock is acquired only to restore a snapshot and,
 * briefly, to free compacted versions. A long-running read <em>pins</em> its revision, which
 * prevents compaction from freeing the versions that the read needs.
 */
public final class MvccStore {

  /** The revision of an empty store, as in etcd. */
  public static final long FIRST_REVISION = 1;

  /** The number of keys that a scan visits before it lets a waiting compaction acquire the lock. */
  private static final int SCAN_SLICE_KEYS = 1024;

  /**
   * The maximum time that {@link #compactSome} waits for readers to release the lock. After this
   * time, it returns without freeing anything.
   */
  private static final long MAX_WAIT_MS = 2;

  private final ConcurrentNavigableMap<byte[], Version> index =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
  private final RevisionLog log = new RevisionLog();
  private final ReentrantReadWriteLock compactionLock = new ReentrantReadWriteLock();
  private final StoreSize size = new StoreSize();
  private final AtomicLong liveKeys = new AtomicLong();
  private final KvCounters counters = new KvCounters();
  private final Pins pins = new Pins();
  private final DeletedRanges deleted = new DeletedRanges(index, log);
  private final Compactor compactor = new Compactor(index, log, size, deleted);

  /**
   * The latest revision that the writer has created. It is ahead of {@link #published} while a
   * batch of commands is being applied. The invariant {@code published <= current} holds except
   * during a restore.
   */
  private long current = FIRST_REVISION;

  private volatile long published = FIRST_REVISION;
  private volatile long publishedEnd;
  private volatile long compacted = -1;

  /** The revision after the last one that {@link #limitTombstones} has discarded. */
  private volatile long afterDropped = -1;

  /** The number of times that the store's contents have been replaced by a snapshot. */
  private volatile long restoreCount;

  // ---- methods that any thread may call

  /** Returns the revision that readers see. */
  public long revision() {
    return published;
  }

  /** Returns the oldest readable revision, or -1 before the first compaction. */
  public long compactedRevision() {
    return compacted;
  }

  /** Returns the oldest revision at which a watch can start. */
  public long firstWatchableRevision() {
    return Math.max(compacted, afterDropped);
  }

  /** Returns the size of the stored keys and values in bytes, including their overhead. */
  public long sizeBytes() {
    return size.bytes();
  }

  /** Returns the heap that keys take beyond {@link #sizeBytes}. */
  public long overheadBytes() {
    return size.overheadBytes();
  }

  /**
   * Returns the total size of the versions that have ever been discarded. A reader that refers to
   * versions keeps at most the growth of this number alive.
   */
  public long freedBytes() {
    return size.freedBytes();
  }

  /** Returns the number of live keys at the writer's revision. */
  public long keyCount() {
    return liveKeys.get();
  }

  public KvCounters counters() {
    return counters;
  }

  /**
   * Runs {@code reading} under the read lock, so that compaction cannot free the versions that it
   * reads. If a snapshot is restored during a long scan, the result is discarded and {@code
   * reading} runs again.
   *
   * @param reading the function to run; its argument is the revision that readers currently see
   */
  public <R> R read(LongFunction<R> reading) {
    while (true) {
      compactionLock.readLock().lock();
      try {
        long restoreCountAtStart = restoreCount;
        R result = reading.apply(published);
        if (restoreCount == restoreCountAtStart) {
          return result;
        }
      } finally {
        compactionLock.readLock().unlock();
      }
    }
  }

  /** Returns the number of times that the store's contents have been replaced by a snapshot. */
  public long restoreCount() {
    return restoreCount;
  }

  /** A callback that receives the versions found by a scan. */
  @FunctionalInterface
  public interface Visitor {

    /** Processes one version, and returns whether the scan should continue. */
    boolean visit(Version version);
  }

  /**
   * Visits the keys in {@code span} as they were at {@code revision}, in key order. Deleted keys
   * are skipped.
   */
  public void scan(KeySpan span, long revision, Visitor visitor) {
    if (span.isSingleKey()) {
      Version only = Version.atOrBefore(index.get(span.key()), revision);
      if (only != null && !only.isTombstone()) {
        visitor.visit(only);
      }
      return;
    }
    int visited = 0;
    Pins.Pin pin = null;
    try {
      for (Version newest : deleted.candidates(span, revision)) {
        if (++visited % SCAN_SLICE_KEYS == 0) {
          pin = pin == null ? pins.add(revision) : pin;
          yieldToCompaction();
        }
        Version version = Version.atOrBefore(newest, revision);
        if (version != null && !version.isTombstone() && !visitor.visit(version)) {
          return;
        }
      }
    } finally {
      if (pin != null) {
        pin.close();
      }
    }
  }

  /**
   * Visits the keys in {@code span} like {@link #scan}, but also visits the tombstones that the
   * scan examines, which always include the span's first key. The read lock is held throughout, so
   * the visitor must end the scan soon.
   */
  public void scanWithTombstones(KeySpan span, long revision, Visitor visitor) {
    for (Version newest : deleted.candidates(span, revision)) {
      Version version = Version.atOrBefore(newest, revision);
      if (version != null && !visitor.visit(version)) {
        return;
      }
    }
  }

  /**
   * Returns whether a scan would examine more than {@code limit} keys, including deleted keys.
   *
   * @param revision the revision of the scan, or 0 for the current revision
   */
  public boolean hasMoreKeysThan(KeySpan span, long revision, int limit) {
    return read(now -> {
      Iterator<Version> keys = deleted.candidates(span, revision > 0 ? revision : now).iterator();
      for (int skipped = 0; skipped < limit && keys.hasNext(); skipped++) {
        keys.next();
      }
      return keys.hasNext();
    });
  }

  /**
   * Briefly releases the read lock if compaction is waiting for the lock. The caller must hold a
   * pin.
   */
  private void yieldToCompaction() {
    if (compactionLock.hasQueuedThreads() && compactionLock.getReadHoldCount() == 1) {
      compactionLock.readLock().unlock();
      compactionLock.readLock().lock();
    }
  }

  /**
   * Visits the newest version of each key, including tombstones and versions that have not been
   * published yet.
   */
  public void scanNewest(Visitor visitor) {
    for (Version newest : index.values()) {
      if (!visitor.visit(newest)) {
        return;
      }
    }
  }

  /** Returns the newest version of each key, in key order. The caller must hold a pin. */
  public Iterator<Version> newest() {
    return index.values().iterator();
  }

  /** Returns the position in the revision log of the first change at or after {@code revision}. */
  public long positionOf(long revision) {
    return Math.min(log.firstFrom(revision), publishedEnd);
  }

  /** Returns the position in the revision log that follows the last published change. */
  public long publishedEnd() {
    return publishedEnd;
  }

  /**
   * Returns the change at the given position of the revision log. The position must be at least a
   * value returned by {@link #positionOf}, and less than {@link #publishedEnd}.
   */
  public Version change(long position) {
    return log.get(position);
  }

  // ---- methods for the writer thread

  /** Returns the writer's revision, which readers may not see yet. */
  public long writerRevision() {
    return current;
  }

  /** Starts the write transaction for the next revision. Only one may be open at a time. */
  public WriteTransaction begin() {
    return new WriteTransaction(this, current + 1);
  }

  /** Makes all changes so far visible to readers. */
  public void publish() {
    publishedEnd = log.end();
    published = current;
  }

  /**
   * Compacts the store at {@code revision}, so that reads at earlier revisions are rejected from
   * now on. Memory is freed by later calls to {@link #compactSome}.
   */
  public void compact(long revision) {
    Checks.that(
        revision > compacted && revision <= current,
        "the compaction revision must be after the previous compaction and not in the future");
    compacted = revision;
  }

  /** Skips to a higher revision, and compacts the store at the new revision. */
  public void raiseRevision(LongUnaryOperator raise) {
    current = raise.applyAsLong(current);
    compact(current);
  }

  /**
   * Frees up to {@code limit} changes that compaction made unreachable. Changes that a reader or a
   * pin still needs are not freed.
   *
   * @return whether more changes remain to be freed
   */
  public boolean compactSome(int limit) {
    if (isCompacted()) {
      return false;
    }
    if (!lockForCompaction()) {
      return true;
    }
    try {
      // Recompute the bound, because a scan may have added a pin before it released the lock.
      compactor.compact(freeableRevision(), limit);
    } finally {
      compactionLock.writeLock().unlock();
    }
    return !isCompacted();
  }

  /**
   * Returns the heap of the keys that the compacted revision has deleted. They no longer count
   * toward the quota, but stay for watches, unless they need more than {@code maxBytes}.
   */
  public long limitTombstones(long maxBytes) {
    if (compactor.tombstoneBytes() > maxBytes && isCompacted() && lockForCompaction()) {
      try {
        afterDropped = compactor.dropTombstones() + 1;
      } finally {
        compactionLock.writeLock().unlock();
      }
    }
    return compactor.tombstoneBytes();
  }

  private boolean lockForCompaction() {
    try {
      return compactionLock.writeLock().tryLock(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private long freeableRevision() {
    return Math.min(Math.min(compacted, published), pins.lowest());
  }

  /**
   * Returns whether all compacted versions have been freed, apart from pinned ones. Any thread may
   * call this method.
   */
  public boolean isCompacted() {
    return !compactor.hasPendingWork(freeableRevision());
  }

  /**
   * Prevents compaction from freeing the versions visible at {@code revision} until the returned
   * pin is closed.
   */
  public Pins.Pin pin(long revision) {
    return pins.add(revision);
  }

  /** An action that replaces the store's contents with a snapshot. */
  @FunctionalInterface
  public interface RestoreAction {
    void run() throws java.io.IOException;
  }

  /** Runs {@code restoring} with all readers locked out. */
  public void runExclusively(RestoreAction restoring) throws java.io.IOException {
    compactionLock.writeLock().lock();
    try {
      restoring.run();
    } finally {
      compactionLock.writeLock().unlock();
    }
  }

  /** Removes all data in preparation for restoring a snapshot. */
  public void clear() {
    restoreCount++;
    index.clear();
    deleted.clear();
    log.dropBefore(log.end());
    compactor.reset();
    size.clear();
    afterDropped = -1;
    liveKeys.set(0);
    current = FIRST_REVISION;
    compacted = -1;
  }

  /**
   * Restores one version. The versions of a key must be restored from oldest to newest. Call {@link
   * #finishRestore} after the last version.
   */
  public void restore(byte[] key, byte @Nullable [] value, long[] numbers) {
    Version before = index.get(key);
    var at = new Revision(numbers[0], (int) numbers[1]);
    var lineage = new Lineage(numbers[2], numbers[3], numbers[4]);
    ByteBuffer buffer = value == null ? null : ByteBuffer.wrap(value);
    Version version = Version.of(before == null ? key : before.key(), buffer, at, lineage, before);
    index(version);
    size.add(version);
  }

  /** Completes a restore by rebuilding the revision log. */
  public void finishRestore(long revision, long compactedRevision) {
    current = revision;
    compacted = compactedRevision;
    var all = new java.util.ArrayList<Version>();
    for (Version newest : index.values()) {
      for (Version v = newest; v != null; v = v.previous()) {
        all.add(v);
      }
    }
    all.sort(Version.BY_REVISION);
    all.forEach(log::append);
    recordDeletions(all.size());
    publish();
  }

  /** Returns the newest version of a key, even if it is not published. This takes no lock. */
  public @Nullable Version newest(byte[] key) {
    return index.get(key);
  }

  void add(Version version) {
    index(version);
    log.append(version);
    size.add(version);
  }

  private void index(Version version) {
    Version before = index.put(version.key(), version);
    if (before == null) {
      size.addOverhead(StoreSize.paddingBytes(version.key()));
    }
    boolean existed = before != null && !before.isTombstone();
    if (existed == version.isTombstone()) {
      liveKeys.addAndGet(existed ? -1 : 1);
    }
    if (!existed && !version.isTombstone()) {
      deleted.onCreated(version.key());
    }
  }

  /** Lets scans skip the keys that the latest {@code changes} have deleted. */
  void recordDeletions(int changes) {
    for (long position = log.end() - changes; position < log.end(); position++) {
      Version change = log.get(position);
      if (change.isTombstone()) {
        deleted.add(change.key());
      }
    }
  }

  void finishRevision(long revision) {
    Checks.that(revision == current + 1, "the revision must increase by one", current, revision);
    current = revision;
  }
}
