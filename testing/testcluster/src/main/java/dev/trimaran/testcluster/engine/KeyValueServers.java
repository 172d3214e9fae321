package dev.trimaran.testcluster.engine;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleListRequest;
import dev.trimaran.raft.client.etcd.AuthUserListRequest;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseStatus;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.server.host.RaftHost;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The servers of the key-value store. */
final class KeyValueServers extends StoreServers {

  /** As both ends of a range, this key selects all keys. */
  private static final ByteString ALL = ByteString.copyFrom(new byte[1]);

  private static final ByteString SCRATCH_KEY =
      ByteString.copyFromUtf8("\0trimaran-test-compaction");

  private static final int PAGE_KEYS = 1_000;

  /** The failures of an election, and of a race with a lease's expiry. */
  private static final Set<Status.Code> TRANSIENT =
      Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.NOT_FOUND);

  private final LeaseUse leaseUse;

  /**
   * The highest revision that a capture or restore has seen, also in servers that were replaced.
   */
  private long highestRevision;

  KeyValueServers(Layout layout, List<Node> nodes, GrpcFaults faults) {
    super(layout, nodes, faults, RaftHost::storeGroup);
    leaseUse = new LeaseUse(faults);
  }

  @Override
  Optional<ServerInterceptor> interceptor() {
    return Optional.of(leaseUse);
  }

  private <Q, R> R call(Deadline deadline, MethodDescriptor<Q, R> method, Q request) {
    return deadline.await(method.getFullMethodName(), leader(deadline).call(method, request));
  }

  /** Deletes the keys and leases. Revisions keep increasing, so that open watches stay valid. */
  @Override
  void clear(Deadline deadline) {
    try {
      if (administration(deadline).isEmpty()) {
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

  @Override
  Object version(Deadline deadline) {
    try {
      return revision(deadline);
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }

  private long revision(Deadline deadline) {
    var read = RangeRequest.newBuilder().setKey(SCRATCH_KEY).build();
    long revision = call(deadline, KVGrpc.getRangeMethod(), read).getHeader().getRevision();
    highestRevision = Math.max(highestRevision, revision);
    return revision;
  }

  private static <T> T retry(Deadline deadline, Supplier<T> attempt) {
    return deadline.poll(
        "the key-value store",
        () -> {
          try {
            return Optional.of(attempt.get());
          } catch (StatusRuntimeException e) {
            if (TRANSIENT.contains(e.getStatus().getCode())) {
              throw new IOException(e);
            }
            throw e;
          }
        });
  }

  @Override
  Snapshot capture(Deadline deadline) {
    try {
      return retry(deadline, () -> read(deadline));
    } catch (StatusRuntimeException e) {
      throw new IllegalStateException(
          "cannot save the key-value store's data for the tests: "
              + e.getMessage()
              + "; if the setup enables authentication, move it to a @BeforeEach method",
          e);
    }
  }

  private KeyValueData read(Deadline deadline) {
    Map<ByteString, KeyValue> keys = new HashMap<>();
    var request =
        RangeRequest.newBuilder()
            .setKey(ALL)
            .setRangeEnd(ALL)
            .setLimit(PAGE_KEYS)
            .setRevision(revision(deadline));
    RangeResponse page;
    do {
      page = call(deadline, KVGrpc.getRangeMethod(), request.build());
      for (KeyValue entry : page.getKvsList()) {
        keys.put(entry.getKey(), entry);
        request.setKey(entry.getKey().concat(ALL));
      }
    } while (page.getMore());
    Map<Long, Long> leases = new HashMap<>();
    for (long id : leases(deadline)) {
      var question = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
      long ttl = call(deadline, LeaseGrpc.getLeaseTimeToLiveMethod(), question).getGrantedTTL();
      if (ttl > 0) {
        leases.put(id, ttl);
      }
    }
    return new KeyValueData(this, keys, leases, administration(deadline));
  }

  void restore(Deadline deadline, KeyValueData data) {
    if (!hasAdministrationOf(deadline, data)) {
      if (!data.administration().isEmpty()) {
        throw new IllegalStateException(
            "cannot restore the key-value store's users, roles and alarms, which have changed since"
                + " the setup; create them in a @BeforeEach method");
      }
      restartEmpty(deadline);
    }
    retry(
        deadline,
        () -> {
          // After a restart, a resumed watch would ignore the revisions that it has already seen.
          for (long revision = revision(deadline); revision < highestRevision; ) {
            revision = advanceRevision(deadline);
          }
          restoreLeases(deadline, data);
          write(deadline, data.writesOver(read(deadline), leaseUse::isSession));
          return true;
        });
    awaitRecovery(deadline);
  }

  private boolean hasAdministrationOf(Deadline deadline, KeyValueData data) {
    try {
      return retry(deadline, () -> administration(deadline)).equals(data.administration());
    } catch (StatusRuntimeException e) {
      MemoryLog.add("INFO cannot read the key-value store's users: " + e.getMessage());
      return false;
    }
  }

  /** A session that a test has opened keeps its lease, because its client may outlive the test. */
  private void restoreLeases(Deadline deadline, KeyValueData data) {
    List<Long> current = leases(deadline);
    for (long id : current) {
      if (!data.leases().containsKey(id) && !leaseUse.isSession(id)) {
        revoke(deadline, id);
      }
    }
    data.leases()
        .forEach((id, ttl) -> {
          if (current.contains(id)) {
            call(
                deadline,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                LeaseKeepAliveRequest.newBuilder().setID(id).build());
          } else {
            call(
                deadline,
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build());
          }
        });
  }

  /** Writes one transaction, or several if it exceeds the store's limits. */
  private void write(Deadline deadline, List<RequestOp> writes) {
    try {
      call(deadline, KVGrpc.getTxnMethod(), TxnRequest.newBuilder().addAllSuccess(writes).build());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT || writes.size() < 2) {
        throw e;
      }
      write(deadline, writes.subList(0, writes.size() / 2));
      write(deadline, writes.subList(writes.size() / 2, writes.size()));
    }
  }

  private long advanceRevision(Deadline deadline) {
    call(deadline, KVGrpc.getPutMethod(), PutRequest.newBuilder().setKey(SCRATCH_KEY).build());
    return delete(deadline, SCRATCH_KEY, ByteString.EMPTY);
  }

  private List<?> administration(Deadline deadline) {
    var users =
        call(deadline, AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
    var roles =
        call(deadline, AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
    var alarms =
        call(deadline, MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance());
    return Stream.of(users.getUsersList(), roles.getRolesList(), alarms.getAlarmsList())
        .flatMap(List::stream)
        .toList();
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
    long revision = advanceRevision(deadline);
    call(
        deadline,
        KVGrpc.getCompactMethod(),
        CompactionRequest.newBuilder().setRevision(revision).build());
    awaitRecovery(deadline);
  }
}
