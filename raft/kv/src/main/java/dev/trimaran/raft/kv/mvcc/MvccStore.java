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
 * All keys in all versions. One thread writes, and {@link #publish} makes its changes visible to
 * readers, one batch at a time. Readers share a lock; only compaction and a restore take it
 * exclusively, and compaction does so in short slices.
 */
public final class MvccStore {

  /** The revision of an empty store, as etcd counts. */
  public static final long FIRST_REVISION = 1;

  /** Keys that a scan visits before it lets compaction run. */
  private static final int SLICE = 1024;

  /** How long compaction waits for readers before it leaves its work to the next call. */
  private static final long LONGEST_WAIT_MS = 2;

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
   * The writer's revision, which is ahead of {@link #published} inside a batch. Except during a
   * restore {@code published <= current}.
   */
  private long current = FIRST_REVISION;

  private volatile long published = FIRST_REVISION;
  private volatile long publishedEnd;
  private volatile long compacted = -1;

  /** Counts how often the whole state was replaced. */
  private volatile long era;

  // ---- any thread

  /** The revision that readers see. */
  public long revision() {
    return published;
  }

  /** Reads before this revision are refused; -1 before the first compaction. */
  public long compactedRevision() {
    return compacted;
  }

  /** Bytes of keys and values kept, with their overhead. */
  public long sizeBytes() {
    return bytes.get();
  }

  /** The number of keys that exist at the writer's revision. */
  public long keyCount() {
    return liveKeys.get();
  }

  public KvCounters counters() {
    return counters;
  }

  /**
   * Runs {@code reading}, and compacts no version that it can see meanwhile. Runs it again if the
   * whole state was replaced in the middle of a long scan.
   *
   * @param reading receives the published revision
   */
  public <R> R read(LongFunction<R> reading) {
    while (true) {
      compacting.readLock().lock();
      try {
        long begun = era;
        R result = reading.apply(published);
        if (era == begun) {
          return result;
        }
      } finally {
        compacting.readLock().unlock();
      }
    }
  }

  /** Changes when the whole state is replaced. */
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

  /** A long scan with a pin releases the lock for a moment if compaction waits for it. */
  private void yieldToCompaction() {
    if (compacting.hasQueuedThreads() && compacting.getReadHoldCount() == 1) {
      compacting.readLock().unlock();
      compacting.readLock().lock();
    }
  }

  /** Visits the newest version of each key, tombstones included, whatever its revision. */
  public void scanNewest(Visitor visitor) {
    for (Version newest : index.values()) {
      if (!visitor.visit(newest)) {
        return;
      }
    }
  }

  /** The newest versions in the order of their keys, for a caller with a pin. */
  public Iterator<Version> newest() {
    return index.values().iterator();
  }

  /** Position in the order of revisions of the first change at {@code revision} or later. */
  public long positionOf(long revision) {
    return Math.min(log.firstFrom(revision), publishedEnd);
  }

  /** Position after the last published change. */
  public long publishedEnd() {
    return publishedEnd;
  }

  /** The change at a position from {@link #positionOf} to before {@link #publishedEnd}. */
  public Version change(long position) {
    return log.get(position);
  }

  // ---- the writer

  /** The writer's revision, which readers may not see yet. */
  public long writerRevision() {
    return current;
  }

  /** Begins the changes of one revision; at most one is open. */
  public WriteTransaction begin() {
    return new WriteTransaction(this, current + 1);
  }

  /** Makes all changes so far visible to readers. */
  public void publish() {
    publishedEnd = log.end();
    published = current;
  }

  /**
   * Refuses reads before {@code revision} from now on. {@link #compactSome} then frees the versions
   * that only they could see.
   */
  public void compact(long revision) {
    Checks.that(
        revision > compacted && revision <= current,
        "a compaction is after the previous one and not in the future");
    compacted = revision;
  }

  /**
   * Frees up to {@code limit} changes that compaction made unreachable. Frees none while a reader
   * or a pin prevents it.
   *
   * @return whether something is left to do
   */
  public boolean compactSome(int limit) {
    if (isCompacted()) {
      return false;
    }
    if (!lockForCompaction()) {
      return true;
    }
    try {
      // Computed again: a scan may have added a pin and released the lock meanwhile.
      compactor.compact(unneeded(), limit);
    } finally {
      compacting.writeLock().unlock();
    }
    return !isCompacted();
  }

  private boolean lockForCompaction() {
    try {
      return compacting.writeLock().tryLock(LONGEST_WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private long unneeded() {
    return Math.min(Math.min(compacted, published), pins.lowest());
  }

  /**
   * Whether every version is freed that compaction made unreachable and no pin needs; any thread.
   */
  public boolean isCompacted() {
    return !compactor.pending(unneeded());
  }

  /** Keeps everything visible at {@code revision} until the pin is closed. */
  public Pins.Pin pin(long revision) {
    return pins.add(revision);
  }

  /** Replaces the whole state. */
  @FunctionalInterface
  public interface Restoring {
    void run() throws java.io.IOException;
  }

  /** Runs {@code restoring} while no reader reads. */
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
   * Restores one version. The versions of a key must come oldest first, and {@link #restored} ends
   * the restore.
   */
  public void restore(byte[] key, byte @Nullable [] value, long[] numbers) {
    Version before = index.get(key);
    var at = new Revision(numbers[0], (int) numbers[1]);
    var lineage = new Lineage(numbers[2], numbers[3], numbers[4]);
    Version version = new Version(before == null ? key : before.key(), value, at, lineage, before);
    index(version);
    bytes.addAndGet(version.bytes());
  }

  /** Ends a restore: rebuilds the revision log. */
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

  void ended(long revision) {
    Checks.that(revision == current + 1, "revisions go up by one", current, revision);
    current = revision;
  }
}
