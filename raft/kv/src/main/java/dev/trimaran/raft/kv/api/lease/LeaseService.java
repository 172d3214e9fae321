package dev.trimaran.raft.kv.api.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantResponse;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveResponse;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.LeaseLeasesResponse;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeResponse;
import dev.trimaran.raft.client.etcd.LeaseStatus;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveResponse;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.LeaderGuard;
import dev.trimaran.raft.kv.api.call.LeaderMonitor;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.quota.Quota;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.api.reply.Replies;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.LazyMessage;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The {@code Lease} service. */
public final class LeaseService extends LeaseGrpc.LeaseImplBase {

  /** The heap for sorting and listing one lease. */
  private static final int LISTED_LEASE_BYTES = 16;

  private final ServiceContext services;
  private final LeaderLeases leases;
  private final Quota quota;
  private final LeaderMonitor leader;
  private final Randomness randomness;

  public LeaseService(
      ServiceContext services,
      LeaderLeases leases,
      Quota quota,
      LeaderMonitor leader,
      Randomness randomness) {
    this.services = services;
    this.leases = leases;
    this.quota = quota;
    this.leader = leader;
    this.randomness = randomness;
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
    if (!quota.admitsLease()) {
      observer.onError(Statuses.of(KvError.NO_SPACE));
      return;
    }
    if (request.getTTL() > ApiLimits.MAX_LEASE_TTL_SECONDS) {
      observer.onError(Statuses.of(KvError.LEASE_TTL_TOO_LARGE));
      return;
    }
    if (rejectIfAlarmed(observer)) {
      return;
    }
    LeaseGrantRequest command =
        LeaseGrantRequest.newBuilder()
            .setID(request.getID() == 0 ? newId() : request.getID())
            .setTTL(Math.max(request.getTTL(), services.limits().minLeaseTtlSeconds()))
            .build();
    services
        .proposals()
        .propose(
            KvCommand.leaseGrant(command),
            observer,
            LeaseGrantResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  private boolean rejectIfAlarmed(StreamObserver<?> observer) {
    KvError error = services.alarmError();
    if (error != null) {
      observer.onError(Statuses.of(error));
    }
    return error != null;
  }

  /** Returns a random positive ID, which is unlikely to be in use. */
  private long newId() {
    long id;
    do {
      id = randomness.nextLong() & Long.MAX_VALUE;
    } while (id == 0);
    return id;
  }

  @Override
  public void leaseRevoke(
      LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
    if (rejectIfAlarmed(observer)) {
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.leaseRevoke(request),
            observer,
            LeaseRevokeResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
    Caller caller = Authorizer.caller();
    leases
        .state(request.getID())
        .thenApply(state ->
            state.toBuilder()
                .setHeader(services.headers().at(services.reader().revision()))
                .build())
        .thenCompose(state ->
            request.getKeys()
                ? services.node().readIndex().thenApply(index -> withKeys(caller, state))
                : CompletableFuture.<Message>completedFuture(state))
        .whenComplete((response, failure) -> {
          if (failure == null) {
            Replies.complete(observer, response);
          } else {
            observer.onError(Statuses.of(failure));
          }
        });
  }

  /**
   * Adds the keys from the local store, because they may not fit into a message from the leader.
   * The response must not reveal the names of keys that the caller may not read (CVE-2023-32082).
   * The keys were read after the read index, so the permissions are current.
   */
  private Message withKeys(Caller caller, LeaseTimeToLiveResponse state) {
    List<byte[]> stored = services.reader().leaseKeys(state.getID());
    List<ByteString> keys =
        LazyMessage.list(stored.size(), at -> UnsafeByteOperations.unsafeWrap(stored.get(at)));
    Access access = services.reader().access(caller);
    for (ByteString key : keys) {
      throwIfDenied(access.checkRead(key, ByteString.EMPTY));
    }
    return keys.isEmpty()
        ? state
        : LazyMessage.with(state, LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER, keys);
  }

  private static void throwIfDenied(@Nullable KvError denied) {
    if (denied != null) {
      throw Statuses.of(denied);
    }
  }

  @Override
  public void leaseLeases(
      LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> observer) {
    Caller caller = Authorizer.caller();
    var _ =
        services
            .authorizer()
            .confirmIfEnabled(caller, Access::checkUser)
            .thenApply(_ -> list(services.reader().access(caller)))
            .whenComplete((response, failure) -> {
              if (failure == null) {
                Replies.complete(observer, response);
              } else {
                observer.onError(Statuses.of(failure));
              }
            });
  }

  private Message list(Access access) {
    var response =
        LeaseLeasesResponse.newBuilder()
            .setHeader(services.headers().at(services.reader().revision()));
    long[] ids;
    CallMemory memory = services.memory();
    try (Reservation heap = memory.pool().newReservation()) {
      if (!heap.tryReserve((long) LISTED_LEASE_BYTES * services.reader().leaseCount())) {
        throw memory.rejection(memory.pool());
      }
      ids = leases.leaseIds();
    }
    for (long id : ids) {
      throwIfDenied(access.checkLeaseRead(id));
    }
    return ids.length == 0
        ? response.build()
        : LazyMessage.with(
            response.build(),
            LeaseLeasesResponse.LEASES_FIELD_NUMBER,
            LazyMessage.list(ids.length, at -> LeaseStatus.newBuilder().setID(ids[at]).build()));
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> observer) {
    ServerCallStreamObserver<LeaseKeepAliveResponse> call =
        (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer;
    KeepAliveStream stream = new KeepAliveStream(services, leases, call, Authorizer.caller());
    Runnable onAuthChange = stream::recheckLogin;
    Runnable onLeaderLost = stream::closeWithNoLeader;
    Runnable onClosed =
        () -> {
          leader.unwatch(onLeaderLost);
          services.authorizer().unwatch(onAuthChange);
          stream.markCancelled();
        };
    call.setOnCancelHandler(onClosed);
    call.setOnCloseHandler(onClosed);
    services.authorizer().watch(onAuthChange);
    if (LeaderGuard.isLeaderRequired()) {
      leader.watch(onLeaderLost);
    }
    call.disableAutoRequest();
    call.request(1);
    return stream;
  }
}
