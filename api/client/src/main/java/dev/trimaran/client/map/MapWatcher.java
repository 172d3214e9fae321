package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.kv.StoreHistory;
import dev.trimaran.client.session.Worker;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers a map's entries and changes to one listener. Other threads use only its futures. */
final class MapWatcher implements Worker.Step {
  private static final Logger LOG = LoggerFactory.getLogger(MapWatcher.class);

  /** Receives the encoded entries. */
  interface Listener {
    void changed(KeyValue entry, boolean isRemoved, long revision);
  }

  /** Completes when the first attempt to list the map has succeeded or failed. */
  final CompletableFuture<Boolean> firstListing = new CompletableFuture<>();

  final CompletableFuture<Boolean> caughtUp = new CompletableFuture<>();

  private final Store store;
  private final MapLayout<?, ?> layout;
  private final Listener listener;

  private final Queue<Event> pending = new ArrayDeque<>();

  /** The keys that exist according to the delivered changes, with their fingerprints. */
  private final Map<ByteString, Long> keys = new HashMap<>();

  /** The delivered and the pending changes together yield the map at this revision. */
  private long revision;

  /** The highest delivered revision. A restore can bring back entries with lower revisions. */
  private long deliveredRevision;

  /** The store that {@link #revision} belongs to. */
  private StoreHistory.Mark source;

  private boolean wasDisconnected;

  MapWatcher(Store store, MapLayout<?, ?> layout, Listener listener) {
    this.store = store;
    this.layout = layout;
    this.listener = listener;
    source = store.history().mark();
  }

  /** Another store can have another value at the same revision. */
  private static long fingerprint(KeyValue entry) {
    var checksum = new CRC32C();
    checksum.update(entry.getValue().asReadOnlyByteBuffer());
    return Long.rotateLeft(entry.getModRevision(), Integer.SIZE) ^ checksum.getValue();
  }

  /**
   * Queues the difference to the current entries. No changes may be pending. A failure changes
   * nothing.
   */
  private void list() {
    StoreHistory.Mark before = store.history().mark();
    var listing = new Listing(store, layout.range());
    List<KeyValue> changed = new ArrayList<>();
    Set<ByteString> removed = new HashSet<>(keys.keySet());
    listing.forEachRemaining(entry -> {
      removed.remove(entry.getKey());
      if (fingerprint(entry) != keys.getOrDefault(entry.getKey(), 0L)) {
        changed.add(entry);
      }
    });
    revision = listing.revision();
    source = before;
    changed.sort(Comparator.comparingLong(KeyValue::getModRevision));
    changed.forEach(entry -> pending.add(Event.newBuilder().setKv(entry).build()));
    for (ByteString key : removed) {
      pending.add(
          Event.newBuilder()
              .setType(Event.EventType.DELETE)
              .setKv(KeyValue.newBuilder().setKey(key).setModRevision(revision))
              .build());
    }
  }

  /**
   * Returns whether the store can continue after {@link #revision}. A store that was created again
   * has its old ID, and may already have passed that revision, so after a disconnection the entries
   * are compared.
   */
  private boolean canResume() {
    if (revision == 0) {
      return false;
    }
    long current = store.get(layout.prefix()).getHeader().getRevision();
    if (source.replaced().isDone()) {
      return false;
    }
    try {
      if (current >= revision && (!wasDisconnected || entriesAt(revision).equals(keys))) {
        return true;
      }
      store.history().replace(source, layout.prefix().toStringUtf8() + " has another history");
    } catch (TrimaranException e) {
      if (!Store.is(e, EtcdError.COMPACTED)) {
        throw e;
      }
    }
    return false;
  }

  private Map<ByteString, Long> entriesAt(long past) {
    Map<ByteString, Long> entries = new HashMap<>();
    new Listing(store, layout.range().setRevision(past))
        .forEachRemaining(entry -> entries.put(entry.getKey(), fingerprint(entry)));
    return entries;
  }

  @Override
  public void run(Worker worker) throws InterruptedException {
    if (!deliverPending(worker)) {
      return;
    }
    try {
      if (!canResume()) {
        list();
      }
      firstListing.complete(true);
    } catch (RuntimeException | Error e) {
      wasDisconnected = true;
      firstListing.completeExceptionally(e);
      throw e;
    }
    wasDisconnected = true;
    var request =
        WatchCreateRequest.newBuilder()
            .setKey(layout.prefix())
            .setRangeEnd(layout.end())
            .setStartRevision(revision)
            .setProgressNotify(true);
    try (var buffer = WatchBuffer.open(store.client(), request.build(), source.replaced())) {
      while (deliverPending(worker)) {
        caughtUp.complete(true);
        Optional<WatchResponse> response = buffer.take();
        if (response.isEmpty()) {
          wasDisconnected = !buffer.hasOverflowed();
          buffer.failure().ifPresent(this::recover);
          return;
        }
        worker.recovered();
        pending.addAll(response.get().getEventsList());
        revision = Math.max(revision, response.get().getHeader().getRevision());
        store.history().advance(source, response.get().getHeader());
      }
    }
  }

  private void recover(KvException failure) {
    if (!EtcdError.COMPACTED.matches(failure)) {
      throw store.error(failure);
    }
    revision = 0;
  }

  /** Returns false if the watch was closed. */
  private boolean deliverPending(Worker worker) {
    while (!worker.isStopped() && !pending.isEmpty()) {
      Event event = pending.remove();
      try {
        deliver(event.getKv(), event.getType() == Event.EventType.DELETE);
      } catch (Exception | Error e) {
        if (!worker.isStopped()) {
          LOG.error(
              "A watch skips the change of {} at revision {}",
              event.getKv().getKey().toStringUtf8(),
              event.getKv().getModRevision(),
              e);
        }
      }
      var _ = Thread.interrupted(); // The listener may have set the status.
    }
    return !worker.isStopped();
  }

  private void deliver(KeyValue entry, boolean isRemoved) {
    if (isRemoved) {
      keys.remove(entry.getKey());
    } else {
      keys.put(entry.getKey(), fingerprint(entry));
    }
    deliveredRevision = Math.max(deliveredRevision, entry.getModRevision());
    listener.changed(entry, isRemoved, deliveredRevision);
  }
}
