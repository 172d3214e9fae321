package dev.trimaran.events.node.api.reply;

import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * Sends a stream of messages that can be large. gRPC copies a message into direct memory, so each
 * message is reserved before it is sent, and counted until the call is ready again or has ended.
 */
public final class MeteredSender<T> {

  /** The unread bytes up to which {@link #trySend} does not wait for the client. */
  private static final int WINDOW_BYTES = 256 << 10;

  private final FlowControlledSender<T> out;
  private final Claim buffers;
  private final Runnable onEnd;

  /** The part of {@link #buffers} whose messages have been passed to gRPC. */
  private long sentBytes;

  /** Creates a sender. gRPC requires this to happen before the service method returns. */
  public MeteredSender(StreamObserver<T> observer, CallMemory memory) {
    this(observer, memory, () -> {});
  }

  /** Creates a sender that runs {@code onEnd} at least once if the call is canceled or fails. */
  public MeteredSender(StreamObserver<T> observer, CallMemory memory, Runnable onEnd) {
    this.onEnd = onEnd;
    var call = (ServerCallStreamObserver<T>) observer;
    Claim claim = memory.sendBuffers().newClaim();
    buffers = claim;
    out =
        new FlowControlledSender<>(
            call,
            () -> sent(0),
            () -> {
              claim.close();
              onEnd.run();
            });
    call.setOnCloseHandler(claim::close);
  }

  /** Waits until the client can accept a message. Throws if the call has ended. */
  public void awaitReady() throws InterruptedException {
    out.awaitReady();
  }

  /** Like {@link #awaitReady()}, for a call that loses the memory it holds if its client stalls. */
  public void awaitReady(Claim held) throws InterruptedException {
    if (!out.isReady()) {
      held.awaitClient(this::fail);
      out.awaitReady();
      held.clientResponded();
    }
  }

  /** Waits for a send buffer, and sends a message. Call {@link #awaitReady()} first. */
  public void send(T message, int bytes) throws InterruptedException {
    send(message, bytes, () -> {});
  }

  public void send(T message, int bytes, Runnable onSending) throws InterruptedException {
    if (!tryReserve(bytes)) {
      buffers.await(bytes, out::isCancelled);
    }
    onSending.run();
    out.sendNow(message);
    sent(bytes);
  }

  /** Sends a message, unless it would have to wait for memory or for the client. */
  public boolean trySend(T message, int bytes) {
    if (buffers.bytes() >= WINDOW_BYTES || !tryReserve(bytes)) {
      return false;
    }
    out.sendNow(message);
    sent(bytes);
    return true;
  }

  /** Sends a message that is no larger than the request, without counting it. */
  public void confirm(T message) {
    out.sendNow(message);
  }

  private boolean tryReserve(int bytes) {
    if (buffers.bytes() + bytes <= CallMemory.TINY_BYTES) {
      buffers.add(bytes);
      return true;
    }
    return buffers.tryReserve(bytes);
  }

  private synchronized void sent(int bytes) {
    sentBytes += bytes;
    if (out.isReady()) {
      buffers.release(sentBytes);
      buffers.clientResponded();
      sentBytes = 0;
    } else {
      buffers.awaitClient(this::fail);
    }
  }

  public boolean isReady() {
    return out.isReady();
  }

  /** Returns whether either side has ended the call. */
  public boolean isCancelled() {
    return out.isCancelled();
  }

  public void complete() {
    out.complete();
  }

  public void fail(Throwable failure) {
    out.fail(Failures.of(failure));
    onEnd.run();
  }
}
