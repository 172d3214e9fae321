package dev.trimaran.operations.importer.etcd;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.Watch;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The source's changes after a revision. A watch has no backpressure, so the feed closes its watch
 * when the buffer is full, and opens a new watch once the buffer has been consumed.
 *
 * <p>The watch does not ask for fragments, because etcd 3.4 splits a large response very slowly.
 * The deletion of 100,000 keys would occupy one of the source's processors for minutes.
 */
final class ChangeFeed implements AutoCloseable {

  static final int MAX_BUFFER_BYTES = 8 << 20;

  /** An estimate of the heap that an event needs in addition to its serialized size. */
  private static final int EVENT_OVERHEAD_BYTES = 200;

  private final Store source;
  private final Duration timeout;
  private final boolean includesPrevious;

  /** Every change up to this revision has been returned by {@link #next}. */
  private long revision;

  private @Nullable Buffer buffer;
  private @Nullable Watch watch;

  /**
   * Creates a feed, which connects on first use.
   *
   * @param includesPrevious whether each event has the previous state of its key
   */
  ChangeFeed(Store source, long revision, Duration timeout, boolean includesPrevious) {
    this.source = source;
    this.revision = revision;
    this.timeout = timeout;
    this.includesPrevious = includesPrevious;
  }

  long revision() {
    return revision;
  }

  /**
   * Returns the next events. Call this method only if the source has a revision after {@link
   * #revision}, because a silent watch counts as a failure. Every revision has at least one event.
   */
  List<Event> next() {
    return source.retrying(client -> {
      Buffer current = buffer == null ? open(client) : buffer;
      try {
        return current.take();
      } catch (InterruptedException _) {
        throw ImportJob.interrupted();
      } finally {
        if (current.isExhausted()) {
          close();
        }
      }
    });
  }

  private Buffer open(KvClient client) {
    // Older releases of etcd silently omit the deletions of the compacted revision itself, so the
    // revision before the watch's first revision must still exist.
    var probe = RangeRequest.newBuilder().setKey(Store.ZERO).setCountOnly(true);
    source.page(probe.setRevision(revision).build());
    Buffer opened = new Buffer();
    var request = WatchCreateRequest.newBuilder().setKey(Store.ZERO).setRangeEnd(Store.ZERO);
    request.setStartRevision(revision + 1).setPrevKv(includesPrevious);
    watch = client.watch(request.build(), opened);
    buffer = opened;
    return opened;
  }

  @Override
  public void close() {
    if (watch != null) {
      watch.close();
    }
    watch = null;
    buffer = null;
  }

  /** The events of one watch that have not been consumed. */
  private final class Buffer implements WatchListener {
    private List<Event> events = new ArrayList<>();
    private long bytes;

    private boolean hasOverflowed;
    private boolean hasTimedOut;
    private @Nullable KvException failure;

    @Override
    public synchronized void response(WatchResponse response) {
      if (response.getEventsCount() == 0 || hasOverflowed) {
        return;
      }
      source.noteCluster(response.getHeader());
      hasOverflowed = bytes >= MAX_BUFFER_BYTES;
      if (!hasOverflowed) {
        events.addAll(response.getEventsList());
        bytes +=
            response.getSerializedSize() + (long) EVENT_OVERHEAD_BYTES * response.getEventsCount();
      }
      notifyAll();
    }

    @Override
    public synchronized void ended(KvException reason) {
      failure = reason;
      notifyAll();
    }

    synchronized List<Event> take() throws InterruptedException {
      long deadlineNanos = System.nanoTime() + timeout.toNanos();
      while (events.isEmpty()) {
        if (failure != null && EtcdError.TOO_LARGE.matches(failure)) {
          throw new OutOfSyncException(
              "the source sent more changes at once than the import accepts");
        } else if (failure != null) {
          throw Store.unlessCompacted(failure);
        }
        hasTimedOut = System.nanoTime() - deadlineNanos >= 0;
        if (hasTimedOut) {
          throw TrimaranException.unavailable("the source's watch sends no events", "");
        }
        TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
      }
      List<Event> taken = events;
      events = new ArrayList<>();
      bytes = 0;
      revision = taken.getLast().getKv().getModRevision();
      return taken;
    }

    synchronized boolean isExhausted() {
      return hasTimedOut || events.isEmpty() && (hasOverflowed || failure != null);
    }
  }
}
