package dev.trimaran.raft.kv.api.lock;

import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.election.CampaignResponse;
import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.election.LeaderKey;
import dev.trimaran.raft.client.election.LeaderRequest;
import dev.trimaran.raft.client.election.LeaderResponse;
import dev.trimaran.raft.client.election.ProclaimRequest;
import dev.trimaran.raft.client.election.ProclaimResponse;
import dev.trimaran.raft.client.election.ResignRequest;
import dev.trimaran.raft.client.election.ResignResponse;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/**
 * The {@code Election} service, which lets clients elect a leader among themselves. The elected
 * leader is the client at the head of the election's {@link WaitQueue}. This leader is unrelated to
 * the leader of the Raft group.
 */
public final class ElectionService extends ElectionGrpc.ElectionImplBase {

  // The texts are copied from etcd and must not change. The Java client jetcd chooses its exception
  // class by matching the texts of NOT_LEADER and NO_LEADER.
  private static final Status NOT_LEADER = Status.UNKNOWN.withDescription("election: not leader");
  private static final Status NO_LEADER = Status.UNKNOWN.withDescription("election: no leader");
  private static final Status MISSING_LEADER_KEY =
      Status.UNKNOWN.withDescription("\"leader\" field must be provided");

  private final LocalClient store;
  private final BlockingCall.Starter calls;

  public ElectionService(LocalClient store, BlockingCall.Starter calls) {
    this.store = store;
    this.calls = calls;
  }

  @Override
  public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
    calls.start(
        observer,
        call -> {
          call.reserveForWaiting(request.getName());
          WaitQueue.Ownership ownership =
              new WaitQueue(store, request.getName())
                  .acquire(call, request.getLease(), request.getValue());
          var leader =
              LeaderKey.newBuilder()
                  .setName(request.getName())
                  .setKey(ownership.key().getKey())
                  .setRev(ownership.key().getCreateRevision())
                  .setLease(ownership.key().getLease());
          call.reply(
              CampaignResponse.newBuilder()
                  .setHeader(ownership.header())
                  .setLeader(leader)
                  .build());
        });
  }

  @Override
  public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
    calls.start(
        observer,
        call -> {
          LeaderKey leader = requireLeaderKey(request.hasLeader(), request.getLeader());
          var put =
              PutRequest.newBuilder()
                  .setKey(leader.getKey())
                  .setValue(request.getValue())
                  .setLease(leader.getLease())
                  .setIgnoreLease(leader.getLease() == 0); // Never detach the key from its lease.
          TxnResponse result = ifStillLeader(leader, RequestOp.newBuilder().setRequestPut(put));
          if (!result.getSucceeded()) {
            throw NOT_LEADER.asRuntimeException();
          }
          call.reply(ProclaimResponse.newBuilder().setHeader(result.getHeader()).build());
        });
  }

  /**
   * Gives up the leadership. As in etcd, the call also succeeds if the client is no longer the
   * leader.
   */
  @Override
  public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
    calls.start(
        observer,
        call -> {
          LeaderKey leader = requireLeaderKey(request.hasLeader(), request.getLeader());
          TxnResponse result = ifStillLeader(leader, WaitQueue.delete(leader.getKey()));
          call.reply(ResignResponse.newBuilder().setHeader(result.getHeader()).build());
        });
  }

  private static LeaderKey requireLeaderKey(boolean present, LeaderKey leader) {
    if (!present) {
      throw MISSING_LEADER_KEY.asRuntimeException();
    }
    return leader;
  }

  private TxnResponse ifStillLeader(LeaderKey leader, RequestOp.Builder operation) {
    return store.txn(
        TxnRequest.newBuilder()
            .addCompare(WaitQueue.createdAt(leader.getKey(), leader.getRev()))
            .addSuccess(operation)
            .build());
  }

  @Override
  public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    calls.start(
        observer,
        call -> {
          RangeResponse owner = new WaitQueue(store, request.getName()).owner();
          if (owner.getKvsCount() == 0) {
            throw NO_LEADER.asRuntimeException();
          }
          call.reply(response(owner));
        });
  }

  /**
   * Streams the current election leader to the client, followed by every change of the leader or of
   * the value that it publishes. Changes are read from the store's history only as fast as the
   * client accepts them, so nothing is buffered for a slow client.
   */
  @Override
  public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
    calls.start(
        observer,
        call -> {
          call.reserveForWaiting(request.getName());
          var queue = new WaitQueue(store, request.getName());
          long sentRevision = 0;
          for (RangeResponse owner = queue.owner(); ; owner = queue.nextOwner(call, owner)) {
            if (owner.getKvsCount() > 0 && owner.getKvs(0).getModRevision() != sentRevision) {
              sentRevision = owner.getKvs(0).getModRevision();
              call.send(response(owner));
            }
          }
        });
  }

  private static LeaderResponse response(RangeResponse owner) {
    return LeaderResponse.newBuilder().setHeader(owner.getHeader()).setKv(owner.getKvs(0)).build();
  }
}
