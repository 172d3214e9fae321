package dev.trimaran.testcluster;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthRoleAddRequest;
import dev.trimaran.raft.client.etcd.AuthRoleListRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class GrpcFaultsTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().keyValueStore().eventStore().build();

  private final ManagedChannel channel =
      NettyChannelBuilder.forAddress("127.0.0.1", cluster.etcdEndpoints().getFirst().getPort())
          .usePlaintext()
          .build();
  private final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);

  @AfterEach
  void disconnect() {
    channel.shutdownNow();
  }

  private static PutRequest put(String key) {
    return PutRequest.newBuilder().setKey(copyFromUtf8(key)).build();
  }

  private long count(String key) {
    return kv.range(RangeRequest.newBuilder().setKey(copyFromUtf8(key)).build()).getCount();
  }

  @Test
  void aRejectedRequestIsNotExecutedButOneWithALostReplyIs() {
    cluster.onRequest("Put").key("rejected").reject();
    RequestFault lost = cluster.onRequest("put").key("lost").loseReply();
    kv.put(put("other"));
    assertThatThrownBy(() -> kv.put(put("rejected"))).hasMessageStartingWith("UNAVAILABLE");
    assertThatThrownBy(() -> kv.put(put("lost"))).hasMessageStartingWith("UNAVAILABLE");
    assertThat(count("rejected")).isZero();
    assertThat(count("lost")).isOne();
    assertThat(lost.requests()).extracting(Request::text).containsExactly("Put lost");
  }

  @Test
  void aDisconnectedRequestIsNotExecutedAndItsBinaryKeyIsEscaped() {
    var key = ByteString.copyFrom(new byte[] {-1, 0});
    RequestFault fault = cluster.onRequest("Put").keyPrefix("\\xff").disconnect();
    assertThatThrownBy(() -> kv.put(PutRequest.newBuilder().setKey(key).build()))
        .hasMessageStartingWith("UNAVAILABLE");
    assertThat(kv.range(RangeRequest.newBuilder().setKey(key).build()).getCount()).isZero();
    assertThat(fault.requests().getFirst()).hasToString("Put \\xff\\x00");
    assertThatThrownBy(cluster.onAnyRequest()::readOnly).hasMessageContaining("add cache()");
  }

  @Test
  void anOutageEndsWithAResetOrAfterItsDuration() {
    cluster.onRequest("Put").outageBefore(Duration.ofHours(1));
    assertThatThrownBy(() -> kv.put(put("a"))).hasMessageStartingWith("UNAVAILABLE");
    assertThatThrownBy(() -> count("a")).hasMessageContaining("injected outage");
    cluster.reset();
    cluster.onRequest("Put").outage(Duration.ofMillis(50));
    assertThatThrownBy(() -> kv.put(put("a"))).hasMessageStartingWith("UNAVAILABLE");
    Await.that("the outage ends")
        .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
        .until(() -> count("a") == 1);
  }

  @Test
  void readSelectsTheToolkitsReadsButNotItsPolls() {
    try (var log = RemoteEventLog.connect(cluster.eventStoreEndpoints().getFirst())) {
      RequestFault fault = cluster.onRequest("Read").reject();
      log.read(Read.matching(EventQuery.ALL));
      log.read(Read.stream("order-1"));
      assertThat(fault.requests().getFirst()).hasToString("ReadEvents order-1");
    }
  }

  @Test
  void aDelayedRequestIsExecutedLater() {
    RequestFault fault = cluster.onRequest("Put").key("never").delay(Duration.ofHours(1));
    cluster.onRequest("Put").key("soon").delay(Duration.ofMillis(20));
    kv.put(put("soon"));
    var reply = KVGrpc.newFutureStub(channel).put(put("never"));
    Await.until("the request is delayed", fault::hasFired);
    assertThat(count("soon")).isOne();
    assertThat(count("never")).isZero();
    assertThat(reply.cancel(true)).as("the call was still waiting").isTrue();
  }

  @Test
  void aDelayedRequestIsExecutedAfterItsClientHasTimedOut() throws Exception {
    var events = watch(0);
    events.read();
    cluster.onRequest("Put").delay(Duration.ofSeconds(3));
    assertThatThrownBy(() -> kv.withDeadlineAfter(1500, TimeUnit.MILLISECONDS).put(put("watched")))
        .hasMessageStartingWith("DEADLINE_EXCEEDED");
    assertThat(Objects.requireNonNull(events.read()).getEventsCount()).isOne();
  }

  @Test
  void expiringALeaseDeletesItsKeys() {
    var request = LeaseGrantRequest.newBuilder().setTTL(3_600).build();
    long lease = LeaseGrpc.newBlockingStub(channel).leaseGrant(request).getID();
    kv.put(put("leased").toBuilder().setLease(lease).build());
    cluster.expireLeases();
    assertThat(count("leased")).isZero();
    assertThatThrownBy(() -> cluster.expireLease(lease)).hasMessageContaining("does not exist");
    assertThatThrownBy(cluster::expireLeases).hasMessageContaining("has none");
  }

  @Test
  void aWatchCannotResumeAfterACompaction() throws Exception {
    assertThatThrownBy(() -> cluster.compactUnderWatches(() -> {}))
        .hasMessageContaining("no client");
    var broken = watch(0);
    long revision = Objects.requireNonNull(broken.read()).getHeader().getRevision();
    cluster.compactUnderWatches(() -> kv.put(put("watched")));
    assertThatThrownBy(broken::read).hasMessageStartingWith("UNAVAILABLE");
    var resumed = watch(revision + 1);
    assertThat(Objects.requireNonNull(resumed.read()).getCreated()).isTrue();
    assertThat(Objects.requireNonNull(resumed.read()).getCompactRevision())
        .isGreaterThan(revision + 1);
  }

  private BlockingClientCall<WatchRequest, WatchResponse> watch(long revision) throws Exception {
    var call = WatchGrpc.newBlockingV2Stub(channel).watch();
    var create =
        WatchCreateRequest.newBuilder().setKey(copyFromUtf8("watched")).setStartRevision(revision);
    call.write(WatchRequest.newBuilder().setCreateRequest(create).build());
    return call;
  }

  @Test
  void dataSurvivesARestartButNotAReset() {
    kv.put(put("a"));
    cluster.node("n1").restart();
    cluster.awaitRecovery();
    assertThat(count("a")).isOne();
    cluster.reset();
    assertThat(count("a")).isZero();
    var auth = AuthGrpc.newBlockingStub(channel).withWaitForReady();
    auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("reader").build());
    cluster.reset();
    assertThat(auth.roleList(AuthRoleListRequest.getDefaultInstance()).getRolesList()).isEmpty();
  }
}
