package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.kv.mvcc.MvccStore;
import dev.trimaran.raft.kv.mvcc.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/**
 * Dispatches changes to all watches of a node. Each watch delivers its events to a {@link
 * WatchSink}.
 *
 * <p>A <em>synced</em> watch is up to date and receives events as commands are applied. An
 * <em>unsynced</em> watch lags behind, and catches up by reading the store's revision log in
 * portions of limited size, called <em>slices</em>. The hub holds its lock for one batch of applied
 * commands or for one slice at a time.
 */
public final class WatchHub {

  /**
   * The maximum number of watches that catch up in the same slice. Each change is read only once
   * for all these watches.
   */
  private static final int MAX_WATCHES_PER_SLICE = 256;

  /**
   * The target size of the keys and values in one slice, in bytes. A slice can be larger, because
   * it always includes all changes of a revision.
   */
  private static final long SLICE_BYTES = 1 << 20;

  /**
   * The number of bytes after which a slice sends no more, and the remaining watches wait for a
   * later slice. This limit matters when many watches need the same large revision.
   */
  private static final long MAX_SENT_BYTES = 8 * SLICE_BYTES;

  /**
   * The maximum number of changes that all watches of a batch or a slice collect together. A larger
   * revision is read for one watch at a time.
   */
  private static final int MAX_GATHERED = 1 << 17;

  private final MvccStore store;

  /**
   * Guards the state of this hub. The lock is fair, so a write waits for at most one slice, no
   * matter how many watches are catching up.
   */
  private final ReentrantLock lock = new ReentrantLock(true);

  private final WatchIndex synced = new WatchIndex();
  private final WatchIndex unsynced = new WatchIndex();
  private final List<Watcher> touched = new ArrayList<>();
  private final List<Watcher> overflowed = new ArrayList<>();
  private volatile Runnable catchUpWanted = () -> {};

  /**
   * The position in the revision log up to which events have been sent to synced watches. {@link
   * #sentRevision} is the corresponding revision.
   */
  private long sentPosition;

  private long sentRevision = MvccStore.FIRST_REVISION;

  /**
   * The number of snapshot restores ({@link MvccStore#restoreCount}) that this hub has processed.
   * The value lags behind the store's count between a restore and the call to {@link #onRestored}.
   */
  private long restoreCount;

  /** The total number of bytes collected by the watches of the current slice. */
  private long sliceBytes;

  /** The total number of changes collected by the watches of the current batch or slice. */
  private int gatheredChanges;

  public WatchHub(MvccStore store) {
    this.store = store;
  }

  /**
   * Sets the callback that requests a run of {@link #catchUp}. The callback may be called on any
   * thread and must not block.
   */
  public void onCatchUpWanted(Runnable wake) {
    catchUpWanted = wake;
  }

  /** Adds a watch; {@code sink} receives its events from now on, in order. */
  public Watcher register(WatchSpec spec, WatchSink sink) {
    Watcher watch = new Watcher(spec, sink);
    long start = spec.startRevision();
    lock.lock();
    try {
      if (start == 0 || start > sentRevision) {
        watch.next = Math.max(start, sentRevision + 1);
        synced.add(watch);
      } else {
        watch.next = start;
        unsynced.add(watch);
        catchUpWanted.run();
      }
    } finally {
      lock.unlock();
    }
    return watch;
  }

  /** Cancels a watch. Its sink receives nothing after this method returns. */
  public void cancel(Watcher watch) {
    lock.lock();
    try {
      synced.remove(watch);
      unsynced.remove(watch);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Calls {@code report} with the revision up to which all the given watches have received every
   * event. The call is skipped if a watch lags behind. It is also skipped if a watch starts at a
   * future revision, because a client that resumed from the reported revision would receive events
   * from before its start revision.
   *
   * @param report called under the hub's lock, so that the report cannot overtake any event
   */
  public void progress(Collection<Watcher> watches, LongConsumer report) {
    lock.lock();
    try {
      if (watches.stream()
          .allMatch(watch -> synced.all().contains(watch) && watch.next <= sentRevision + 1)) {
        report.accept(sentRevision);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Requests a catch-up run. Called when a sink that was full can accept events again. */
  public void wake() {
    catchUpWanted.run();
  }

  /**
   * Returns two counts for metrics: the total number of watches, and the number of unsynced
   * watches.
   */
  public int[] counts() {
    lock.lock();
    try {
      return new int[] {synced.all().size() + unsynced.all().size(), unsynced.all().size()};
    } finally {
      lock.unlock();
    }
  }

  // ---- methods for the thread that applies commands

  /**
   * Sends the events of the latest batch of commands to the synced watches. Called after the store
   * has published the batch.
   */
  public void onPublished() {
    lock.lock();
    try {
      long end = store.publishedEnd();
      long compacted = store.compactedRevision();
      gatheredChanges = 0;
      for (long at = sentPosition; at < end && !synced.all().isEmpty(); at++) {
        Change change = Change.of(store.change(at), compacted);
        synced.covering(change.version().key(), watch -> offer(watch, change));
        overflowed.forEach(this::lag);
        overflowed.clear();
      }
      sentPosition = end;
      sentRevision = store.revision();
      sendOrLag();
      touched.clear();
    } finally {
      lock.unlock();
    }
  }

  private void offer(Watcher watch, Change change) {
    if (!watch.gather(change)) {
      return;
    }
    if (watch.gathered.size() == 1) {
      touched.add(watch);
    }
    gatheredChanges++;
    if (gatheredChanges > MAX_GATHERED) {
      gatheredChanges -= watch.gathered.size();
      overflowed.add(watch);
    }
  }

  /**
   * Sends the collected events. If the sink is full, the events are discarded, and the watch
   * becomes unsynced so that it reads them from the revision log later. A sink with room is never
   * delayed, because a compaction could then cancel its watch.
   */
  private void sendOrLag() {
    for (Watcher watch : touched) {
      if (watch.gathered.isEmpty() || !watch.trySend(sentRevision)) {
        lag(watch);
      }
    }
  }

  private void lag(Watcher watch) {
    watch.rewind();
    synced.remove(watch);
    unsynced.add(watch);
    catchUpWanted.run();
  }

  /**
   * Marks every watch as unsynced after a snapshot has replaced the whole state. Each watch then
   * looks up its position in the new revision log.
   */
  public void onRestored() {
    lock.lock();
    try {
      for (Watcher watch : List.copyOf(synced.all())) {
        watch.next = Math.max(watch.next, sentRevision + 1);
        synced.remove(watch);
        unsynced.add(watch);
      }
      sentPosition = store.publishedEnd();
      sentRevision = store.revision();
      restoreCount = store.restoreCount();
    } finally {
      lock.unlock();
    }
    catchUpWanted.run();
  }

  // ---- catching up

  /**
   * Processes one slice of up to {@code limit} changes. The slice serves the first unsynced watch
   * whose sink is ready, together with other watches that need the same changes.
   *
   * @return whether calling this method again immediately could make progress
   */
  public boolean catchUp(int limit) {
    lock.lock();
    try {
      return store.<Boolean>read(_ -> {
        if (store.restoreCount() != restoreCount) {
          return false; // a restore is in progress, and restored() will reposition the watches
        }
        for (Watcher watch : unsynced.all()) {
          if (watch.neededBytes > watch.sink.maxBytes()) {
            unsynced.remove(watch);
            watch.sink.compacted(
                watch, Math.max(watch.next + 1, store.compactedRevision()), sentRevision);
            return true;
          }
          if (watch.sink.hasRoom(watch.neededBytes)) {
            catchUp(watch, limit);
            return true;
          }
        }
        return false;
      });
    } finally {
      lock.unlock();
    }
  }

  private void catchUp(Watcher first, int limit) {
    long compacted = store.compactedRevision();
    if (first.next < store.firstWatchableRevision()) {
      unsynced.remove(first);
      first.sink.compacted(first, store.firstWatchableRevision(), sentRevision);
      return;
    }
    if (first.next > sentRevision) {
      unsynced.remove(first);
      synced.add(first);
      return;
    }
    long at = store.positionOf(first.next);
    long stop = Math.min(sentPosition, at + limit);
    List<Watcher> slice =
        selectSlice(first, stop < sentPosition ? store.change(stop).modRevision() : sentRevision);
    long revision = first.next;
    // After a denial, the slice ends with the first revision, which is known to fit.
    long maxBytes = first.neededBytes > 0 ? 1 : SLICE_BYTES;
    WatchIndex readers = WatchIndex.of(slice);
    sliceBytes = 0;
    gatheredChanges = 0;
    while (at < sentPosition
        && ((at < stop && sliceBytes < maxBytes) || store.change(at).modRevision() == revision)) {
      Change change = Change.of(store.change(at++), compacted);
      revision = change.version().modRevision();
      readers.covering(change.version().key(), watch -> gather(watch, change));
      while (gatheredChanges > MAX_GATHERED && slice.size() > 1) {
        Watcher last = slice.removeLast();
        gatheredChanges -= last.gathered.size();
        last.rewind();
        readers.remove(last);
      }
    }
    boolean finished = at >= sentPosition;
    send(slice, finished ? sentRevision : revision, finished);
  }

  private void gather(Watcher watch, Change change) {
    if (watch.gather(change)) {
      gatheredChanges++;
      sliceBytes += Version.OVERHEAD_BYTES + change.encodedBytes(watch.spec.prevKv());
    }
  }

  /**
   * Selects the watches for a slice. A watch is selected if its sink is ready and the next revision
   * that it needs is between {@code first.next} and {@code last}, inclusive.
   */
  private List<Watcher> selectSlice(Watcher first, long last) {
    List<Watcher> slice = new ArrayList<>();
    for (Watcher watch : unsynced.all()) {
      if (watch.next >= first.next && watch.next <= last && watch.sink.hasRoom(watch.neededBytes)) {
        slice.add(watch);
        if (slice.size() == MAX_WATCHES_PER_SLICE) {
          break;
        }
      }
    }
    return slice;
  }

  /**
   * Sends the events that the watches of a slice have collected. Once the limit set by {@link
   * #MAX_SENT_BYTES} is exceeded, the remaining watches discard their events. They keep their place
   * in the queue and read those events again in a later slice.
   */
  private void send(List<Watcher> slice, long upTo, boolean finished) {
    long sent = 0;
    for (Watcher watch : slice) {
      long bytes = watch.gatheredBytes;
      if (bytes > 0 && (sent >= MAX_SENT_BYTES || !watch.trySend(sentRevision))) {
        watch.rewind();
        continue;
      }
      sent += bytes;
      watch.neededBytes = 0;
      watch.next = Math.max(watch.next, upTo + 1);
      if (finished) {
        unsynced.remove(watch);
        synced.add(watch);
      } else {
        unsynced.moveToEnd(watch);
      }
    }
  }
}
