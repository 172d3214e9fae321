package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.Watcher;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends the responses for one watch of a {@link WatchStream}. */
final class WatchResponder implements WatchSink {

  private final WatchStream stream;
  private final long id;
  private final WatchCreateRequest request;
  private volatile @Nullable Watcher handle;
  private volatile boolean idle = true;

  /** Whether the watch has lost its permission. Set only while the stream's lock is held. */
  private volatile boolean revoked;

  WatchResponder(WatchStream stream, long id, WatchCreateRequest request) {
    this.stream = stream;
    this.id = id;
    this.request = request;
  }

  long id() {
    return id;
  }

  WatchCreateRequest request() {
    return request;
  }

  /** Sends the cancellation as the watch's last response. The stream's lock must be held. */
  void revoke(String reason) {
    revoked = true;
    ServiceContext services = stream.services();
    stream.send(
        WatchResponse.newBuilder()
            .setHeader(services.headers().at(services.reader().revision()))
            .setWatchId(id)
            .setCanceled(true)
            .setCancelReason(reason)
            .build());
  }

  boolean isRevoked() {
    return revoked;
  }

  void registered(Watcher watch) {
    handle = watch;
  }

  @Nullable Watcher handle() {
    return handle;
  }

  void cancel(WatchHub hub) {
    Watcher watch = handle;
    if (watch != null) {
      hub.cancel(watch);
    }
  }

  /**
   * Returns whether a progress notification is due. Called once per progress interval. A watch that
   * is not yet registered with the {@link WatchHub} gets no notification, because the notification
   * would claim that the watch has received all past events.
   */
  boolean wantsProgress() {
    boolean due = request.getProgressNotify() && idle && handle != null;
    idle = true;
    return due;
  }

  void sendProgress(long revision) {
    stream.send(
        this,
        WatchResponse.newBuilder()
            .setHeader(stream.services().headers().at(revision))
            .setWatchId(id)
            .build());
  }

  @Override
  public boolean ready() {
    return stream.ready();
  }

  @Override
  public void events(Watcher watch, List<Event> events, long revision) {
    idle = false;
    stream.services().reader().counters().add(Counter.WATCH_EVENTS, events.size());
    WatchResponse response =
        WatchResponse.newBuilder()
            .setHeader(stream.services().headers().at(revision))
            .setWatchId(id)
            .addAllEvents(events)
            .build();
    int limit = stream.services().limits().maxMessageBytes();
    if (!request.getFragment() || events.size() < 2 || response.getSerializedSize() < limit) {
      stream.send(this, response);
    } else {
      sendInFragments(response, limit);
    }
  }

  /**
   * Splits a response into fragments. Each fragment is below the size limit, unless it consists of
   * a single oversized event. Every fragment except the last has the {@code fragment} flag set.
   */
  private void sendInFragments(WatchResponse response, int limit) {
    WatchResponse base = response.toBuilder().clearEvents().setFragment(true).build();
    int from = 0;
    while (from < response.getEventsCount()) {
      int to = from;
      long bytes = base.getSerializedSize();
      while (to < response.getEventsCount()) {
        bytes += 6L + response.getEvents(to).getSerializedSize();
        if (to > from && bytes >= limit) {
          break;
        }
        to++;
      }
      WatchResponse.Builder part =
          base.toBuilder().addAllEvents(response.getEventsList().subList(from, to));
      stream.send(this, part.setFragment(to < response.getEventsCount()).build());
      from = to;
    }
  }

  @Override
  public void compacted(Watcher watch, long compactRevision, long revision) {
    stream.send(
        this,
        WatchResponse.newBuilder()
            .setHeader(stream.services().headers().at(revision))
            .setWatchId(id)
            .setCanceled(true)
            .setCompactRevision(compactRevision)
            .build());
    stream.compacted(id);
  }
}
