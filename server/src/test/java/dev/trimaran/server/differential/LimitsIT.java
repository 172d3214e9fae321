package dev.trimaran.server.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.server.cluster.TestProgram;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers the cases that random operations miss: large messages, large watches and lease expiry. */
@Tag("slow")
class LimitsIT {

  @TempDir static Path directory;

  private static final boolean SELF = Boolean.getBoolean("differential.self");
  private static final int MIB = 1 << 20;

  private static ClusterUnderTest etcd;
  private static ClusterUnderTest ours;
  private static Comparison comparison;

  @BeforeAll
  static void start() throws Exception {
    TestProgram.assumeEtcd();
    etcd = TestProgram.startHealthy(Program.etcd(), 1, directory);
    ours = TestProgram.startHealthy(SELF ? Program.etcd() : TestProgram.trimaran(), 1, directory);
    comparison = new Comparison(etcd, ours);
  }

  @AfterAll
  static void stop() throws Exception {
    if (comparison != null) {
      comparison.close();
    }
    if (ours != null) {
      ours.close();
    }
    if (etcd != null) {
      etcd.close();
    }
  }

  private static void both(Rpc rpc, Message request) {
    comparison.step(new TestStep.Unary(rpc, request), 0);
  }

  private static PutRequest put(String key, int valueBytes) {
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFromUtf8(key))
        .setValue(ByteString.copyFrom(new byte[valueBytes]))
        .build();
  }

  private static void watch(WatchCreateRequest.Builder create) {
    comparison.step(new TestStep.NewWatchStream(), 0);
    var request = WatchRequest.newBuilder().setCreateRequest(create).build();
    comparison.step(new TestStep.Watch(request, 1), 0);
  }

  @Test
  void enforcesRequestSizeLimitsAsEtcdDoes() {
    both(Rpc.PUT, put("limit", 3 * MIB / 2 - 100));
    both(Rpc.PUT, put("limit", 3 * MIB / 2));
    both(Rpc.PUT, put("limit", 3 * MIB / 2 + 100));
    both(Rpc.PUT, put("limit", 2 * MIB + 100));
    both(Rpc.PUT, put("limit", 0));
  }

  @Test
  void limitsOperationsPerTransactionAsEtcdDoes() {
    for (int ops : new int[] {128, 129}) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      for (int i = 0; i < ops; i++) {
        txn.addSuccess(RequestOp.newBuilder().setRequestPut(put("txn/" + i, 1)));
      }
      both(Rpc.TXN, txn.build());
    }
  }

  @Test
  void aLargeHistoryIsWatchedWholeOrInFragments() {
    for (int i = 0; i < 5; i++) {
      both(Rpc.PUT, put("large", MIB));
    }
    for (boolean fragment : new boolean[] {false, true}) {
      watch(
          WatchCreateRequest.newBuilder()
              .setKey(ByteString.copyFromUtf8("large"))
              .setStartRevision(1)
              .setPrevKv(true)
              .setFragment(fragment));
      comparison.awaitEvents(5);
    }
  }

  @Test
  void aLeaseExpiresWithItsKeys() {
    ByteString prefix = ByteString.copyFromUtf8("expiry/");
    watch(WatchCreateRequest.newBuilder().setKey(prefix).setRangeEnd(Dice.prefixEnd(prefix)));
    both(Rpc.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(30).setTTL(1).build());
    both(Rpc.LEASE_GRANT, LeaseGrantRequest.newBuilder().setID(31).setTTL(3).build());
    both(Rpc.PUT, put("expiry/b", 1).toBuilder().setLease(31).build());
    both(Rpc.PUT, put("expiry/a", 1).toBuilder().setLease(31).build());
    comparison.awaitEvents(4);
    both(Rpc.LEASE_TIME_TO_LIVE, LeaseTimeToLiveRequest.newBuilder().setID(31).build());
    both(
        Rpc.RANGE,
        RangeRequest.newBuilder().setKey(prefix).setRangeEnd(Dice.prefixEnd(prefix)).build());
  }
}
