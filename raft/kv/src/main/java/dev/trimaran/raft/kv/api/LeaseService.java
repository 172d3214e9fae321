package dev.trimaran.raft.kv.api;

import com.google.protobuf.ByteString;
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
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/** The {@code Lease} service. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {

  private final ServiceContext services;
  private final LeaderLeases leases;
  private final Quota quota;
  private final LeaderMonitor leader;
  private final Randomness randomness;

  LeaseService(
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
        .state(request)
        .thenApply(state -> requireReadableKeys(caller, state))
        .whenComplete((state, failure) -> {
          if (failure != null) {
            observer.onError(Statuses.of(failure));
            return;
          }
          observer.onNext(
              state.toBuilder()
                  .setHeader(services.headers().at(services.reader().revision()))
                  .build());
          observer.onCompleted();
        });
  }

  /**
   * Keeps a response from revealing the names of keys that the caller may not read
   * (CVE-2023-32082). The keys were read after the read index, so the permissions are current.
   */
  private LeaseTimeToLiveResponse requireReadableKeys(
      Caller caller, LeaseTimeToLiveResponse state) {
    Access access = services.reader().access(caller);
    for (ByteString key : state.getKeysList()) {
      throwIfDenied(access.checkRead(key, ByteString.EMPTY));
    }
    return state;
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
    var unused =
        services
            .authorizer()
            .confirmIfEnabled(caller, Access::checkUser)
            .thenApply(ignored -> list(services.reader().access(caller)))
            .whenComplete((response, failure) -> {
              if (failure == null) {
                observer.onNext(response);
                observer.onCompleted();
              } else {
                observer.onError(Statuses.of(failure));
              }
            });
  }

  private LeaseLeasesResponse list(Access access) {
    LeaseLeasesResponse.Builder response =
        LeaseLeasesResponse.newBuilder()
            .setHeader(services.headers().at(services.reader().revision()));
    for (long id : leases.leaseIds()) {
      throwIfDenied(access.checkLeaseRead(id));
      response.addLeases(LeaseStatus.newBuilder().setID(id));
    }
    return response.build();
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
    return stream;
  }
}
