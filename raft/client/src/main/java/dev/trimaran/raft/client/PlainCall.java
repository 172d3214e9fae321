package dev.trimaran.raft.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** One attempt of a {@link PlainConnection}, whose messages travel as bytes. */
abstract sealed class PlainCall<R> implements DirectPort.Replies {
  final String method;
  final String token;
  final byte[] request;

  /** Completes when the caller gives up. The call's transport then withdraws or cancels it. */
  final CompletableFuture<Boolean> canceled = new CompletableFuture<>();

  /** Completes when the call has ended in any way. */
  final CompletableFuture<R> result;

  /** If false after a cancellation or a failure, the request has had no effect. */
  volatile boolean wasSent;

  private final MessageLite prototype;
  private final boolean isIdempotent;

  private <Q> PlainCall(
      NodeConnection.Method<Q, R> method, Q request, String token, CompletableFuture<R> result) {
    this.method = method.descriptor().getFullMethodName();
    this.token = token;
    this.request = ((MessageLite) request).toByteArray();
    this.result = result;
    var responses =
        (MethodDescriptor.PrototypeMarshaller<R>) method.descriptor().getResponseMarshaller();
    prototype = (MessageLite) Objects.requireNonNull(responses.getMessagePrototype());
    isIdempotent = method.idempotent();
  }

  /** Hands an unsent call over to gRPC. */
  abstract void sendWith(NodeConnection grpc);

  abstract void receive(R response);

  @Override
  @SuppressWarnings("unchecked") // The prototype is the method's own.
  public final void message(byte[] message) {
    try {
      receive((R) prototype.getParserForType().parseFrom(message));
    } catch (InvalidProtocolBufferException | RuntimeException | OutOfMemoryError e) {
      cancel(Status.CANCELLED.withDescription("cannot read the response: " + e).withCause(e));
    }
  }

  @Override
  public final void end(int code, String description) {
    if (!result.isDone() && !canceled.isDone()) {
      fail(
          code == Status.Code.OK.value()
              ? Status.UNAVAILABLE.withDescription("the server ended the call")
              : Status.fromCodeValue(code)
                  .withDescription(description.isEmpty() ? null : description));
    }
  }

  final void cancel(Status reason) {
    canceled.complete(true);
    // Not fail(): another thread may be about to send the request.
    result.completeExceptionally(GrpcFailures.of(reason, isIdempotent));
  }

  /** Reports a failure of the transport, which will not send the request afterwards. */
  final void fail(Status status) {
    result.completeExceptionally(GrpcFailures.of(status, isIdempotent || !wasSent));
  }

  static final class Unary<Q, R> extends PlainCall<R> {
    private final NodeConnection.Method<Q, R> typedMethod;
    private final Q typedRequest;
    private final long deadlineNanos;

    Unary(
        NodeConnection.Method<Q, R> method,
        Q request,
        String token,
        long timeoutNanos,
        CompletableFuture<R> reply) {
      super(method, request, token, reply);
      typedMethod = method;
      typedRequest = request;
      deadlineNanos = System.nanoTime() + timeoutNanos;
    }

    @Override
    void sendWith(NodeConnection grpc) {
      grpc.send(typedMethod, typedRequest, token, deadlineNanos - System.nanoTime(), result);
    }

    @Override
    void receive(R response) {
      result.complete(response);
    }
  }

  static final class Watching extends PlainCall<WatchResponse> implements WatchListener {
    private final WatchCreateRequest create;
    private final WatchListener listener;

    Watching(WatchCreateRequest create, String token, WatchListener listener) {
      super(
          new NodeConnection.Method<>(WatchGrpc.getWatchMethod(), true),
          WatchRequest.newBuilder().setCreateRequest(create).build(),
          token,
          new CompletableFuture<>());
      this.create = create;
      this.listener = listener;
      var _ = result.whenComplete((none, failure) -> listener.ended((KvException) failure));
    }

    @Override
    void sendWith(NodeConnection grpc) {
      var _ = canceled.thenRun(grpc.watch(create, token, this));
    }

    @Override
    void receive(WatchResponse response) {
      listener.response(response);
    }

    @Override
    public void response(WatchResponse response) {
      receive(response);
    }

    @Override
    public void ended(KvException failure) {
      result.completeExceptionally(failure);
    }
  }
}
