package dev.trimaran.testcluster.engine;

import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.Interceptor;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults of single requests into the gRPC calls of one system, on all its nodes. A
 * request is a call's first message or, in a bidirectional stream, each message. A fault other than
 * a delay ends the whole call.
 */
final class GrpcFaults implements ServerInterceptor {

  private static final Status REJECTED =
      Status.UNAVAILABLE.withDescription("the request was rejected by an injected fault");
  private static final Status BROKEN =
      Status.UNAVAILABLE.withDescription("the connection was lost because of an injected fault");
  private static final Status UNREACHABLE =
      Status.UNAVAILABLE.withDescription("the system is unreachable because of an injected outage");

  private final Service service;
  private final Interceptor interceptor;
  private final Delays delays;
  private final Set<Call<?, ?>> subscriptions = ConcurrentHashMap.newKeySet();

  /** New subscriptions wait for this future. */
  private volatile CompletableFuture<Boolean> admission = CompletableFuture.completedFuture(true);

  GrpcFaults(Service service, Interceptor interceptor, Delays delays) {
    this.service = service;
    this.interceptor = interceptor;
    this.delays = delays;
  }

  /** Breaks all subscriptions and watch streams, and returns their number. */
  int dropSubscriptions() {
    List<Call<?, ?>> open = List.copyOf(subscriptions);
    open.forEach(call -> call.fail(BROKEN));
    return open.size();
  }

  /** Runs an action, and makes new subscriptions wait until it has finished. */
  void whileSubscriptionsWait(Runnable action) {
    var finished = new CompletableFuture<Boolean>();
    admission = finished;
    try {
      action.run();
    } finally {
      finished.complete(true);
    }
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (ObserverLogin.removeFrom(headers)) {
      return next.startCall(call, headers);
    }
    Call<Q, R> faulty = new Call<>(call);
    return new Messages<>(faulty, next.startCall(faulty, headers));
  }

  /**
   * The outgoing side of a call. After a fault has ended the call, the service's output is ignored.
   */
  private final class Call<Q, R> extends SimpleForwardingServerCall<Q, R> {

    private boolean isClosed;
    private volatile boolean hasFailed;
    private volatile boolean losesReply;

    /**
     * Whether the only reply was lost. The service must not undo its work, such as granting a lock.
     */
    private volatile boolean wasAnswered;

    private final long arrivalNanos = System.nanoTime();

    /** The request of a call that waits for other clients, or null. */
    private volatile @Nullable Q waiting;

    Call(ServerCall<Q, R> call) {
      super(call);
    }

    synchronized void fail(Status status) {
      if (!isClosed) {
        hasFailed = true;
        losesReply = false;
        close(status, new Metadata());
      }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!isClosed) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(R message) {
      if (losesReply || losesDelivery(message)) {
        wasAnswered = getMethodDescriptor().getType().serverSendsOneMessage();
        fail(BROKEN);
      } else if (!isClosed) {
        super.sendMessage(message);
      }
    }

    private boolean losesDelivery(R message) {
      Q request = waiting;
      var method = getMethodDescriptor();
      return request != null
          && !isClosed
          && interceptor.isActive()
          && GrpcRequests.isDelivery(method, message)
          && interceptor
              .intercept(GrpcRequests.candidate(service, method, request).delivery(arrivalNanos))
              .isPresent();
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (losesReply) {
        fail(BROKEN);
      } else if (!isClosed) {
        isClosed = true;
        subscriptions.remove(this);
        super.close(status, trailers);
      }
    }

    @Override
    public boolean isReady() {
      return !hasFailed && super.isReady();
    }

    @Override
    public boolean isCancelled() {
      return hasFailed || super.isCancelled();
    }
  }

  /** The incoming side of a call. While a message is delayed, all later events wait behind it. */
  private final class Messages<Q, R> extends ServerCall.Listener<Q> {

    private final Call<Q, R> call;
    private final ServerCall.Listener<Q> listener;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean isDelayed;
    private boolean isFirst = true;

    Messages(Call<Q, R> call, ServerCall.Listener<Q> listener) {
      this.call = call;
      this.listener = listener;
    }

    @Override
    public void onMessage(Q message) {
      inOrder(() -> receive(message));
    }

    private void receive(Q message) {
      var method = call.getMethodDescriptor();
      boolean isRequest = isFirst || !method.getType().serverSendsOneMessage();
      boolean subscribes = isFirst && GrpcRequests.isSubscription(method, message);
      if (isFirst && GrpcRequests.waits(method, message)) {
        call.waiting = message;
      }
      isFirst = false;
      if (ObserverLogin.answer(call, message)) {
        call.fail(Status.OK);
      }
      if (isRequest
          && interceptor.outage(service).isPresent()
          && !GrpcRequests.isHandshake(method)) {
        call.fail(UNREACHABLE);
      }
      if (call.hasFailed) {
        return;
      }
      Runnable deliver =
          () -> {
            if (subscribes) {
              subscriptions.add(call);
            }
            listener.onMessage(message);
          };
      Interceptor.Fault fault =
          isRequest && interceptor.isActive()
              ? interceptor.intercept(GrpcRequests.candidate(service, method, message)).orElse(null)
              : null;
      if (fault == null) {
        after(subscribes ? admission : CompletableFuture.completedFuture(true), deliver);
        return;
      }
      switch (fault.mode()) {
        case REJECT -> call.fail(REJECTED);
        case DELAY -> after(delays.start(fault.delay()), deliver);
        case DISCONNECT, OUTAGE_BEFORE -> call.fail(BROKEN);
        case READONLY, LOADING, OOM, NOSCRIPT ->
            throw new IllegalStateException(fault.mode() + " applies only to the cache");
        case LOSE_REPLY, OUTAGE -> {
          CompletableFuture<Boolean> finished = delays.onDrop(() -> call.fail(BROKEN));
          Context.current().addListener(ended -> finished.complete(true), Runnable::run);
          call.losesReply = true;
          deliver.run();
        }
      }
    }

    private void after(CompletableFuture<Boolean> proceed, Runnable deliver) {
      if (proceed.getNow(false)) {
        deliver.run();
        return;
      }
      isDelayed = true;
      proceed.thenAcceptAsync(
          executes -> release(executes ? deliver : () -> call.fail(BROKEN)),
          Context.current().fixedContextExecutor(Thread::startVirtualThread));
    }

    private synchronized void release(Runnable first) {
      isDelayed = false;
      first.run();
      while (!isDelayed && !waiting.isEmpty()) {
        waiting.remove().run();
      }
    }

    private synchronized void inOrder(Runnable event) {
      if (isDelayed) {
        waiting.add(event);
      } else {
        event.run();
      }
    }

    @Override
    public void onHalfClose() {
      inOrder(() -> {
        if (!call.hasFailed) {
          listener.onHalfClose();
        }
      });
    }

    @Override
    public void onReady() {
      inOrder(listener::onReady);
    }

    @Override
    public void onCancel() {
      inOrder(() -> {
        subscriptions.remove(call);
        listener.onCancel();
      });
    }

    @Override
    public void onComplete() {
      // A service releases the resources of a call that it did not close only if it is canceled.
      inOrder(call.hasFailed && !call.wasAnswered ? listener::onCancel : listener::onComplete);
    }
  }
}
