package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.ResponseHeader;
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

  private final ServiceContext services;
  private final LeaderLeases leases;
  private final ServerCallStreamObserver<LeaseKeepAliveResponse> observer;
  private final Caller caller;

  /**
   * Completes when all requests received so far have been answered. Completes exceptionally if the
   * stream has failed.
   */
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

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
  }

  /**
   * Starts the renewal at once, so that the leases of one client share their read index. As in
   * etcd, the response header contains the revision from before the renewal.
   */
  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    if (last.isCompletedExceptionally()) {
      return;
    }
    ResponseHeader header = services.headers().at(services.reader().revision());
    CompletableFuture<Long> renewal =
        services
            .authorizer()
            .confirmIfEnabled(caller, access -> access.checkLeaseWrite(request.getID()))
            .thenCompose(unused -> leases.renew(request.getID()));
    last =
        last.thenCompose(unused -> renewal)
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
  }

  private synchronized void send(LeaseKeepAliveResponse response) {
    if (!closed) {
      observer.onNext(response);
    }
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
