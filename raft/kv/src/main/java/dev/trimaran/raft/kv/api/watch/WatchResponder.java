package dev.trimaran.raft.kv.api.watch;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.kv.txn.LazyMessage;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.kv.watch.WatchSink;
import dev.trimaran.raft.kv.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends the responses for one watch of a {@link WatchStream}. */
final class WatchResponder implements WatchSink {

  /** The maximum size of a response without its events. */
  private static final int HEADER_BYTES = 64;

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
    // The filters and unknown fields of a request can be large.
    this.request =
        request.toBuilder()
            .clearFilters()
            .setUnknownFields(UnknownFieldSet.getDefaultInstance())
            .build();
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
  public boolean hasRoom(long bytes) {
    return stream.hasRoom(bytes + headerBytes(bytes));
  }

  @Override
  public long maxBytes() {
    long bytes = stream.services().memory().buffers().maxMessageBytes();
    return bytes - headerBytes(bytes);
  }

  /** Any two consecutive fragments together exceed the limit for one fragment. */
  private long headerBytes(long eventBytes) {
    return HEADER_BYTES * (2 + 2 * eventBytes / stream.services().limits().maxMessageBytes());
  }

  @Override
  public boolean events(Watcher watch, List<Event> events, long revision) {
    var base =
        WatchResponse.newBuilder()
            .setHeader(stream.services().headers().at(revision))
            .setWatchId(id);
    if (!stream.trySend(
        this,
        request.getFragment()
            ? fragments(base.build(), events)
            : List.of(response(base, events)))) {
      return false;
    }
    idle = false;
    stream.services().reader().counters().add(Counter.WATCH_EVENTS, events.size());
    return true;
  }

  private static Message response(WatchResponse.Builder base, List<Event> events) {
    return events.size() <= LazyMessage.MAX_EAGER_ITEMS
        ? base.addAllEvents(events).build()
        : LazyMessage.with(base.build(), WatchResponse.EVENTS_FIELD_NUMBER, events);
  }

  /**
   * Splits a response into fragments. Each fragment is below the size limit, unless it consists of
   * a single oversized event. Every fragment except the last has the {@code fragment} flag set.
   */
  private List<Message> fragments(WatchResponse base, List<Event> events) {
    int limit = stream.services().limits().maxMessageBytes();
    List<Message> fragments = new ArrayList<>();
    int from = 0;
    while (from < events.size()) {
      int to = from;
      long bytes = HEADER_BYTES;
      while (to < events.size()) {
        bytes +=
            CodedOutputStream.computeMessageSize(WatchResponse.EVENTS_FIELD_NUMBER, events.get(to));
        if (to > from && bytes >= limit) {
          break;
        }
        to++;
      }
      fragments.add(
          response(base.toBuilder().setFragment(to < events.size()), events.subList(from, to)));
      from = to;
    }
    return fragments;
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
