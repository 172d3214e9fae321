package dev.trimaran.raft.client;

import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A running watch. It uses one stream at a time and tracks the next revision that the listener
 * needs. If the stream breaks, the watch resumes from that revision at the next endpoint.
 *
 * <p>If the server rejects the watch's token, the watch logs in again and resumes in the same way.
 * It ends if the user lacks or loses the permission to read its keys, or if the TLS handshake fails
 * at every endpoint.
 *
 * <p>If the watch request sets the {@code fragment} option, the server may split a large response
 * into several fragments. The tracked revision advances only when the last fragment arrives. If the
 * stream breaks between fragments, the earlier fragments are therefore delivered again. This is the
 * only case in which the listener receives an event twice.
 */
public final class Watch implements AutoCloseable {

  private final Endpoints endpoints;
  private final Tokens tokens;
  private final WatchCreateRequest request;
  private final WatchListener listener;

  private int endpoint;
  private int failures;
  private int rejectedHandshakes;
  private long nextRevision;
  private boolean created;
  private boolean closed;

  /** Whether the watch has logged in again since the server last accepted it. */
  private boolean hasRenewedToken;

  /** The current stream, or null while the watch logs in or waits to reconnect. */
  private @Nullable Stream stream;

  Watch(Endpoints endpoints, Tokens tokens, WatchCreateRequest request, WatchListener listener) {
    this.endpoints = endpoints;
    this.tokens = tokens;
    this.request = request;
    this.listener = listener;
    this.endpoint = endpoints.first();
    this.nextRevision = request.getStartRevision();
  }

  synchronized void open() {
    if (closed) {
      return;
    }
    String token = tokens.current();
    if (token == null) {
      var _ = tokens.logIn(endpoint).whenCompleteAsync((result, thrown) -> onLogin(thrown));
      return;
    }
    Stream opened = new Stream(token);
    stream = opened;
    opened.start(request.toBuilder().setStartRevision(nextRevision - (overlaps() ? 1 : 0)).build());
    endpoints.probeInterval().ifPresent(interval -> scheduleProbe(opened, interval));
  }

  /**
   * Returns whether to resume one revision early. A compaction at exactly the first requested
   * revision can hide a deletion in that revision, without canceling the watch.
   */
  private boolean overlaps() {
    return endpoints.probeInterval().isPresent()
        && nextRevision > Math.max(1, request.getStartRevision());
  }

  private void scheduleProbe(Stream source, Duration interval) {
    CompletableFuture.delayedExecutor(interval.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> probe(source, interval));
  }

  /**
   * A node that can serve a linearizable read is up to date, so its silence means that nothing has
   * changed. A progress request proves less, and etcd does not always answer it.
   */
  private synchronized void probe(Stream source, Duration interval) {
    if (source != stream) {
      return;
    }
    scheduleProbe(source, interval);
    if (source.hasResponded || endpoints.size() == 1) {
      source.hasResponded = false;
      return;
    }
    String token = Objects.requireNonNullElse(tokens.current(), source.token);
    // Asynchronously, because the thread that completes a shared probe may hold another watch's
    // monitor.
    var _ =
        endpoints
            .probe(source.index, request.getKey(), token)
            .whenCompleteAsync(
                (response, thrown) -> {
                  if (thrown instanceof KvException failure && failure.mayRetry()) {
                    onStreamFailure(source, failure);
                  }
                },
                UnaryCall.after(0));
  }

  private synchronized void onLogin(@Nullable Throwable thrown) {
    if (thrown instanceof KvException failure) {
      onFailure(failure);
    } else {
      open();
    }
  }

  /** Stops the watch. The listener receives no further calls. */
  @Override
  public synchronized void close() {
    closed = true;
    cancelStream();
  }

  private void cancelStream() {
    Stream canceled = stream;
    stream = null;
    if (canceled != null) {
      canceled.cancel.run();
    }
  }

  private synchronized void onResponse(Stream source, WatchResponse response) {
    if (source != stream) {
      return;
    }
    source.hasResponded = true;
    failures = 0;
    rejectedHandshakes = 0;
    if (response.getCanceled()) {
      onStreamFailure(source, cancellationFailure(response));
      return;
    }
    hasRenewedToken = false;
    List<Event> fresh =
        response.getEventsList().stream()
            .filter(event -> !overlaps() || event.getKv().getModRevision() >= nextRevision)
            .toList();
    if (fresh.size() == response.getEventsCount()) {
      deliver(response);
    } else if (!fresh.isEmpty()) {
      deliver(response.toBuilder().clearEvents().addAllEvents(fresh).build());
    }
  }

  private void deliver(WatchResponse response) {
    advanceRevision(response);
    if (response.getCreated()) {
      if (created) {
        listener.resumed();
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
    Optional<Status> denial = GrpcFailures.denialIn(response.getCancelReason());
    if (denial.isPresent()) {
      return GrpcFailures.of(denial.get(), true);
    }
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

  /**
   * Handles the end of a stream. Any denial is retried once with a new token, because some releases
   * of etcd report a watch with an expired token as "permission denied".
   */
  private synchronized void onStreamFailure(Stream source, KvException failure) {
    if (source != stream) {
      return;
    }
    cancelStream();
    if (failure.equals(MonitoredConnection.REPLACED)) {
      open();
    } else if (failure.kind() == KvException.Kind.DENIED
        && !hasRenewedToken
        && tokens.discard(source.token)) {
      hasRenewedToken = true;
      open();
    } else {
      onFailure(failure);
    }
  }

  private void onFailure(KvException failure) {
    if (closed) {
      return;
    }
    rejectedHandshakes = GrpcFailures.isRejectedHandshake(failure) ? rejectedHandshakes + 1 : 0;
    boolean isFatal =
        failure.kind() == KvException.Kind.REFUSED
            || failure.kind() == KvException.Kind.DENIED
            || endpoints.isClosed()
            || rejectedHandshakes >= endpoints.size()
            || !created && failures + 1 >= endpoints.size();
    if (isFatal) {
      closed = true;
      listener.ended(failure);
      return;
    }
    failures++;
    endpoint = endpoints.nextAfter(endpoint);
    // Every attempt waits, because nodes that accept the watch and then fail never end a round.
    long pause = ExponentialBackoff.FAILOVER.jitteredNanos(failures, ThreadLocalRandom.current());
    UnaryCall.after(pause).execute(this::open);
  }

  /** One stream. Its callbacks are ignored once it is not the current stream. */
  private final class Stream implements WatchListener {

    private final int index = endpoint;
    private final String token;
    private boolean hasResponded;
    private Runnable cancel = () -> {};

    Stream(String token) {
      this.token = token;
    }

    void start(WatchCreateRequest create) {
      cancel = endpoints.node(index).watch(create, token, this);
    }

    @Override
    public void response(WatchResponse response) {
      onResponse(this, response);
    }

    @Override
    public void ended(KvException reason) {
      onStreamFailure(this, reason);
    }
  }
}
