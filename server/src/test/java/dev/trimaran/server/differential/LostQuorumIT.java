package dev.trimaran.server.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.StatusRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the errors and timeouts of a node that has lost its quorum, in both etcd and Trimaran. */
@Tag("slow")
class LostQuorumIT {

  @TempDir static Path directory;

  private static final ByteString KEY = ByteString.copyFromUtf8("a");
  private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).setValue(KEY).build();
  private static final RangeRequest RANGE = RangeRequest.newBuilder().setKey(KEY).build();
  private static final Reply TIMED_OUT =
      new Reply.Failed(Code.UNAVAILABLE, "etcdserver: request timed out");
  private static final Reply NO_LEADER =
      new Reply.Failed(Code.UNAVAILABLE, "etcdserver: no leader");

  /** The request timeout: five seconds plus twice the default election timeout. */
  private static final Duration REQUEST_TIME = Duration.ofSeconds(7);

  /** A reply and its latency. */
  private record Timed(Reply reply, Duration time) {}

  @BeforeAll
  static void etcdIsHere() {
    TestProgram.assumeEtcd();
  }

  @Test
  void requestsThatNeedAQuorumTimeOut() throws Exception {
    try (var ours = TestProgram.startHealthy(TestProgram.trimaran(), 3, directory);
        var etcd = TestProgram.startHealthy(Program.etcd(), 3, directory)) {
      Concurrently.forEach(List.of(etcd, ours), LostQuorumIT::loseQuorum);
    }
  }

  private static void loseQuorum(ClusterUnderTest cluster) {
    String server = cluster.program().name();
    String survivor = cluster.endpoints().getFirst();
    try (var target = new Target(List.of(survivor), new Object())) {
      assertThat(target.call(Rpc.PUT, PUT, 0).join()).isInstanceOf(Reply.Ok.class);
      cluster.servers().get(1).kill();
      cluster.servers().get(2).kill();
      Map<Rpc, CompletableFuture<Timed>> asked = new TreeMap<>();
      quorumRequests().forEach((rpc, request) -> asked.put(rpc, timed(target, rpc, request)));
      assertThat(target.call(Rpc.RANGE, RANGE.toBuilder().setSerializable(true).build(), 0).join())
          .isInstanceOf(Reply.Ok.class);
      asked.forEach((rpc, reply) -> assertReply(server, rpc, reply.join(), TIMED_OUT));
      awaitLeaderless(survivor);
      var range = timed(target, Rpc.RANGE, RANGE);
      var lease = LeaseTimeToLiveRequest.newBuilder().setID(7).build();
      var timeToLive = timed(target, Rpc.LEASE_TIME_TO_LIVE, lease);
      var put = timed(target, Rpc.PUT, PUT);
      assertReply(server, Rpc.RANGE, range.join(), TIMED_OUT);
      assertReply(server, Rpc.LEASE_TIME_TO_LIVE, timeToLive.join(), NO_LEADER);
      // The only difference: etcd's error message comes from Go.
      assertReply(
          server,
          Rpc.PUT,
          put.join(),
          server.equals("etcd")
              ? new Reply.Failed(Code.UNKNOWN, "context deadline exceeded")
              : TIMED_OUT);
    }
    assertThat(cluster.crashReport()).isEmpty();
  }

  private static Map<Rpc, Message> quorumRequests() {
    var put = RequestOp.newBuilder().setRequestPut(PUT);
    return Map.of(
        Rpc.PUT, PUT,
        Rpc.RANGE, RANGE,
        Rpc.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(KEY).build(),
        Rpc.TXN, TxnRequest.newBuilder().addSuccess(put).build(),
        Rpc.COMPACT, CompactionRequest.newBuilder().setRevision(1).build(),
        Rpc.LEASE_GRANT, LeaseGrantRequest.newBuilder().setTTL(100).build(),
        Rpc.LEASE_REVOKE, LeaseRevokeRequest.newBuilder().setID(7).build());
  }

  private static CompletableFuture<Timed> timed(Target target, Rpc rpc, Message request) {
    long began = System.nanoTime();
    return target
        .call(rpc, request, 0)
        .thenApply(reply -> new Timed(reply, Duration.ofNanos(System.nanoTime() - began)));
  }

  private static void assertReply(String server, Rpc rpc, Timed timed, Reply expected) {
    assertThat(timed.reply()).as("%s at %s", rpc, server).isEqualTo(expected);
    assertThat(timed.time())
        .as("%s at %s", rpc, server)
        .isGreaterThan(REQUEST_TIME.minusMillis(300));
  }

  private static void awaitLeaderless(String endpoint) {
    var channel = NettyChannelBuilder.forTarget(endpoint).usePlaintext().build();
    try {
      var maintenance = MaintenanceGrpc.newBlockingStub(channel);
      Await.until(
          "the node knows no leader",
          () -> maintenance.status(StatusRequest.getDefaultInstance()).getLeader() == 0);
    } finally {
      channel.shutdownNow();
    }
  }
}
