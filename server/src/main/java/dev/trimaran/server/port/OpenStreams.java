package dev.trimaran.server.port;

import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.lock.LockGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes open streams with {@code UNAVAILABLE} during shutdown, so that clients reopen them on
 * another node. The streams would otherwise end as canceled, which makes etcd's clients abandon a
 * watch permanently.
 */
public final class OpenStreams implements ServerInterceptor {

  private static final Status STOPPING =
      Status.UNAVAILABLE.withDescription("this server is shutting down; retry on another node");

  /**
   * The names of the unary calls that may wait indefinitely. During shutdown, these calls are
   * closed in the same way as streams.
   */
  private static final Set<String> LONG_RUNNING_UNARY_METHODS =
      Set.of(
          LockGrpc.getLockMethod().getFullMethodName(),
          ElectionGrpc.getCampaignMethod().getFullMethodName());

  private final Set<Stream<?, ?>> open = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    if (method.getType().serverSendsOneMessage()
        && !LONG_RUNNING_UNARY_METHODS.contains(method.getFullMethodName())) {
      return next.startCall(call, headers);
    }
    Stream<Q, R> stream = new Stream<>(call);
    open.add(stream);
    ServerCall.Listener<Q> listener = next.startCall(stream, headers);
    if (stopping) {
      stream.end();
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onComplete() {
        open.remove(stream);
        if (stream.isCancelled()) {
          // The shutdown closed this call, so the service must be told to release its resources.
          super.onCancel();
        } else {
          super.onComplete();
        }
      }

      @Override
      public void onCancel() {
        open.remove(stream);
        super.onCancel();
      }
    };
  }

  /** Closes all open streams, and any stream that is opened later. */
  public void end() {
    stopping = true;
    open.forEach(Stream::end);
  }

  /** A call that ignores any messages that the service sends after the call has been closed. */
  private static final class Stream<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private boolean closed;
    private volatile boolean ended;

    Stream(ServerCall<Q, R> call) {
      super(call);
    }

    public synchronized void end() {
      if (!closed) {
        ended = true;
        close(STOPPING, new Metadata());
      }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!closed) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(R message) {
      if (!closed) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!closed) {
        closed = true;
        super.close(status, trailers);
      }
    }

    @Override
    public boolean isReady() {
      return !ended && super.isReady();
    }

    @Override
    public boolean isCancelled() {
      return ended || super.isCancelled();
    }
  }
}
