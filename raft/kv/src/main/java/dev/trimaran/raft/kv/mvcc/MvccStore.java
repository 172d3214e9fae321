package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.kv.model.KvCounters;
import dev.trimaran.raft.kv.mvcc.Version.Lineage;
import dev.trimaran.raft.kv.mvcc.Version.Revision;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stores all versions of all keys. A single thread writes, and calls {@link #publish} after each
 * batch of commands to make the changes visible to readers.
 *
 * <p>Readers hold a shared lock. Only compaction and snapshot restores acquire this lock
 * exclusively, and compaction holds it only briefly. A long-running read <em>pins</em> its
 * revision, which prevents compaction from freeing the versions that the read needs.
 */
public final class MvccStore {

  /** The revision of an empty store, as in etcd. */
  public static final long FIRST_REVISION = 1;

  /** The number of keys that a scan visits before it yields to compaction. */
  private static final int SLICE = 1024;

  /** How long compaction waits for readers before it defers its work to the next call. */
  private static final long MAX_WAIT_MS = 2;

  private final ConcurrentNavigableMap<byte[], Version> index =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
  private final RevisionLog log = new RevisionLog();
  private final ReentrantReadWriteLock compacting = new ReentrantReadWriteLock();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong liveKeys = new AtomicLong();
  private final KvCounters counters = new KvCounters();
  private final Pins pins = new Pins();
  private final Compactor compactor = new Compactor(index, log, bytes);

  /**
   * The writer's revision, which is ahead of {@link #published} inside a batch. The invariant
   * {@code published <= current} holds except during a restore.
   */
  private long current = FIRST_REVISION;

  private volatile long published = FIRST_REVISION;
  private volatile long publishedEnd;
  private volatile long compacted = -1;

  /** The number of times that the whole state has been replaced. */
  private volatile long era;

  // ---- any thread

  /** Returns the revision that readers see. */
  public long revision() {
    return published;
  }

  /** Returns the oldest readable revision, or -1 before the first compaction. */
  public long compactedRevision() {
    return compacted;
  }

  /** Returns the size of the stored keys and values in bytes, including their overhead. */
  public long sizeBytes() {
    return bytes.get();
  }

  /** Returns the number of live keys at the writer's revision. */
  public long keyCount() {
    return liveKeys.get();
  }

  public KvCounters counters() {
    return counters;
  }

  /**
   * Runs {@code reading}, and prevents compaction from freeing the versions that are visible to it.
   * If a snapshot replaces the whole state during a long scan, {@code reading} runs again.
   *
   * @param reading receives the published revision
   */
  public <R> R read(LongFunction<R> reading) {
    while (true) {
      compacting.readLock().lock();
      try {
        long eraAtStart = era;
        R result = reading.apply(published);
        if (era == eraAtStart) {
          return result;
        }
      } finally {
        compacting.readLock().unlock();
      }
    }
  }

  /** Returns a counter that increases whenever the whole state is replaced. */
  public long era() {
    return era;
  }

  /** Receives the live versions of a span. */
  @FunctionalInterface
  public interface Visitor {

    /** Returns false to stop. */
    boolean visit(Version version);
  }

  /** Visits the live versions as of {@code revision} in the order of their keys. */
  public void scan(KeySpan span, long revision, Visitor visitor) {
    if (span.single()) {
      Version only = Version.atOrBefore(index.get(span.key()), revision);
      if (only != null && !only.tombstone()) {
        visitor.visit(only);
      }
      return;
    }
    int visited = 0;
    Pins.Pin pin = null;
    try {
      for (Version newest : span.within(index).values()) {
        if (++visited % SLICE == 0) {
          pin = pin == null ? pins.add(revision) : pin;
          yieldToCompaction();
        }
        Version version = Version.atOrBefore(newest, revision);
        if (version != null && !version.tombstone() && !visitor.visit(version)) {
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
   * Briefly releases the read lock if compaction is waiting for the lock. The caller must hold a
   * pin.
   */
  private void yieldToCompaction() {
    if (compacting.hasQueuedThreads() && compacting.getReadHoldCount() == 1) {
      compacting.readLock().unlock();
      compacting.readLock().lock();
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

  /** Returns the position after the last published change. */
  public long publishedEnd() {
    return publishedEnd;
  }

  /**
   * Returns the change at a position between {@link #positionOf} (inclusive) and {@link
   * #publishedEnd} (exclusive).
   */
  public Version change(long position) {
    return log.get(position);
  }

  // ---- the writer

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
   * Rejects further reads before {@code revision}. Later calls to {@link #compactSome} free the
   * versions that are no longer readable.
   */
  public void compact(long revision) {
    Checks.that(
        revision > compacted && revision <= current,
        "the compaction revision must be after the previous compaction and not in the future");
    compacted = revision;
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
      compacting.writeLock().unlock();
    }
    return !isCompacted();
  }

  private boolean lockForCompaction() {
    try {
      return compacting.writeLock().tryLock(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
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
    return !compactor.pending(freeableRevision());
  }

  /**
   * Prevents compaction from freeing the versions visible at {@code revision} until the returned
   * pin is closed.
   */
  public Pins.Pin pin(long revision) {
    return pins.add(revision);
  }

  /** Replaces the whole state. */
  @FunctionalInterface
  public interface Restoring {
    void run() throws java.io.IOException;
  }

  /** Runs {@code restoring} with all readers locked out. */
  public void exclusively(Restoring restoring) throws java.io.IOException {
    compacting.writeLock().lock();
    try {
      restoring.run();
    } finally {
      compacting.writeLock().unlock();
    }
  }

  /** Removes everything, before a restore. */
  public void clear() {
    era++;
    index.clear();
    log.dropBefore(log.end());
    compactor.reset();
    bytes.set(0);
    liveKeys.set(0);
    current = FIRST_REVISION;
    compacted = -1;
  }

  /**
   * Restores one version. The versions of a key must be restored from oldest to newest. Call {@link
   * #restored} after the last version.
   */
  public void restore(byte[] key, byte @Nullable [] value, long[] numbers) {
    Version before = index.get(key);
    var at = new Revision(numbers[0], (int) numbers[1]);
    var lineage = new Lineage(numbers[2], numbers[3], numbers[4]);
    Version version = new Version(before == null ? key : before.key(), value, at, lineage, before);
    index(version);
    bytes.addAndGet(version.bytes());
  }

  /** Completes a restore by rebuilding the revision log. */
  public void restored(long revision, long compactedRevision) {
    current = revision;
    compacted = compactedRevision;
    var all = new java.util.ArrayList<Version>();
    for (Version newest : index.values()) {
      for (Version v = newest; v != null; v = v.previous()) {
        all.add(v);
      }
    }
    all.sort(
        java.util.Comparator.comparingLong(Version::modRevision).thenComparingInt(Version::sub));
    all.forEach(log::append);
    publish();
  }

  @Nullable Version newest(byte[] key) {
    return index.get(key);
  }

  void add(Version version) {
    index(version);
    log.append(version);
    bytes.addAndGet(version.bytes());
  }

  private void index(Version version) {
    Version before = index.put(version.key(), version);
    boolean existed = before != null && !before.tombstone();
    if (existed == version.tombstone()) {
      liveKeys.addAndGet(existed ? -1 : 1);
    }
  }

  void finishRevision(long revision) {
    Checks.that(revision == current + 1, "the revision must increase by one", current, revision);
    current = revision;
  }
}
