package dev.trimaran.server.port;

import com.google.protobuf.MessageLite;
import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.ReadReq;
import dev.trimaran.server.admission.ClientConnection;
import dev.trimaran.server.admission.UnreadResponse;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks the calls of a port, so that a graceful stop finishes what it has accepted.
 *
 * <p>A call that has an end of its own runs to that end. An open-ended stream is closed with {@code
 * UNAVAILABLE} as soon as it owes no reply, so that its client reopens it on another node. The
 * stream would otherwise end as canceled, which makes etcd's clients abandon a watch permanently.
 */
public final class OpenStreams implements ServerInterceptor {

  private static final Status STOPPING =
      Status.UNAVAILABLE.withDescription("this server is shutting down; retry on another node");

  /** The replies that a stream owes to a client that has sent a message. */
  private enum Debt {
    NOTHING,
    /** One reply, for a message that completes a request. */
    ONE_REPLY,
    /** The whole response, unless the message asks for a subscription. */
    ALL_REPLIES
  }

  /** The calls that are not ordinary unary calls, and not streams that owe nothing. */
  private static final Map<String, Debt> DEBTS =
      Map.of(
          "v3lockpb.Lock/Lock", Debt.NOTHING,
          "v3electionpb.Election/Campaign", Debt.NOTHING,
          "trimaran.events.v1.EventLog/AwaitEvents", Debt.NOTHING,
          "etcdserverpb.Lease/LeaseKeepAlive", Debt.ONE_REPLY,
          "event_store.client.streams.Streams/BatchAppend", Debt.ONE_REPLY,
          "etcdserverpb.KV/RangeStream", Debt.ALL_REPLIES,
          "event_store.client.streams.Streams/Read", Debt.ALL_REPLIES,
          "event_store.client.users.Users/Details", Debt.ALL_REPLIES);

  private final Set<Stream<?, ?>> open = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unaryCalls = new AtomicInteger();

  /** The expected calls, and the unary calls that have their whole request, but no reply yet. */
  private final AtomicInteger executingCalls = new AtomicInteger();

  private volatile boolean stopping;

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    Debt debt = DEBTS.get(method.getFullMethodName());
    if (debt == null && method.getType().serverSendsOneMessage()) {
      var unary = new Unary<>(call, headers);
      return counted(unary, next.startCall(unary, headers));
    }
    Stream<Q, R> stream = new Stream<>(call, headers, debt == null ? Debt.NOTHING : debt);
    open.add(stream);
    ServerCall.Listener<Q> listener = next.startCall(stream, headers);
    if (stopping) {
      stream.drain();
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(Q message) {
        if (stream.accept(message)) {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!stream.ended) {
          super.onHalfClose();
        }
      }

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

  private <Q> ServerCall.Listener<Q> counted(Unary<Q, ?> call, ServerCall.Listener<Q> listener) {
    unaryCalls.incrementAndGet();
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onHalfClose() {
        call.startExecuting();
        super.onHalfClose();
      }

      @Override
      public void onComplete() {
        call.stopExecuting();
        unaryCalls.decrementAndGet();
        super.onComplete();
      }

      @Override
      public void onCancel() {
        call.stopExecuting();
        unaryCalls.decrementAndGet();
        super.onCancel();
      }
    };
  }

  /** Makes a stop wait for an accepted call that has yet to arrive, until {@link #callStarted}. */
  public void expectCall() {
    executingCalls.incrementAndGet();
  }

  public void callStarted() {
    executingCalls.decrementAndGet();
  }

  /** Closes each stream once it owes no reply, including the streams that are opened later. */
  public void drain() {
    stopping = true;
    open.forEach(Stream::drain);
  }

  /** Returns whether every call has been answered, or closed by {@link #drain}. */
  public boolean isIdle() {
    return executingCalls.get() == 0
        && unaryCalls.get() == 0
        && open.stream().allMatch(Stream::isIdle);
  }

  /** Returns whether a call waits for this node. All other open calls wait for their clients. */
  public boolean isWorking() {
    return executingCalls.get() > 0 || open.stream().anyMatch(Stream::isWorking);
  }

  /** Closes the streams that still owe a reply. */
  public void end() {
    open.forEach(Stream::end);
  }

  private final class Unary<Q, R> extends SimpleForwardingServerCall<Q, R> {
    private final Metadata headers;
    private boolean isExecuting;
    private boolean isAnswered;
    private int replyBytes;

    Unary(ServerCall<Q, R> call, Metadata headers) {
      super(call);
      this.headers = headers;
    }

    synchronized void startExecuting() {
      if (!isAnswered) {
        isExecuting = true;
        executingCalls.incrementAndGet();
      }
    }

    synchronized void stopExecuting() {
      isAnswered = true;
      if (isExecuting) {
        isExecuting = false;
        executingCalls.decrementAndGet();
      }
    }

    @Override
    public void sendMessage(R message) {
      replyBytes =
          message instanceof MessageLite reply ? reply.getSerializedSize() : Integer.MAX_VALUE;
      super.sendMessage(message);
    }

    /**
     * gRPC does not flush the only reply before the close, so {@code isReady} says nothing here.
     */
    @Override
    public void close(Status status, Metadata trailers) {
      stopExecuting();
      if (replyBytes > ClientConnection.SMALL_REPLY_BYTES) {
        UnreadResponse.watch(delegate(), headers);
      }
      super.close(status, trailers);
    }
  }

  /** A call that ignores any messages that the service sends after the call has been closed. */
  private static final class Stream<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private final Metadata requestHeaders;
    private final Debt debt;
    private boolean hasRequest;
    private int owed;
    private boolean isDraining;
    private boolean closed;
    private volatile boolean ended;

    Stream(ServerCall<Q, R> call, Metadata requestHeaders, Debt debt) {
      super(call);
      this.requestHeaders = requestHeaders;
      this.debt = debt;
      owed = debt == Debt.ALL_REPLIES ? 1 : 0;
    }

    /** Returns whether the service may receive the message. A draining stream starts no request. */
    synchronized boolean accept(Q message) {
      hasRequest = true;
      if (debt == Debt.ALL_REPLIES) {
        owed = message instanceof ReadReq read && read.getOptions().hasSubscription() ? 0 : 1;
        endIfDrained();
      } else if (isDraining) {
        return false;
      } else if (debt == Debt.ONE_REPLY) {
        owed += message instanceof BatchAppendReq part && !part.getIsFinal() ? 0 : 1;
      }
      return !ended;
    }

    /** A last reply may still be queued, so its stream is busy until it has been written. */
    boolean isIdle() {
      return ended && debt != Debt.ONE_REPLY;
    }

    synchronized boolean isWorking() {
      return hasRequest && !closed && super.isReady();
    }

    synchronized void drain() {
      isDraining = true;
      endIfDrained();
    }

    private void endIfDrained() {
      if (isDraining && owed <= 0) {
        end();
      }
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
        if (debt == Debt.ONE_REPLY) {
          owed--;
          endIfDrained();
        }
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!closed) {
        closed = true;
        if (!super.isReady()) {
          UnreadResponse.watch(delegate(), requestHeaders);
        }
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
