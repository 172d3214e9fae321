package dev.trimaran.client.session;

import com.google.protobuf.ByteString;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.Watch;
import dev.trimaran.raft.client.WatchListener;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Waits until a read may be outdated. The caller then reads again, so an early return is harmless.
 */
public final class KeyChange implements WatchListener {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final CompletableFuture<Boolean> changed = new CompletableFuture<>();
  private final long readRevision;

  private final Predicate<List<Event>> endsWait;

  private KeyChange(long readRevision, Predicate<List<Event>> endsWait) {
    this.endsWait = endsWait;
    this.readRevision = readRevision;
  }

  /**
   * Returns a watch for the changes of a key after a read. A compaction at exactly the start
   * revision can hide a deletion in that revision, so the watch starts at the revision of the read
   * itself.
   */
  public static WatchCreateRequest.Builder after(long readRevision, ByteString key) {
    return WatchCreateRequest.newBuilder().setKey(key).setStartRevision(readRevision);
  }

  /** Waits for an event after the start revision, a failed watch, {@code stop}, or the timeout. */
  public static void await(
      Store store, WatchCreateRequest.Builder request, CompletableFuture<?> stop, long nanos)
      throws InterruptedException {
    await(store, request, stop, nanos, events -> true);
  }

  /**
   * Waits on while {@code endsWait} rejects the events. It receives whole revisions, and must not
   * block.
   */
  public static void await(
      Store store,
      WatchCreateRequest.Builder request,
      CompletableFuture<?> stop,
      long nanos,
      Predicate<List<Event>> endsWait)
      throws InterruptedException {
    var listener = new KeyChange(request.getStartRevision(), endsWait);
    Watch watch = store.client().watch(request.build(), listener);
    try {
      Store.completes(
          CompletableFuture.anyOf(listener.changed, stop, store.history().mark().replaced()),
          nanos);
    } finally {
      watch.close();
      listener.changed.complete(true); // Detaches from stop.
    }
  }

  @Override
  public void response(WatchResponse response) {
    List<Event> events =
        response.getEventsList().stream()
            .filter(event -> event.getKv().getModRevision() > readRevision)
            .toList();
    if (!events.isEmpty() && !changed.isDone() && endsWait.test(events)) {
      changed.complete(true);
    }
  }

  /** The revision of the read means nothing to a store that has been replaced. */
  @Override
  public void resumed() {
    changed.complete(true);
  }

  /** The caller's next read recovers from a compaction, and reports a lasting failure. */
  @Override
  public void ended(KvException failure) {
    var _ = changed.completeOnTimeout(true, RETRY_NANOS, TimeUnit.NANOSECONDS);
  }
}
