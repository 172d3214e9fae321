package dev.trimaran.raft.kv.api.lock;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.client.lock.LockResponse;
import dev.trimaran.raft.client.lock.UnlockRequest;
import dev.trimaran.raft.client.lock.UnlockResponse;
import io.grpc.stub.StreamObserver;

/**
 * The {@code Lock} service. A lock is held by the client at the head of the lock's {@link
 * WaitQueue}.
 */
public final class LockService extends LockGrpc.LockImplBase {

  private final LocalClient store;
  private final BlockingCall.Starter calls;

  public LockService(LocalClient store, BlockingCall.Starter calls) {
    this.store = store;
    this.calls = calls;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
    calls.start(
        observer,
        call -> {
          call.reserveForWaiting(request.getName());
          WaitQueue.Ownership lock =
              new WaitQueue(store, request.getName())
                  .acquire(call, request.getLease(), ByteString.EMPTY);
          call.reply(
              LockResponse.newBuilder()
                  .setHeader(lock.header())
                  .setKey(lock.key().getKey())
                  .build());
        });
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
    calls.start(
        observer,
        call -> {
          var deleted =
              store.deleteRange(DeleteRangeRequest.newBuilder().setKey(request.getKey()).build());
          call.reply(UnlockResponse.newBuilder().setHeader(deleted.getHeader()).build());
        });
  }
}
