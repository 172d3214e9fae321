package dev.trimaran.server.port;

import dev.trimaran.events.client.streams.BatchAppendReq;
import dev.trimaran.events.client.streams.ReadReq;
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
  private volatile boolean stopping;

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    Debt debt = DEBTS.get(method.getFullMethodName());
    if (debt == null && method.getType().serverSendsOneMessage()) {
      return counted(next.startCall(call, headers));
    }
    Stream<Q, R> stream = new Stream<>(call, debt == null ? Debt.NOTHING : debt);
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

  private <Q> ServerCall.Listener<Q> counted(ServerCall.Listener<Q> listener) {
    unaryCalls.incrementAndGet();
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onComplete() {
        unaryCalls.decrementAndGet();
        super.onComplete();
      }

      @Override
      public void onCancel() {
        unaryCalls.decrementAndGet();
        super.onCancel();
      }
    };
  }

  /** Closes each stream once it owes no reply, including the streams that are opened later. */
  public void drain() {
    stopping = true;
    open.forEach(Stream::drain);
  }

  /** Returns whether every call has been answered, or closed by {@link #drain}. */
  public boolean isIdle() {
    return unaryCalls.get() == 0 && open.stream().allMatch(Stream::isIdle);
  }

  /** Closes the streams that still owe a reply. */
  public void end() {
    open.forEach(Stream::end);
  }

  /** A call that ignores any messages that the service sends after the call has been closed. */
  private static final class Stream<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private final Debt debt;
    private int owed;
    private boolean isDraining;
    private boolean closed;
    private volatile boolean ended;

    Stream(ServerCall<Q, R> call, Debt debt) {
      super(call);
      this.debt = debt;
      owed = debt == Debt.ALL_REPLIES ? 1 : 0;
    }

    /** Returns whether the service may receive the message. A draining stream starts no request. */
    synchronized boolean accept(Q message) {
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
