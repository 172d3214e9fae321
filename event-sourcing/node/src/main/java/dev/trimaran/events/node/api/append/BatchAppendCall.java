package dev.trimaran.events.node.api.append;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.protocol.Ids;
import dev.trimaran.events.node.budget.BusyException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Handles one {@code Streams.BatchAppend} call, which carries many appends. Each append consists of
 * one or more parts with the same correlation id. Responses can be sent in any order. To apply
 * backpressure, this handler stops requesting messages while too many appends are in flight or the
 * client is not reading responses.
 */
public final class BatchAppendCall implements StreamObserver<BatchAppendReq> {

  /** The maximum number of appends that one call may be writing concurrently. */
  static final int MAX_IN_FLIGHT = 256;

  /** The maximum number of appends in one call that may be waiting for their final part. */
  static final int MAX_UNFINISHED_APPENDS = 1_000;

  /** The number of messages to request from the client in advance. */
  private static final int PREFETCH_MESSAGES = 16;

  /** The maximum size of the options of an append, which its response repeats. */
  private static final int MAX_OPTIONS_BYTES = 256 << 10;

  private final EventServices services;

  private final ServerCallStreamObserver<BatchAppendResp> responses;
  private final boolean leaderOnly;

  /** Appends that are waiting for more parts. Only the thread that delivers requests adds any. */
  private final Map<EventId, OpenAppend> open = new ConcurrentHashMap<>();

  /** Completes when all appends have been submitted. A delayed append delays its successors. */
  private CompletableFuture<?> submitted = CompletableFuture.completedFuture(true);

  /** Guards the fields below, and the order of responses. */
  private final Object lock = new Object();

  private final AppendsInFlight writing;
  private int requested;
  private boolean inputComplete;
  private boolean closed;

  /** Creates the handler. gRPC requires this to happen before the service method returns. */
  public BatchAppendCall(
      EventServices services,
      ServerCallStreamObserver<BatchAppendResp> responses,
      boolean leaderOnly) {
    this.services = services;

    this.responses = responses;
    this.leaderOnly = leaderOnly;
    this.writing = new AppendsInFlight(services.clock(), this::expire);
    responses.disableAutoRequest();
    responses.setOnReadyHandler(this::requestMore);
    responses.setOnCancelHandler(this::onCancelled);
  }

  /** Requests more messages from the client, unless too many appends or responses are pending. */
  public void requestMore() {
    int additional;
    synchronized (lock) {
      boolean hasCapacity =
          writing.count() < MAX_IN_FLIGHT
              && writing.bytes() < services.limits().appendBytes()
              && (writing.bytes() <= MemoryPool.SMALL_BYTES
                  || !services.memory().isShortForAppends());
      boolean shouldRequest =
          hasCapacity
              && !closed
              && !inputComplete
              && responses.isReady()
              && requested < PREFETCH_MESSAGES;
      additional = shouldRequest ? PREFETCH_MESSAGES - requested : 0;
      requested += additional;
    }
    if (additional > 0) {
      // When called on the connection's I/O thread, request() delivers waiting messages
      // synchronously.
      responses.request(additional);
    }
  }

  // ---- requests, one at a time

  @Override
  public void onNext(BatchAppendReq request) {
    synchronized (lock) {
      requested--;
      if (closed) {
        return;
      }
    }
    try {
      if (leaderOnly && !services.cluster().isLeader()) {
        throw Failures.notLeader(services.cluster().leader());
      }
      onPart(request);
    } catch (StatusRuntimeException | BusyException e) {
      fail(Failures.of(e));
    }
    requestMore();
  }

  private void onPart(BatchAppendReq request) {
    EventId id = Ids.read(request.getCorrelationId());
    OpenAppend append = open.get(id);
    if (append == null) {
      if (!request.hasOptions()) {
        throw Failures.invalid("the first part of an append must contain options");
      }
      if (open.size() == MAX_UNFINISHED_APPENDS) {
        throw Status.RESOURCE_EXHAUSTED
            .withDescription(
                "this call already has "
                    + MAX_UNFINISHED_APPENDS
                    + " unfinished appends; finish some before starting another")
            .asRuntimeException();
      }
      if (request.getOptions().getSerializedSize() > MAX_OPTIONS_BYTES) {
        throw Failures.invalid(
            "the options of an append may have at most "
                + MAX_OPTIONS_BYTES
                + " bytes; use a shorter stream name");
      }
      append = new OpenAppend(services, request.getCorrelationId(), request.getOptions());
    } else if (request.hasOptions()) {
      append.reject(Failures.invalid("only the first part of an append may contain options"));
    }
    append.add(request);
    if (request.getIsFinal()) {
      open.remove(id);
      append.finish();
      write(append);
    } else {
      open.put(id, append);
      append.awaitParts(stalled -> fail(Failures.of(stalled)));
      synchronized (lock) {
        if (closed) {
          close(); // Another thread closed the call before it could see this append.
        }
      }
    }
  }

  @Override
  public void onCompleted() {
    synchronized (lock) {
      inputComplete = true;
      finish();
    }
  }

  @Override
  public void onError(Throwable failure) {
    onCancelled();
  }

  private void onCancelled() {
    synchronized (lock) {
      close();
    }
  }

  // ---- writing and responding

  private void write(OpenAppend append) {
    StatusRuntimeException failure = append.failure();
    if (failure == null && append.remainingMillis() == 0) {
      failure = Status.DEADLINE_EXCEEDED.asRuntimeException();
    }
    synchronized (lock) {
      writing.add(append);
    }
    if (failure != null) {
      append.memory.abandon();
      respond(append, null, failure);
      return;
    }
    var command =
        new EventCommand.Append(
            services.clock().currentTimeMillis(), List.of(append.toStreamAppend()), null);
    append
        .memory
        .writeAfter(submitted, () -> services.writer().write(command))
        .whenComplete((result, problem) -> respond(append, result, problem));
    submitted = append.memory.submitted();
  }

  /** Sends a timeout response for each append whose deadline has passed. */
  private void expire(long nanos) {
    List<OpenAppend> expired;
    synchronized (lock) {
      expired = writing.expired(nanos);
    }
    expired.forEach(append -> respond(append, null, new TimeoutException()));
  }

  private void respond(
      OpenAppend append, @Nullable CommandResult result, @Nullable Throwable failure) {
    StatusRuntimeException fatalError = failure == null ? null : fatalError(failure);
    synchronized (lock) {
      if (!writing.remove(append)) {
        return; // a timeout response has already been sent
      }

      if (fatalError != null) {
        fail(fatalError);
      } else if (!closed) {
        responses.onNext(
            result != null
                ? BatchResponses.of(append, result)
                : BatchResponses.failed(
                    append,
                    failure == null ? new IllegalStateException("no result") : failure,
                    services.limits().appendBytes()));
        finish();
      }
    }
    requestMore();
  }

  /**
   * Returns the error with which to close the whole call, or null if the failure affects only one
   * append. The call is closed if there is no leader, the disk is full, or the node is stopping. No
   * append can succeed under those conditions, so the client must switch to another node.
   */
  private static @Nullable StatusRuntimeException fatalError(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return Failures.isNodeUnavailable(cause) ? Failures.of(cause) : null;
  }

  /** Completes the call once the client has finished sending and every append has a response. */
  private void finish() {
    if (inputComplete && writing.count() == 0 && !closed) {
      close();
      responses.onCompleted();
    }
  }

  private void fail(StatusRuntimeException failure) {
    synchronized (lock) {
      if (!closed) {
        close();
        responses.onError(failure);
      }
    }
  }

  /** Marks the call as closed and releases its resources. No more responses are sent. */
  private void close() {
    closed = true;
    writing.cancelTimer();
    for (OpenAppend append : open.values()) {
      append.finish();
      append.memory.abandon();
    }
    open.clear();
  }
}
