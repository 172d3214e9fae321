package dev.trimaran.raft.kv.api;

import static dev.trimaran.raft.kv.api.ApiFixture.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmRequest.AlarmAction;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.HashKVRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import io.grpc.Status.Code;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests are rejected while the nodes may hold inconsistent data. */
class CorruptAlarmTest {

  private static final ByteString KEY = ByteString.copyFromUtf8("a");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
  private static final RangeRequest RANGE = RangeRequest.newBuilder().setKey(KEY).build();

  private ApiFixture fixture;
  private KVGrpc.KVBlockingStub kv;
  private LeaseGrpc.LeaseBlockingStub leases;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    kv = KVGrpc.newBlockingStub(fixture.channel);
    leases = LeaseGrpc.newBlockingStub(fixture.channel);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private void alarm(AlarmAction action) {
    var request =
        AlarmRequest.newBuilder().setAction(action).setMemberID(1).setAlarm(AlarmType.CORRUPT);
    assertThat(MaintenanceGrpc.newBlockingStub(fixture.channel).alarm(request.build()))
        .matches(response -> response.getAlarmsCount() == 1);
  }

  private static TxnRequest txn(RequestOp.Builder operation) {
    return TxnRequest.newBuilder().addSuccess(operation).build();
  }

  @Test
  void rejectsKeyAndLeaseRequestsUntilTheAlarmIsCleared() {
    leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(60).build());
    kv.put(PUT.toBuilder().setLease(7).build());
    alarm(AlarmAction.ACTIVATE);
    List<ThrowingCallable> calls =
        List.of(
            () -> kv.put(PUT),
            () -> kv.range(RANGE),
            () -> kv.range(RANGE.toBuilder().setSerializable(true).build()),
            () -> kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(KEY).build()),
            () -> kv.txn(txn(RequestOp.newBuilder().setRequestPut(PUT))),
            () -> kv.txn(txn(RequestOp.newBuilder().setRequestRange(RANGE))),
            () -> kv.compact(CompactionRequest.newBuilder().setRevision(2).build()),
            () -> leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(60).build()),
            () -> leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(7).build()));
    for (ThrowingCallable call : calls) {
      assertRefused(Code.DATA_LOSS, "etcdserver: corrupt cluster", call);
    }
    assertRefused(
        Code.INVALID_ARGUMENT,
        "etcdserver: key is not provided",
        () -> kv.put(PutRequest.getDefaultInstance()));
    var hash = MaintenanceGrpc.newBlockingStub(fixture.channel);
    assertThat(hash.hashKV(HashKVRequest.getDefaultInstance()).getHash()).isNotZero();
    fixture.pass(Duration.ofHours(1)); // the alarm defers the revocation of the expired lease
    alarm(AlarmAction.DEACTIVATE);
    assertThat(kv.range(RANGE).getHeader().getRevision()).isGreaterThanOrEqualTo(2);
  }
}
