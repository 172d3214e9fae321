package dev.trimaran.server.plain;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.trimaran.raft.client.frame.Frames;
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
  private static final int READY_THRESHOLD_BYTES = 32 << 10;

  /** The way to the client of one call. */
  interface Client {
    Attributes connection();

    /** Runs tasks in order. For a stream, it must not run them within the service's own calls. */
    Executor executor(MethodDescriptor<?, ?> method);

    /**
     * Sends a message, the end of the call, or both. The executor runs this and {@code onWritten}.
     */
    void write(@Nullable MessageLite message, @Nullable Status end, Runnable onWritten);

    /** Called once the request has been parsed. */
    default void parsed() {}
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
  private volatile @Nullable MessageLite onlyResponse;
  private volatile int readyThresholdBytes = READY_THRESHOLD_BYTES;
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

  /**
   * Passes the request to the service, unless the call has ended, and then runs {@code onStarted}.
   */
  void start(Metadata headers, byte[] request, Runnable onStarted) {
    if (isClosed.get()) {
      onStarted.run();
      return;
    }
    tracer.inboundMessage(0);
    tracer.inboundWireSize(request.length);
    executor.execute(() -> {
      notifyService(() -> callService(headers, request));
      onStarted.run();
    });
  }

  private void callService(Metadata headers, byte[] request) {
    if (!isClosed.get()) {
      Q message = parse(request);
      client.parsed();
      listener = method.getServerCallHandler().startCall(this, headers);
      listener.onMessage(message);
      listener.onHalfClose();
    }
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
    var response = (MessageLite) message;
    tracer.outboundMessage(0);
    tracer.outboundWireSize(response.getSerializedSize());
    if (getMethodDescriptor().getType().serverSendsOneMessage()) {
      onlyResponse = response;
    } else {
      int bytes = Frames.HEADER_BYTES + response.getSerializedSize();
      unwrittenBytes.addAndGet(bytes);
      executor.execute(() -> client.write(response, null, () -> written(bytes)));
    }
  }

  private void written(int bytes) {
    long before = unwrittenBytes.getAndAdd(-bytes);
    if (before >= readyThresholdBytes && before - bytes < readyThresholdBytes && !isClosed.get()) {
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
      executor.execute(() -> {
        MessageLite response = status.isOk() ? onlyResponse : null;
        onlyResponse = null;
        client.write(response, status, this::finish);
      });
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
  public void setOnReadyThreshold(int bytes) {
    readyThresholdBytes = bytes;
  }

  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public boolean isReady() {
    return !isClosed.get() && unwrittenBytes.get() < readyThresholdBytes;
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
