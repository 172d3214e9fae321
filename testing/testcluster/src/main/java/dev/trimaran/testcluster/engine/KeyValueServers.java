package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleListRequest;
import dev.trimaran.raft.client.etcd.AuthUserListRequest;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseStatus;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.server.host.RaftHost;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;

/** The servers of the key-value store. */
final class KeyValueServers extends StoreServers {

  /** As both ends of a range, this key selects all keys. */
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  private static final ByteString SCRATCH_KEY =
      ByteString.copyFromUtf8("\0trimaran-test-compaction");

  KeyValueServers(Layout layout, List<Node> nodes, GrpcFaults faults) {
    super(layout, nodes, faults, RaftHost::storeGroup);
  }

  private <Q, R> R call(Deadline deadline, MethodDescriptor<Q, R> method, Q request) {
    return deadline.await(method.getFullMethodName(), leader(deadline).call(method, request));
  }

  /** Deletes the keys and leases. Revisions keep increasing, so that open watches stay valid. */
  @Override
  void clear(Deadline deadline) {
    try {
      if (!hasUsersOrAlarms(deadline)) {
        leases(deadline).forEach(id -> revoke(deadline, id));
        delete(deadline, ALL, ALL);
        awaitRecovery(deadline);
        return;
      }
    } catch (StatusRuntimeException e) {
      MemoryLog.add("INFO cannot clear the key-value store, so it is replaced: " + e.getMessage());
    }
    restartEmpty(deadline);
  }

  private boolean hasUsersOrAlarms(Deadline deadline) {
    var users =
        call(deadline, AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
    var roles =
        call(deadline, AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
    var alarms =
        call(deadline, MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance());
    return users.getUsersCount() + roles.getRolesCount() + alarms.getAlarmsCount() > 0;
  }

  /** Deletes a range, and returns the store's revision afterwards. */
  private long delete(Deadline deadline, ByteString key, ByteString end) {
    var request = DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end).build();
    return call(deadline, KVGrpc.getDeleteRangeMethod(), request).getHeader().getRevision();
  }

  List<Long> leases(Deadline deadline) {
    return call(deadline, LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .toList();
  }

  /** Revokes a lease, which is also how the leader expires it. Returns whether it existed. */
  boolean revoke(Deadline deadline, long id) {
    try {
      call(
          deadline,
          LeaseGrpc.getLeaseRevokeMethod(),
          LeaseRevokeRequest.newBuilder().setID(id).build());
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Compacts beyond the revision from which any watch would resume. A watch resumes at the revision
   * after its last one, and the compacted revision itself stays readable, so this takes two writes.
   */
  void compactPastAllWatches(Deadline deadline) {
    call(deadline, KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(SCRATCH_KEY).build());
    long revision = delete(deadline, SCRATCH_KEY, ByteString.EMPTY);
    call(
        deadline,
        KVGrpc.getCompactMethod(),
        CompactionRequest.newBuilder().setRevision(revision).build());
    awaitRecovery(deadline);
  }
}
