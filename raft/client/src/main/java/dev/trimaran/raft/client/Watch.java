package dev.trimaran.raft.client;

import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running watch. It uses one gRPC stream at a time and tracks the next revision that the listener
 * needs. If the stream breaks, the watch resumes from that revision at the next endpoint.
 *
 * <p>If the watch request sets the {@code fragment} option, the server may split a large response
 * into several fragments. The tracked revision advances only when the last fragment arrives. If the
 * stream breaks between fragments, the earlier fragments are therefore delivered again. This is the
 * only case in which the listener receives an event twice.
 */
public final class Watch implements AutoCloseable {

  private static final long RECONNECT_DELAY_MILLIS = 100;

  private final Endpoints endpoints;
  private final WatchCreateRequest request;
  private final WatchListener listener;

  private int endpoint;
  private int failures;
  private long nextRevision;
  private boolean created;
  private boolean closed;
  private @Nullable StreamObserver<WatchRequest> requests;

  Watch(Endpoints endpoints, WatchCreateRequest request, WatchListener listener) {
    this.endpoints = endpoints;
    this.request = request;
    this.listener = listener;
    this.endpoint = endpoints.first();
    this.nextRevision = request.getStartRevision();
  }

  synchronized void open() {
    if (closed) {
      return;
    }
    StreamObserver<WatchRequest> stream =
        WatchGrpc.newStub(endpoints.channel(endpoint)).watch(new Responses());
    requests = stream;
    WatchCreateRequest create = request.toBuilder().setStartRevision(nextRevision).build();
    stream.onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
  }

  /** Stops the watch. The listener receives no further calls. */
  @Override
  public synchronized void close() {
    closed = true;
    if (requests != null) {
      requests.onError(Status.CANCELLED.asRuntimeException());
    }
  }

  private synchronized void onResponse(WatchResponse response) {
    if (closed) {
      return;
    }
    failures = 0;
    if (response.getCanceled()) {
      closed = true;
      listener.ended(cancellationFailure(response));
      return;
    }
    advanceRevision(response);
    if (response.getCreated()) {
      if (created) {
        return;
      }
      created = true;
    }
    listener.response(response);
  }

  private void advanceRevision(WatchResponse response) {
    if (response.getFragment()) {
      return;
    }
    int events = response.getEventsCount();
    if (events > 0) {
      nextRevision = response.getEvents(events - 1).getKv().getModRevision() + 1;
    } else if (nextRevision == 0 || !response.getCreated()) {
      // The response is either a progress notification or the confirmation of a watch without a
      // start revision. In both cases, the watch can resume after the revision in the response
      // header without missing any events.
      nextRevision = Math.max(nextRevision, response.getHeader().getRevision() + 1);
    }
  }

  private static KvException cancellationFailure(WatchResponse response) {
    Status status =
        response.getCompactRevision() > 0
            ? Status.OUT_OF_RANGE.withDescription(
                "etcdserver: mvcc: required revision has been compacted; the oldest available"
                    + " revision is "
                    + response.getCompactRevision())
            : Status.FAILED_PRECONDITION.withDescription(
                response.getCancelReason().isEmpty()
                    ? "the server refused the watch"
                    : response.getCancelReason());
    return new KvException(KvException.Kind.REFUSED, status, true);
  }

  private synchronized void onStreamError(Throwable cause) {
    if (closed) {
      return;
    }
    KvException failure = GrpcFailures.of(Status.fromThrowable(cause), true);
    boolean isFatal =
        failure.kind() == KvException.Kind.REFUSED
            || failure.kind() == KvException.Kind.DENIED
            || !created && failures + 1 >= endpoints.size();
    if (isFatal) {
      closed = true;
      listener.ended(failure);
      return;
    }
    failures++;
    endpoint = endpoints.nextAfter(endpoint);
    CompletableFuture.delayedExecutor(RECONNECT_DELAY_MILLIS, TimeUnit.MILLISECONDS)
        .execute(this::open);
  }

  private final class Responses implements StreamObserver<WatchResponse> {

    @Override
    public void onNext(WatchResponse response) {
      onResponse(response);
    }

    @Override
    public void onError(Throwable cause) {
      onStreamError(cause);
    }

    @Override
    public void onCompleted() {
      onStreamError(Status.UNAVAILABLE.withDescription("the server ended the watch").asException());
    }
  }
}
