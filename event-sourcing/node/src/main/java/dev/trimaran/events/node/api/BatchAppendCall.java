package dev.trimaran.events.node.api;

import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.BatchAppendResp;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Handles one {@code Streams.BatchAppend} call, which carries many appends. Each append consists of
 * one or more parts with the same correlation id. Responses can be sent in any order. For
 * backpressure, the call stops requesting messages while too many appends are in flight or the
 * client is not reading responses.
 */
final class BatchAppendCall implements StreamObserver<BatchAppendReq> {

  /** The maximum number of appends per call that are being written. */
  static final int MAX_IN_FLIGHT = 256;

  /** The maximum number of appends per call that are waiting for their final part. */
  static final int MAX_OPEN = 1_000;

  /** The number of messages that the call requests in advance. */
  private static final int AHEAD = 16;

  private final EventServices services;
  private final MemoryBudget.Reservation held;
  private final ServerCallStreamObserver<BatchAppendResp> responses;
  private final boolean leaderOnly;

  /**
   * Appends that are waiting for more parts. Only the thread that delivers requests accesses this
   * map.
   */
  private final Map<EventId, OpenAppend> open = new HashMap<>();

  private long openBytes;

  /** Guards the fields below, and the order of responses. */
  private final Object lock = new Object();

  private final AppendsInFlight writing;
  private int requested;
  private boolean complete;
  private boolean closed;

  /** Creates the handler. Must be called before the service method returns. */
  BatchAppendCall(
      EventServices services,
      MemoryBudget appends,
      ServerCallStreamObserver<BatchAppendResp> responses,
      boolean leaderOnly) {
    this.services = services;
    this.held = appends.share();
    this.responses = responses;
    this.leaderOnly = leaderOnly;
    this.writing = new AppendsInFlight(services.clock(), this::expire);
    responses.disableAutoRequest();
    responses.setOnReadyHandler(this::requestMore);
    responses.setOnCancelHandler(this::cancelled);
  }

  /** Requests more messages from the client, unless backpressure applies. */
  void requestMore() {
    int more;
    synchronized (lock) {
      boolean room =
          writing.count() < MAX_IN_FLIGHT && writing.bytes() < services.limits().appendBytes();
      boolean shouldRequest =
          room && !closed && !complete && responses.isReady() && requested < AHEAD;
      more = shouldRequest ? AHEAD - requested : 0;
      requested += more;
    }
    if (more > 0) {
      // On the socket's thread, this call delivers waiting messages synchronously.
      responses.request(more);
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
      if (leaderOnly && !services.cluster().leads()) {
        throw Failures.notLeader(services.cluster().leader());
      }
      part(request);
    } catch (StatusRuntimeException e) {
      end(e);
    }
    requestMore();
  }

  private void part(BatchAppendReq request) {
    EventId id = Ids.read(request.getCorrelationId());
    OpenAppend append = open.get(id);
    long before = append == null ? 0 : append.bytes();
    if (append == null) {
      if (!request.hasOptions()) {
        throw Failures.invalid("the first part of an append must contain options");
      }
      if (open.size() == MAX_OPEN) {
        throw Status.RESOURCE_EXHAUSTED
            .withDescription(
                "this call already has "
                    + MAX_OPEN
                    + " unfinished appends; finish some before starting another")
            .asRuntimeException();
      }
      append = new OpenAppend(services, request.getCorrelationId(), request.getOptions());
      open.put(id, append);
    } else if (request.hasOptions()) {
      append.reject(Failures.invalid("only the first part of an append may contain options"));
    }
    openBytes -= before;
    append.add(request);
    if (openBytes + append.bytes() > services.limits().appendBytes()) {
      append.reject(Failures.appendTooLarge(services.limits().appendBytes()));
    }
    hold(append, before);
    openBytes += append.bytes();
    if (request.getIsFinal()) {
      open.remove(id);
      openBytes -= append.bytes();
      write(append);
    }
  }

  /** Reserves memory for the newly received part of an append. */
  private void hold(OpenAppend append, long before) {
    long more = append.bytes() - before;
    if (more <= 0) {
      held.release(-more);
    } else if (!held.tryReserve(more)) {
      held.release(before);
      append.reject(Failures.busy("pending appends"));
    }
  }

  @Override
  public void onCompleted() {
    synchronized (lock) {
      complete = true;
      finish();
    }
  }

  @Override
  public void onError(Throwable failure) {
    cancelled();
  }

  private void cancelled() {
    synchronized (lock) {
      close();
    }
  }

  // ---- writing and responding

  private void write(OpenAppend append) {
    StatusRuntimeException failure = append.failure();
    if (failure == null && append.millisLeft() == 0) {
      failure = Status.DEADLINE_EXCEEDED.asRuntimeException();
    }
    synchronized (lock) {
      writing.add(append);
    }
    if (failure != null) {
      respond(append, null, failure);
      return;
    }
    var command =
        new EventCommand.Append(
            services.clock().currentTimeMillis(), List.of(append.write()), null);
    try {
      services.write(command).whenComplete((result, problem) -> respond(append, result, problem));
    } catch (IllegalArgumentException e) {
      respond(append, null, e);
    }
  }

  /** Sends a timeout response for each append whose deadline has passed. */
  private void expire(long nanos) {
    List<OpenAppend> late;
    synchronized (lock) {
      late = writing.late(nanos);
    }
    late.forEach(append -> respond(append, null, new TimeoutException()));
  }

  private void respond(
      OpenAppend append, @Nullable CommandResult result, @Nullable Throwable failure) {
    StatusRuntimeException fatalError = failure == null ? null : fatalError(failure);
    synchronized (lock) {
      if (!writing.remove(append)) {
        return; // a timeout response has already been sent
      }
      held.release(append.bytes());
      if (fatalError != null) {
        end(fatalError);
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
    if (complete && writing.count() == 0 && !closed) {
      close();
      responses.onCompleted();
    }
  }

  private void end(StatusRuntimeException failure) {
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
    writing.unwatch();
    held.releaseAll();
  }
}
