package dev.trimaran.raft.kv.api.lease;

import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.SendWindow;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/**
 * One stream of lease renewals. Requests are answered in order, and the first failure closes the
 * stream. Each renewal needs write permission for all keys of the lease.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {

  /** The number of unanswered renewals at which the stream stops reading requests. */
  private static final int MAX_PENDING = 4096;

  private static final int RENEWAL_BYTES = 1 << 10;

  private final ServiceContext services;
  private final LeaderLeases leases;
  private final ServerCallStreamObserver<LeaseKeepAliveResponse> observer;
  private final Caller caller;

  /**
   * Completes when all requests received so far have been answered. Completes exceptionally if the
   * stream has failed.
   */
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  private final SendWindow window;

  /** Covers the pending renewals except one, so a stream works even if the node has no memory. */
  private final Reservation heap;

  private int pending;
  private boolean isPaused;
  private boolean closed;

  KeepAliveStream(
      ServiceContext services,
      LeaderLeases leases,
      ServerCallStreamObserver<LeaseKeepAliveResponse> observer,
      Caller caller) {
    this.services = services;
    this.leases = leases;
    this.observer = observer;
    this.caller = caller;
    CallMemory.Hold hold = services.memory().hold(reason -> fail(reason.asRuntimeException()));
    this.window = new SendWindow(observer, services.memory(), hold, this::requestNext);
    this.heap = services.memory().pool().newReservation();
  }

  /**
   * Starts the renewal at once, so that the leases of one client share their read index. As in
   * etcd, the response header contains the revision from before the renewal.
   */
  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    if (!admit()) {
      return;
    }
    ResponseHeader header = services.headers().at(services.reader().revision());
    CompletableFuture<Long> renewal =
        services
            .authorizer()
            .confirmIfEnabled(caller, access -> access.checkLeaseWrite(request.getID()))
            .thenCompose(_ -> leases.renew(request.getID()));
    last =
        last.thenCompose(_ -> renewal)
            .thenAccept(ttl ->
                send(
                    LeaseKeepAliveResponse.newBuilder()
                        .setHeader(header)
                        .setID(request.getID())
                        .setTTL(ttl)
                        .build()))
            .whenComplete((result, failure) -> {
              if (failure != null) {
                fail(failure);
              }
            });
    synchronized (this) {
      isPaused = true;
    }
    requestNext();
  }

  /** The JSON gateway delivers all requests of a body, even while the stream is paused. */
  private synchronized boolean admit() {
    if (isPaused && !closed) {
      if (heap.tryReserveEssential(RENEWAL_BYTES)) {
        isPaused = false;
      } else {
        fail(Statuses.of(KvError.TOO_MANY_REQUESTS));
      }
    }
    pending++;
    return !closed;
  }

  private void requestNext() {
    if (tryResume()) {
      observer.request(1);
    }
  }

  private synchronized boolean tryResume() {
    if (!isPaused || closed || pending >= MAX_PENDING || !window.hasRoom(0)) {
      return false;
    }
    isPaused = pending > 0 && !heap.tryReserveEssential(RENEWAL_BYTES);
    return !isPaused;
  }

  private void send(LeaseKeepAliveResponse response) {
    synchronized (this) {
      pending--;
      heap.release(Math.min(RENEWAL_BYTES, heap.bytes())); // One renewal is not covered.
      if (!closed) {
        window.send(response);
      }
    }
    requestNext();
  }

  private synchronized void fail(Throwable failure) {
    if (!closed) {
      closed = true;
      observer.onError(Statuses.of(failure));
    }
  }

  /** Closes the stream if its user has been deleted, has a new password, or is now required. */
  void recheckLogin() {
    KvError denied = services.authorizer().check(caller, Access::checkUser);
    if (denied != null) {
      fail(Statuses.of(denied));
    }
  }

  /** Closes the stream because this node has had no leader for too long. */
  void closeWithNoLeader() {
    fail(Statuses.of(KvError.NO_LEADER));
  }

  /** Marks the stream as closed after the client has canceled it. */
  synchronized void markCancelled() {
    closed = true;
    window.close();
    heap.close();
  }

  @Override
  public void onError(Throwable failure) {
    markCancelled();
  }

  @Override
  public void onCompleted() {
    last =
        last.thenRun(() -> {
          synchronized (this) {
            if (!closed) {
              closed = true;
              observer.onCompleted();
            }
          }
        });
  }
}
