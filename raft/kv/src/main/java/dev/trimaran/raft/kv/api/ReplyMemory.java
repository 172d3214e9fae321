package dev.trimaran.raft.kv.api;

import com.google.protobuf.MessageLite;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the off-heap memory held by large replies that clients have not read yet. A reply that
 * would exceed the limit is rejected, because a node that runs out of off-heap memory can no longer
 * send messages to its peers. If no other large reply is pending, a reply of any size is allowed.
 */
final class ReplyMemory implements ServerInterceptor {

  /** Replies below this size are not counted against the limit. */
  private static final int LARGE_REPLY_BYTES = 64 << 10;

  private static final long RELEASED = -1;

  private final long maxBytes;
  private final AtomicLong reservedBytes = new AtomicLong();

  /**
   * @param maxBytes the maximum total size of pending large replies, in bytes
   */
  ReplyMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  @Override
  public <Q, R> Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!call.getMethodDescriptor().getType().serverSendsOneMessage()) {
      return next.startCall(call, headers); // streams are limited by flow control
    }
    var counted = new CountedCall<>(call);
    return new SimpleForwardingServerCallListener<>(next.startCall(counted, headers)) {
      @Override
      public void onComplete() {
        counted.release();
        super.onComplete();
      }

      @Override
      public void onCancel() {
        counted.release();
        super.onCancel();
      }
    };
  }

  /** Returns bytes that {@link #tryReserve} has granted. */
  void release(long bytes) {
    reservedBytes.addAndGet(-bytes);
  }

  boolean tryReserve(long bytes) {
    long total = reservedBytes.addAndGet(bytes);
    if (total <= maxBytes || total == bytes) {
      return true;
    }
    reservedBytes.addAndGet(-bytes);
    return false;
  }

  private final class CountedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {

    /**
     * The number of bytes reserved for this reply, or {@link #RELEASED} once the reply has been
     * sent or the client has disconnected.
     */
    private final AtomicLong replyBytes = new AtomicLong();

    private boolean rejected;

    CountedCall(ServerCall<Q, R> call) {
      super(call);
    }

    @Override
    public void sendMessage(R message) {
      int bytes = message instanceof MessageLite reply ? reply.getSerializedSize() : 0;
      if (bytes >= LARGE_REPLY_BYTES && !tryReserve(bytes)) {
        rejected = true;
        delegate().close(Statuses.asStatus(KvError.TOO_MANY_REQUESTS), new Metadata());
        return;
      }
      if (bytes >= LARGE_REPLY_BYTES && !replyBytes.compareAndSet(0, bytes)) {
        reservedBytes.addAndGet(-bytes); // the client cancelled before there was a reply
      }
      super.sendMessage(message);
    }

    @Override
    public void close(io.grpc.Status status, Metadata trailers) {
      if (!rejected) {
        super.close(status, trailers);
      }
    }

    void release() {
      reservedBytes.addAndGet(-Math.max(0, replyBytes.getAndSet(RELEASED)));
    }
  }
}
