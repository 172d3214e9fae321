package dev.trimaran.server.plain;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A call with one request message. It notifies its service in order, as gRPC does. */
final class PlainCall<Q, R> extends ServerCall<Q, R> {
  private static final Logger LOG = LoggerFactory.getLogger(PlainCall.class);
  private static final int MAX_UNWRITTEN_BYTES = 256 << 10;

  /** The way to the client of one call. */
  interface Client {
    Attributes connection();

    /** Runs tasks in order. For a stream, it must not run them within the service's own calls. */
    Executor executor(MethodDescriptor<?, ?> method);

    /**
     * Sends a message, the end of the call, or both. The executor runs this and {@code onWritten}.
     */
    void write(byte @Nullable [] message, @Nullable Status end, Runnable onWritten);
  }

  private final ServerMethodDefinition<Q, R> method;
  private final Client client;
  private final Executor executor;
  private final ServerStreamTracer tracer;
  private final Set<PlainCall<?, ?>> open;

  /** Not derived from the current context, which may name the user of another call. */
  private final Context.CancellableContext context = Context.ROOT.withCancellation();

  private final AtomicLong unwrittenBytes = new AtomicLong();
  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile byte @Nullable [] onlyResponse;
  private volatile boolean isCanceled;
  private Listener<Q> listener = new Listener<>() {};

  PlainCall(
      ServerMethodDefinition<Q, R> method,
      Client client,
      ServerStreamTracer tracer,
      Set<PlainCall<?, ?>> open) {
    this.method = method;
    this.client = client;
    this.executor = client.executor(method.getMethodDescriptor());
    this.tracer = tracer;
    this.open = open;
  }

  void start(Metadata headers, byte[] request) {
    tracer.inboundMessage(0);
    tracer.inboundWireSize(request.length);
    executor.execute(() ->
        notifyService(() -> {
          if (!isClosed.get()) {
            Q message = parse(request);
            listener = method.getServerCallHandler().startCall(this, headers);
            listener.onMessage(message);
            listener.onHalfClose();
          }
        }));
  }

  @SuppressWarnings("unchecked") // The prototype is the method's own.
  private Q parse(byte[] request) {
    var requests =
        (MethodDescriptor.PrototypeMarshaller<Q>) getMethodDescriptor().getRequestMarshaller();
    try {
      return (Q)
          ((MessageLite) Objects.requireNonNull(requests.getMessagePrototype()))
              .getParserForType()
              .parseFrom(request);
    } catch (InvalidProtocolBufferException e) {
      throw Status.INTERNAL
          .withDescription("the request is not a valid protobuf message")
          .asRuntimeException();
    }
  }

  private void notifyService(Runnable event) {
    try {
      context.run(event);
    } catch (StatusRuntimeException e) {
      end(e.getStatus(), true);
    } catch (RuntimeException | Error e) {
      end(Status.UNKNOWN.withDescription("the request failed; see the server's log"), true);
      LOG.error("a call of {} has failed", getMethodDescriptor().getFullMethodName(), e);
    }
  }

  @Override
  public void sendMessage(R message) {
    if (isClosed.get()) {
      return;
    }
    byte[] bytes = ((MessageLite) message).toByteArray();
    tracer.outboundMessage(0);
    tracer.outboundWireSize(bytes.length);
    if (getMethodDescriptor().getType().serverSendsOneMessage()) {
      onlyResponse = bytes;
    } else {
      unwrittenBytes.addAndGet(bytes.length);
      executor.execute(() -> client.write(bytes, null, () -> written(bytes.length)));
    }
  }

  private void written(int bytes) {
    long before = unwrittenBytes.getAndAdd(-bytes);
    if (before >= MAX_UNWRITTEN_BYTES && before - bytes < MAX_UNWRITTEN_BYTES && !isClosed.get()) {
      notifyService(listener::onReady);
    }
  }

  @Override
  public void close(Status status, Metadata trailers) {
    end(status, false);
  }

  /** Ends the call. For the service, any end but its own is a cancellation. */
  void end(Status status, boolean cancels) {
    if (isClosed.compareAndSet(false, true)) {
      isCanceled = cancels;
      tracer.streamClosed(status);
      executor.execute(
          () -> client.write(status.isOk() ? onlyResponse : null, status, this::finish));
    }
  }

  private void finish() {
    notifyService(isCanceled ? listener::onCancel : listener::onComplete);
    context.cancel(null);
    open.remove(this);
  }

  @Override
  public void request(int messages) {}

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public boolean isReady() {
    return !isClosed.get() && unwrittenBytes.get() < MAX_UNWRITTEN_BYTES;
  }

  @Override
  public boolean isCancelled() {
    return isCanceled;
  }

  @Override
  public Attributes getAttributes() {
    return client.connection();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method.getMethodDescriptor();
  }
}
