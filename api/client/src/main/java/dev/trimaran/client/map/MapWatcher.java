package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.client.kv.Store;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers a map's entries and changes to one listener. After the first listing, only its worker
 * uses it.
 */
final class MapWatcher implements Worker.Step {
  private static final Logger LOG = LoggerFactory.getLogger(MapWatcher.class);

  /** Receives the encoded entries. */
  interface Listener {
    void changed(KeyValue entry, boolean isRemoved, long revision);
  }

  private final Store store;
  private final MapLayout<?, ?> layout;
  private final Listener listener;
  private final Runnable onCaughtUp;
  private final Queue<Event> pending = new ArrayDeque<>();

  /** The keys that exist according to the delivered changes, with their revisions. */
  private final Map<ByteString, Long> keys = new HashMap<>();

  /** The delivered and the pending changes together yield the map at this revision. */
  private long revision;

  /** The highest delivered revision. A restore can bring back entries with lower revisions. */
  private long deliveredRevision;

  MapWatcher(Store store, MapLayout<?, ?> layout, Listener listener, Runnable onCaughtUp) {
    this.store = store;
    this.layout = layout;
    this.listener = listener;
    this.onCaughtUp = onCaughtUp;
  }

  /**
   * Queues the difference to the current entries. No changes may be pending. A failure changes
   * nothing.
   */
  void list() {
    var listing = new Listing(store, layout.range());
    List<KeyValue> changed = new ArrayList<>();
    Set<ByteString> removed = new HashSet<>(keys.keySet());
    listing.forEachRemaining(entry -> {
      removed.remove(entry.getKey());
      if (entry.getModRevision() != keys.getOrDefault(entry.getKey(), 0L)) {
        changed.add(entry);
      }
    });
    revision = listing.revision();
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

  @Override
  public void run(Worker worker) throws InterruptedException {
    if (revision == 0) {
      list();
    }
    var request =
        WatchCreateRequest.newBuilder()
            .setKey(layout.prefix())
            .setRangeEnd(layout.end())
            .setStartRevision(revision)
            .setProgressNotify(true);
    try (var buffer = WatchBuffer.open(store.client(), request.build())) {
      while (deliverPending(worker)) {
        onCaughtUp.run();
        Optional<WatchResponse> response = buffer.take();
        if (response.isEmpty()) {
          buffer.failure().ifPresent(this::recover);
          return;
        }
        worker.recovered();
        for (Event event : response.get().getEventsList()) {
          pending.add(event);
          revision = event.getKv().getModRevision();
        }
      }
    }
  }

  private void recover(KvException failure) {
    if (!EtcdError.COMPACTED.matches(failure)) {
      throw store.error(failure);
    }
    list();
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
      var unused = Thread.interrupted(); // The listener may have set the status.
    }
    return !worker.isStopped();
  }

  private void deliver(KeyValue entry, boolean isRemoved) {
    if (isRemoved) {
      keys.remove(entry.getKey());
    } else {
      keys.put(entry.getKey(), entry.getModRevision());
    }
    deliveredRevision = Math.max(deliveredRevision, entry.getModRevision());
    listener.changed(entry, isRemoved, deliveredRevision);
  }
}
