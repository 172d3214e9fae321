package dev.trimaran.raft.kv.api.admin;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmResponse;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.DefragmentRequest;
import dev.trimaran.raft.client.etcd.DefragmentResponse;
import dev.trimaran.raft.client.etcd.DowngradeInfo;
import dev.trimaran.raft.client.etcd.DowngradeRequest;
import dev.trimaran.raft.client.etcd.DowngradeResponse;
import dev.trimaran.raft.client.etcd.HashKVRequest;
import dev.trimaran.raft.client.etcd.HashKVResponse;
import dev.trimaran.raft.client.etcd.HashRequest;
import dev.trimaran.raft.client.etcd.HashResponse;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.MoveLeaderRequest;
import dev.trimaran.raft.client.etcd.MoveLeaderResponse;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.raft.client.etcd.SnapshotResponse;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.StatusResponse;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.EtcdVersion;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.machine.Alarm;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The {@code Maintenance} service: node status, hashes, alarms, snapshots and leadership transfer.
 */
public final class MaintenanceService extends MaintenanceGrpc.MaintenanceImplBase {

  /** The number of alarms at which clients can raise no more. An alarm can name any member ID. */
  static final int MAX_ALARMS = 256;

  private final ServiceContext services;
  private final EtcdVersion version;
  private final SnapshotDownloads snapshots;

  /** Each check returns a problem of this node for Status to report, or an empty string. */
  private final List<Supplier<String>> checks;

  public MaintenanceService(
      ServiceContext services, String version, List<Supplier<String>> checks) {
    this.checks = checks;
    this.services = services;
    this.version = new EtcdVersion(version);
    this.snapshots = new SnapshotDownloads(services, this.version, SnapshotDownloads.STALL_TIMEOUT);
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusResponse> observer) {
    View view = services.node().view();
    NodeId leader = view.leader();
    long size = services.reader().reportedSizeBytes();
    StatusResponse.Builder response =
        StatusResponse.newBuilder()
            .setHeader(services.headers().at(services.reader().revision()))
            .setVersion(version.server())
            .setStorageVersion(version.cluster())
            .setDowngradeInfo(DowngradeInfo.getDefaultInstance())
            .setDbSizeQuota(services.limits().quotaBytes())
            .setDbSize(size)
            .setDbSizeInUse(size)
            .setLeader(leader == null ? 0 : leader.value())
            .setRaftIndex(view.committed())
            .setRaftTerm(view.term())
            .setRaftAppliedIndex(services.node().applied())
            .setIsLearner(services.members().isLearner());
    if (leader == null) {
      response.addErrors(KvError.NO_LEADER.text());
    }
    for (AlarmMember alarm : services.reader().alarms()) {
      response.addErrors(
          "memberID:%s alarm:%s "
              .formatted(Long.toUnsignedString(alarm.getMemberID()), alarm.getAlarm()));
    }
    checks.stream()
        .map(Supplier::get)
        .filter(problem -> !problem.isEmpty())
        .forEach(response::addErrors);
    observer.onNext(response.build());
    observer.onCompleted();
  }

  /**
   * Hashes the keys and values. This scans the whole store, and therefore runs on a separate
   * thread.
   */
  @Override
  public void hashKV(HashKVRequest request, StreamObserver<HashKVResponse> observer) {
    replyWithHash(
        request.getRevision(),
        observer,
        hash ->
            HashKVResponse.newBuilder()
                .setHeader(services.headers().at(hash.revision()))
                .setHash(hash.hash())
                .setCompactRevision(hash.compactRevision())
                .setHashRevision(
                    request.getRevision() > 0 ? request.getRevision() : hash.revision())
                .build());
  }

  /**
   * Returns a hash of the store's current contents. etcd hashes its database file for this call,
   * but this store has no such file.
   */
  @Override
  public void hash(HashRequest request, StreamObserver<HashResponse> observer) {
    replyWithHash(
        0,
        observer,
        hash ->
            HashResponse.newBuilder()
                .setHeader(services.headers().at(hash.revision()))
                .setHash(hash.hash())
                .build());
  }

  private <R> void replyWithHash(
      long revision, StreamObserver<R> observer, Function<KvReader.Hash, R> reply) {
    Thread.startVirtualThread(() -> {
      KvReader.Hash hash = services.reader().hashKv(revision);
      KvError error = hash.error();
      if (error != null) {
        observer.onError(Statuses.of(error));
      } else {
        observer.onNext(reply.apply(hash));
        observer.onCompleted();
      }
    });
  }

  @Override
  public void alarm(AlarmRequest request, StreamObserver<AlarmResponse> observer) {
    Status rejection =
        request.getAction() == AlarmRequest.AlarmAction.ACTIVATE
            ? checkActivation(request)
            : Status.OK;
    if (!rejection.isOk()) {
      observer.onError(rejection.asRuntimeException());
      return;
    }
    services
        .proposals()
        .propose(
            KvCommand.alarm(Alarm.withCause(request, Alarm.CLIENT)),
            observer,
            AlarmResponse.getDefaultInstance(),
            (response, applied) ->
                response.toBuilder().setHeader(services.headers().at(applied.revision())).build());
  }

  private Status checkActivation(AlarmRequest request) {
    if (request.getAlarm() == AlarmType.UNRECOGNIZED) {
      return Status.INVALID_ARGUMENT.withDescription(
          "trimaran: the alarm type is unknown; use NOSPACE or CORRUPT");
    }
    return services.reader().activeAlarms().size() < MAX_ALARMS
        ? Status.OK
        : Status.RESOURCE_EXHAUSTED.withDescription(
            "trimaran: the store has the maximum of " + MAX_ALARMS + " alarms; disarm some first");
  }

  /**
   * Does nothing, because the store reuses freed memory without defragmentation. As in etcd, the
   * reply has no header.
   */
  @Override
  public void defragment(DefragmentRequest request, StreamObserver<DefragmentResponse> observer) {
    observer.onNext(DefragmentResponse.getDefaultInstance());
    observer.onCompleted();
  }

  @Override
  public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> observer) {
    View view = services.node().view();
    if (view.role() != Role.LEADER) {
      observer.onError(Statuses.of(KvError.NOT_LEADER));
      return;
    }
    long target = request.getTargetID();
    if (target == 0 || !view.configuration().isVoter(new NodeId(target))) {
      observer.onError(Statuses.of(KvError.BAD_LEADER_TRANSFEREE));
      return;
    }
    services
        .node()
        .transferLeadership(new NodeId(target))
        .whenComplete((result, failure) -> {
          if (failure == null) {
            observer.onNext(MoveLeaderResponse.getDefaultInstance());
            observer.onCompleted();
          } else {
            observer.onError(Statuses.of(failure));
          }
        });
  }

  @Override
  public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> observer) {
    snapshots.start(observer);
  }

  @Override
  public void downgrade(DowngradeRequest request, StreamObserver<DowngradeResponse> observer) {
    observer.onError(
        Status.FAILED_PRECONDITION
            .withDescription(
                "trimaran: there is no online downgrade; to return to an earlier release, restore"
                    + " the copies from before the upgrade, and to move to etcd, restore a snapshot"
                    + " with etcdutl")
            .asRuntimeException());
  }
}
