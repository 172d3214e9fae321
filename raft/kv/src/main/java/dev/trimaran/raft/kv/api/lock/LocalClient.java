package dev.trimaran.raft.kv.api.lock;

import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.keys.KvService;
import dev.trimaran.raft.kv.api.lease.LeaseService;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;

/**
 * A blocking client for this node's own services. Its requests go through the same size, quota and
 * alarm checks as requests from remote clients, and have the permissions of {@code
 * Authorizer.caller}. Errors are thrown as {@link io.grpc.StatusRuntimeException}. Requests must
 * read few keys, because a response with many keys is not of its generated class.
 */
public record LocalClient(KvService kv, LeaseService leases) {

  RangeResponse range(RangeRequest request) {
    return call(kv::range, request);
  }

  TxnResponse txn(TxnRequest request) {
    return call(kv::txn, request);
  }

  DeleteRangeResponse deleteRange(DeleteRangeRequest request) {
    return call(kv::deleteRange, request);
  }

  /** Grants a new lease and returns its ID. */
  long grantLease(long ttlSeconds) {
    var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
    return call(leases::leaseGrant, request).getID();
  }

  private static <Q, R> R call(BiConsumer<Q, StreamObserver<R>> method, Q request) {
    var response = new CompletableFuture<R>();
    method.accept(
        request,
        new StreamObserver<R>() {
          @Override
          public void onNext(R value) {
            response.complete(value);
          }

          @Override
          public void onError(Throwable failure) {
            response.completeExceptionally(failure);
          }

          @Override
          public void onCompleted() {}
        });
    try {
      return response.join();
    } catch (CompletionException e) {
      throw Statuses.of(e);
    }
  }
}
