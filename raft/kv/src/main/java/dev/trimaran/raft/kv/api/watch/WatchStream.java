package dev.trimaran.raft.kv.api.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest.FilterType;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.SendWindow;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.KeySpan;
import dev.trimaran.raft.kv.watch.WatchHub;
import dev.trimaran.raft.kv.watch.WatchSpec;
import dev.trimaran.raft.kv.watch.Watcher;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC stream that carries any number of watches. gRPC delivers the client's requests one at a
 * time. The {@link WatchHub} delivers events while holding its own lock, either on the thread that
 * applies log entries or on the thread of {@link WatchHub#catchUp}.
 *
 * <p>Responses are sent while holding this object's lock, which keeps them in order. To avoid
 * deadlock, a thread that needs both locks must acquire the hub's lock first.
 *
 * <p>A watch needs read permission for its whole range. The permission is checked under this
 * object's lock, both when the watch is created and after each auth change, so no watch can miss a
 * change.
 */
final class WatchStream implements StreamObserver<WatchRequest> {

  /** The heap of a watch in this stream and in the hub, without its keys. */
  private static final int WATCH_BYTES = 640;

  /** The number of requests that are answered while the client does not read. */
  private static final int MAX_UNREAD_REPLIES = 1024;

  /** The watch ID in replies that do not belong to any watch. */
  private static final long NO_WATCH = -1;

  private static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);
  private static final String EMPTY_RANGE = "mvcc: watcher range is empty";
  private static final String DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream";

  private final ServiceContext services;
  private final WatchHub hub;
  private final ServerCallStreamObserver<WatchResponse> observer;
  private final Caller caller;
  private final Map<Long, WatchResponder> watches = new HashMap<>();
  private final SendWindow window;
  private final CallMemory.Hold hold;
  private final AtomicInteger unreadReplies = new AtomicInteger();
  private final AtomicBoolean isPaused = new AtomicBoolean();
  private long nextId;
  private final Set<Long> compacted = new HashSet<>();
  private boolean closed;
  private boolean progressWanted;

  /**
   * The time of the last progress notification, or initially the time at which the stream opened.
   */
  private long lastNotified;

  WatchStream(
      ServiceContext services,
      WatchHub hub,
      ServerCallStreamObserver<WatchResponse> observer,
      Caller caller,
      long now) {
    this.services = services;
    this.hub = hub;
    this.observer = observer;
    this.caller = caller;
    this.lastNotified = now;
    this.hold = services.memory().hold(reason -> close(reason.asRuntimeException()));
    this.window = new SendWindow(observer, services.memory(), hold, this::onRoom);
  }

  ServiceContext services() {
    return services;
  }

  // ---- requests, one at a time

  @Override
  public void onNext(WatchRequest request) {
    // The JSON gateway delivers all requests of a body, even while the stream is paused.
    if (isPaused.get() && services.memory().pool().availableBytes() == 0) {
      close(Statuses.of(KvError.TOO_MANY_REQUESTS));
      return;
    }
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
      case PROGRESS_REQUEST -> {
        synchronized (this) {
          progressWanted = true;
        }
        respondToProgressRequest();
      }
      case REQUESTUNION_NOT_SET -> {}
    }
    unreadReplies.incrementAndGet();
    isPaused.set(true);
    requestNext();
  }

  private void requestNext() {
    boolean hasRoom = window.hasRoom(0);
    if (hasRoom) {
      unreadReplies.set(0);
    }
    boolean mayRead =
        hasRoom
            || (unreadReplies.get() < MAX_UNREAD_REPLIES
                && services.memory().pool().availableBytes() > 0);
    if (mayRead && isPaused.getAndSet(false)) {
      observer.request(1);
    }
  }

  private void onRoom() {
    requestNext();
    hub.wake();
  }

  /** The request and the hub each have a copy of the keys, and large arrays are padded. */
  private static long keyBytes(WatchCreateRequest request) {
    return 4L * (request.getKey().size() + request.getRangeEnd().size());
  }

  /**
   * Creates a watch and confirms it to the client. The confirmation is sent before the watch is
   * registered with the hub, so that it arrives before any event. If the request specifies no start
   * revision, the watch reports the changes after the revision in the confirmation's header.
   */
  private void create(WatchCreateRequest request) {
    long revision = services.reader().revision();
    long start = request.getStartRevision() == 0 ? revision + 1 : request.getStartRevision();
    WatchSpec spec =
        new WatchSpec(
            span(request),
            start,
            request.getFiltersList().contains(FilterType.NOPUT),
            request.getFiltersList().contains(FilterType.NODELETE),
            request.getPrevKv());
    WatchResponder watch;
    synchronized (this) {
      String rejectionReason = rejectionReason(request);
      if (rejectionReason == null && !hold.tryReserve(WATCH_BYTES + keyBytes(request))) {
        rejectionReason =
            "trimaran: the watch was not created: " + services.memory().pool().describeLimit();
      }
      long id = rejectionReason == null ? id(request.getWatchId()) : NO_WATCH;
      WatchResponse.Builder response =
          WatchResponse.newBuilder()
              .setHeader(services.headers().at(revision))
              .setWatchId(id)
              .setCreated(true);
      if (rejectionReason != null) {
        send(response.setCanceled(true).setCancelReason(rejectionReason).build());
        return;
      }
      watch = new WatchResponder(this, id, request);
      watches.put(id, watch);
      send(response.build());
    }
    watch.registered(hub.register(spec, watch));
    if (isClosed() || watch.isRevoked()) {
      // The client disconnected or lost its permission between the confirmation and the
      // registration.
      watch.cancel(hub);
    }
  }

  /**
   * Returns the watched range. An empty key means the smallest possible key, and the range end "\0"
   * means that there is no upper bound.
   */
  private static KeySpan span(WatchCreateRequest request) {
    return KeySpan.of(firstKey(request).toByteArray(), request.getRangeEnd().toByteArray());
  }

  private static ByteString firstKey(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? ZERO_BYTE : request.getKey();
  }

  /**
   * Checks the range exactly as the client sent it. etcd used to normalize an open end to an empty
   * one first, and so checked only the first key (GHSA-xg4h-6gfc-h4m8).
   */
  private static @Nullable KvError checkRead(Access access, WatchCreateRequest request) {
    return access.checkRead(firstKey(request), request.getRangeEnd());
  }

  /** Formats an error as Go's gRPC library does. etcd's clients compare the whole text. */
  private static String cancelReason(KvError denied) {
    String code =
        switch (denied.code()) {
          case UNAUTHENTICATED -> "Unauthenticated";
          case INVALID_ARGUMENT -> "InvalidArgument";
          default -> "PermissionDenied";
        };
    return "rpc error: code = " + code + " desc = " + denied.text();
  }

  /** Cancels the watches whose range the stream's user may not read. */
  void recheckPermissions() {
    List<WatchResponder> revoked = new ArrayList<>();
    synchronized (this) {
      Access access = services.reader().access(caller);
      for (WatchResponder watch : List.copyOf(watches.values())) {
        KvError denied = checkRead(access, watch.request());
        if (denied != null) {
          watches.remove(watch.id());
          hold.release(WATCH_BYTES + keyBytes(watch.request()));
          watch.revoke(cancelReason(denied));
          revoked.add(watch);
        }
      }
    }
    revoked.forEach(watch -> watch.cancel(hub));
  }

  private @Nullable String rejectionReason(WatchCreateRequest request) {
    KvError denied = checkRead(services.reader().access(caller), request);
    if (denied != null) {
      return cancelReason(denied);
    }
    if (request.getStartRevision() < 0) {
      return KvError.COMPACTED.text(); // etcd returns the same error since version 3.4.38.
    }
    ByteString end = request.getRangeEnd();
    ByteString key = firstKey(request);
    if (!end.isEmpty()
        && !end.equals(ZERO_BYTE)
        && ByteString.unsignedLexicographicalComparator().compare(key, end) >= 0) {
      return EMPTY_RANGE;
    }
    return request.getWatchId() != 0 && isTaken(request.getWatchId()) ? DUPLICATE_ID : null;
  }

  private boolean isTaken(long id) {
    return watches.containsKey(id) || compacted.contains(id);
  }

  private long id(long requestedId) {
    if (requestedId != 0) {
      return requestedId;
    }
    while (isTaken(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  private void cancel(long id) {
    WatchResponder watch;
    synchronized (this) {
      watch = watches.remove(id);
      if (watch == null && !compacted.remove(id)) {
        return;
      }
      hold.release(WATCH_BYTES + (watch == null ? 0 : keyBytes(watch.request())));
    }
    if (watch != null) {
      watch.cancel(hub);
    }
    synchronized (this) {
      send(
          WatchResponse.newBuilder()
              .setHeader(services.headers().at(services.reader().revision()))
              .setWatchId(id)
              .setCanceled(true)
              .build());
    }
  }

  // ---- progress

  /**
   * Responds to a pending progress request with the revision up to which all watches have received
   * their events. The request stays pending while any watch lags behind the store.
   */
  void respondToProgressRequest() {
    List<Watcher> all;
    synchronized (this) {
      if (!progressWanted || closed) {
        return;
      }
      all = handles(watches.values());
      if (all.size() < watches.size()) {
        return; // a watch is being registered, and may have missed events
      }
    }
    hub.progress(all, this::sendProgress);
  }

  private synchronized void sendProgress(long revision) {
    if (!progressWanted) {
      return; // another thread has already answered the progress request
    }
    progressWanted = false;
    send(
        WatchResponse.newBuilder()
            .setHeader(services.headers().at(revision))
            .setWatchId(NO_WATCH)
            .build());
  }

  /**
   * Answers a pending progress request, and sends the periodic progress notifications that are due.
   * Must be called from a single thread, several times per progress interval.
   */
  void tick(long now) {
    respondToProgressRequest();
    if (now - lastNotified >= services.limits().progressInterval().toNanos() && window.hasRoom(0)) {
      lastNotified = now;
      notifyProgress();
    }
  }

  /**
   * Sends a progress notification to each watch that has enabled these notifications and has been
   * idle for a full interval.
   */
  private void notifyProgress() {
    List<WatchResponder> idle = new ArrayList<>();
    synchronized (this) {
      for (WatchResponder watch : watches.values()) {
        if (watch.wantsProgress()) {
          idle.add(watch);
        }
      }
    }
    for (WatchResponder watch : idle) {
      hub.progress(handles(List.of(watch)), watch::sendProgress);
    }
  }

  private static List<Watcher> handles(Iterable<WatchResponder> watches) {
    List<Watcher> handles = new ArrayList<>();
    watches.forEach(watch -> {
      Watcher handle = watch.handle();
      if (handle != null) {
        handles.add(handle);
      }
    });
    return handles;
  }

  // ---- responses

  boolean hasRoom(long bytes) {
    return window.hasRoom(bytes);
  }

  /** Sends the responses with a watch's events. Returns false if they must be offered again. */
  synchronized boolean trySend(WatchResponder watch, List<Message> responses) {
    return closed || watch.isRevoked() || window.trySend(responses);
  }

  /** Sends a response of a watch, unless the watch has lost its permission. */
  synchronized void send(WatchResponder watch, WatchResponse response) {
    if (!watch.isRevoked()) {
      send(response);
    }
  }

  /** Sends a response without events, unless the stream is closed. */
  synchronized void send(WatchResponse response) {
    if (!closed) {
      window.send(response);
    }
  }

  /**
   * Records that a watch was canceled because of a compaction. As in etcd, the watch's ID stays
   * reserved until the client also cancels the watch.
   */
  synchronized void compacted(long id) {
    WatchResponder watch = watches.remove(id);
    if (watch != null) {
      hold.release(keyBytes(watch.request()));
      compacted.add(id);
    }
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  // ---- closing

  /** Closes the stream because this node has had no leader for too long. */
  void closeWithNoLeader() {
    close(Statuses.of(KvError.NO_LEADER));
  }

  private void close(StatusRuntimeException reason) {
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      observer.onError(reason);
    }
    release();
  }

  /** Closes the stream after the client has canceled it. */
  void markCancelled() {
    synchronized (this) {
      closed = true;
    }
    window.close();
    release();
  }

  private void release() {
    List<WatchResponder> all;
    synchronized (this) {
      all = List.copyOf(watches.values());
      watches.clear();
      compacted.clear();
    }
    hold.close();
    all.forEach(watch -> watch.cancel(hub));
  }

  @Override
  public void onError(Throwable failure) {
    markCancelled();
  }

  /** Does nothing. The client has finished sending requests, but may still receive events. */
  @Override
  public void onCompleted() {}
}
