package dev.trimaran.raft.client;

import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reaches one node in the shortest way: by a direct call if it runs in this JVM, by plain frames if
 * it accepts them, and otherwise over gRPC, whose classes are loaded only then. Every call requires
 * a leader.
 */
final class PlainConnection implements Transport {
  private static final Status TIMEOUT =
      Status.DEADLINE_EXCEEDED.withDescription("the node did not respond in time");
  private static final Status CLOSED = Status.UNAVAILABLE.withDescription("the client is closed");

  /** A node that has rejected the greeting may have been starting, or may be upgraded later. */
  private static final ExponentialBackoff GREETINGS =
      new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofMinutes(10));

  private final String address;
  private final Optional<Tls> tls;
  private final @Nullable DirectPort direct;
  private final Timeouts timeouts;
  private final Supplier<Transport> newGrpc;
  private final Set<PlainCall<?>> calls = ConcurrentHashMap.newKeySet();
  private final AtomicLong received = new AtomicLong();
  private volatile @Nullable FrameSocket socket;
  private volatile boolean isClosed;

  // Written only under this object's lock.
  private volatile @Nullable Transport grpc;
  private volatile int rejections;
  private long nextGreetingNanos = System.nanoTime();

  PlainConnection(
      String address,
      Optional<Tls> tls,
      @Nullable DirectPort direct,
      Timeouts timeouts,
      Supplier<Transport> newGrpc) {
    this.address = address;
    this.tls = tls;
    this.direct = direct;
    this.timeouts = timeouts;
    this.newGrpc = newGrpc;
  }

  @Override
  public <Q, R> void send(
      Method<Q, R> method, Q request, String token, long timeoutNanos, CompletableFuture<R> reply) {
    var call = new PlainCall.Unary<>(method, request, token, timeoutNanos, reply);
    start(call);
    timeouts.unlessDone(reply, timeoutNanos, () -> call.cancel(TIMEOUT));
  }

  @Override
  public Runnable watch(WatchCreateRequest request, String token, WatchListener listener) {
    var call = new PlainCall.Watching(request, token, listener);
    start(call);
    return () -> call.cancel(Status.CANCELLED);
  }

  private void start(PlainCall<?> call) {
    calls.add(call);
    var _ = call.result.whenComplete((result, failure) -> calls.remove(call));
    if (isClosed || !(callDirectly(call) || sendFrame(call))) {
      sendGrpc(call);
    }
  }

  private boolean callDirectly(PlainCall<?> call) {
    if (direct == null) {
      return false;
    }
    FrameSocket open = socket;
    String identity = tls.isEmpty() || open == null ? null : open.connectionId();
    if (tls.isPresent() && identity == null) {
      return false;
    }
    call.wasSent = true;
    Runnable cancel = direct.call(call.method, call.token, call.request, identity, call);
    if (cancel == null) {
      call.wasSent = false;
      return false;
    }
    var _ = call.canceled.thenRun(cancel);
    return true;
  }

  /** After a rejection, calls do not wait for the next greeting. */
  private synchronized boolean sendFrame(PlainCall<?> call) {
    FrameSocket current = socket;
    if (current != null) {
      FrameSocket.State state = current.state();
      rejections = state == FrameSocket.State.OPEN ? 0 : rejections;
      if (rejections > 0 && state == FrameSocket.State.CONNECTING) {
        return false;
      }
      if (current.offer(call)) {
        return true;
      }
      socket = null;
      if (current.state() == FrameSocket.State.UNSUPPORTED) {
        nextGreetingNanos = System.nanoTime() + GREETINGS.pause(++rejections).toNanos();
      } else {
        rejections = 0; // The node may return as another release.
      }
    }
    if (isClosed || System.nanoTime() - nextGreetingNanos < 0) {
      return false;
    }
    var next = new FrameSocket(address, tls, this::sendGrpc, received::incrementAndGet);
    boolean isQueued = rejections == 0 && next.offer(call);
    next.start();
    socket = next;
    return isQueued;
  }

  private void sendGrpc(PlainCall<?> call) {
    NodeConnection connection;
    try {
      connection = grpc();
    } catch (RuntimeException | LinkageError e) {
      call.fail(
          Status.INTERNAL
              .withDescription("cannot use gRPC for " + address + ": " + e)
              .withCause(e));
      return;
    }
    if (connection == null) {
      call.fail(CLOSED);
    } else {
      call.sendWith(connection);
    }
  }

  private synchronized @Nullable NodeConnection grpc() {
    if (grpc == null && !isClosed) {
      grpc = newGrpc.get();
    }
    return grpc;
  }

  @Override
  public long received() {
    Transport used = grpc;
    return received.get() + (used == null ? 0 : used.received());
  }

  /**
   * Until the first response, a call serves as the ping, so the timer does not wait for gRPC to
   * load.
   */
  @Override
  public void ping() {
    FrameSocket current = socket;
    if (current != null && current.state() == FrameSocket.State.OPEN) {
      current.ping();
    } else if (received() > 0 || calls.isEmpty()) {
      Transport.super.ping();
    }
  }

  @Override
  public Transport another() {
    var next = new PlainConnection(address, tls, direct, timeouts, newGrpc);
    next.rejections = rejections; // Behind some proxies, a greeting takes seconds to fail.
    return next;
  }

  @Override
  public void idle() {
    NodeConnection used;
    synchronized (this) {
      used = grpc;
      Optional.ofNullable(socket).ifPresent(FrameSocket::drain);
    }
    if (used != null) {
      used.idle();
    }
  }

  @Override
  public void close() {
    FrameSocket last;
    synchronized (this) {
      isClosed = true;
      last = socket;
    }
    Optional.ofNullable(last).ifPresent(FrameSocket::close);
    Optional.ofNullable(grpc()).ifPresent(NodeConnection::close);
    calls.forEach(call -> call.cancel(CLOSED));
  }
}
