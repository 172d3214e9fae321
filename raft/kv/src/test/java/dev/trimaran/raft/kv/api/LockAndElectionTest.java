package dev.trimaran.raft.kv.api;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.trimaran.raft.kv.api.ApiFixture.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.election.CampaignResponse;
import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.election.LeaderKey;
import dev.trimaran.raft.client.election.LeaderRequest;
import dev.trimaran.raft.client.election.LeaderResponse;
import dev.trimaran.raft.client.election.ProclaimRequest;
import dev.trimaran.raft.client.election.ResignRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.client.lock.LockResponse;
import dev.trimaran.raft.client.lock.UnlockRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.testsupport.Await;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LockAndElectionTest {

  private static final long A = 0xa;
  private static final long B = 0xb;
  private static final long C = 0xc;
  private static final LeaderRequest JOB =
      LeaderRequest.newBuilder().setName(copyFromUtf8("job")).build();

  private ApiFixture fixture;
  private LockGrpc.LockBlockingStub locks;
  private ElectionGrpc.ElectionBlockingStub elections;
  private LeaseGrpc.LeaseBlockingStub leases;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    locks = LockGrpc.newBlockingStub(fixture.channel);
    elections = ElectionGrpc.newBlockingStub(fixture.channel);
    leases = LeaseGrpc.newBlockingStub(fixture.channel);
    for (long id : List.of(A, B, C)) {
      var _ = leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build());
    }
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static LockRequest request(long lease) {
    return LockRequest.newBuilder().setName(JOB.getName()).setLease(lease).build();
  }

  private static CampaignRequest campaign(long lease, String value) {
    return CampaignRequest.newBuilder()
        .setName(JOB.getName())
        .setLease(lease)
        .setValue(copyFromUtf8(value))
        .build();
  }

  private String lock(long lease) {
    return locks.lock(request(lease)).getKey().toStringUtf8();
  }

  private void unlock(String key) {
    var _ = locks.unlock(UnlockRequest.newBuilder().setKey(copyFromUtf8(key)).build());
  }

  /** Returns once the call waits: it then watches its predecessor and its own key. */
  private CollectingObserver<LockResponse> waiter(long lease, Context context) {
    int before = watches();
    var waiter = new CollectingObserver<LockResponse>();
    context.run(() -> LockGrpc.newStub(fixture.channel).lock(request(lease), waiter));
    Await.until("the waiter watches the queue", () -> watches() == before + 2);
    return waiter;
  }

  private int watches() {
    return fixture.api.watchCounts()[0];
  }

  private List<KeyValue> queue() {
    var all =
        RangeRequest.newBuilder().setKey(copyFromUtf8("job/")).setRangeEnd(copyFromUtf8("job0"));
    return KVGrpc.newBlockingStub(fixture.channel).range(all.build()).getKvsList();
  }

  @Test
  void waitersGetTheLockInTheOrderOfTheirArrival() {
    assertThat(lock(A)).isEqualTo("job/a");
    var second = waiter(C, Context.ROOT);
    var third = waiter(B, Context.ROOT);
    assertThat(lock(A)).as("the holder may ask again").isEqualTo("job/a");
    second.assertNothingMore();
    unlock("job/a");
    assertThat(second.next().getKey().toStringUtf8()).isEqualTo("job/c");
    third.assertNothingMore();
    var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(C).build());
    assertThat(third.next().getKey().toStringUtf8()).isEqualTo("job/b");
    assertThat(watches()).isZero();
  }

  @Test
  void aKeyOfTheClientRecipeHoldsTheLockToo() {
    var put = PutRequest.newBuilder().setKey(copyFromUtf8("job/c")).setLease(C).build();
    var _ = KVGrpc.newBlockingStub(fixture.channel).put(put);
    var waiter = waiter(A, Context.ROOT);
    unlock("job/c");
    assertThat(waiter.next().getKey().toStringUtf8()).isEqualTo("job/a");
  }

  @Test
  void aWaiterWhoseLeaseEndsFailsAndItsSuccessorKeepsWaiting() {
    lock(A);
    var expired = waiter(B, Context.ROOT);
    var next = waiter(C, Context.ROOT);
    var _ = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(B).build());
    assertThat(expired.end().getDescription()).isEqualTo("mutex: session is expired");
    long released = fixture.machine.reader().revision() + 1;
    unlock("job/a");
    assertThat(next.next().getHeader().getRevision()).isEqualTo(released);
  }

  @Test
  void aCanceledCallDeletesItsKey() {
    lock(A);
    try (var context = Context.ROOT.withCancellation()) {
      waiter(B, context);
    }
    Await.until("the waiter leaves the queue", () -> queue().size() == 1 && watches() == 0);
    assertThat(queue().getFirst().getLease()).isEqualTo(A);
  }

  /** The cancellation may arrive late, at a node other than the one that serves the retry. */
  @Test
  void aCanceledCallDoesNotDeleteTheKeyOfItsRetry() {
    lock(A);
    CollectingObserver<LockResponse> retry;
    long applied;
    try (var context = Context.ROOT.withCancellation()) {
      waiter(B, context);
      retry = waiter(B, Context.ROOT);
      applied = fixture.node.applied();
    }
    Await.until("the attempt to delete the key", () -> fixture.node.applied() > applied);
    unlock("job/a");
    assertThat(retry.next().getKey().toStringUtf8()).isEqualTo("job/b");
  }

  @Test
  void aWaiterSurvivesATemporaryLossOfTheLeader() {
    lock(A);
    var waiter = waiter(B, Context.ROOT);
    synchronized (fixture.node) { // The waiter must not read before the failure is injected.
      var release = DeleteRangeRequest.newBuilder().setKey(copyFromUtf8("job/a")).build();
      fixture.node.propose(KvCommand.deleteRange(release)).join();
      fixture.node.fail(RaftException.Reason.NO_LEADER);
    }
    Await.until("the watches are canceled", () -> watches() == 0);
    waiter.assertNothingMore();
    fixture.node.fail((RaftException.Reason) null);
    assertThat(waiter.next().getKey().toStringUtf8()).isEqualTo("job/b");
  }

  @Test
  void aWaiterThatRequiresALeaderFailsWithoutOne() {
    lock(A);
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    var waiter = new CollectingObserver<LockResponse>();
    LockGrpc.newStub(fixture.channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .lock(request(B), waiter);
    Await.until("the watches are registered", () -> watches() == 2);
    fixture.node.lead(null);
    Await.until(
        "the watches are canceled",
        () -> {
          fixture.pass(Duration.ofSeconds(1));
          return watches() == 0;
        });
    assertThat(waiter.end().getCode()).isEqualTo(Code.UNAVAILABLE);
    assertThat(waiter.end().getDescription()).isEqualTo("etcdserver: no leader");
  }

  @Test
  void theLeaseMustExistAndDefaultsToAMinute() {
    assertRefused(Code.UNKNOWN, "etcdserver: requested lease not found", () -> lock(99));
    lock(0);
    var lease = LeaseTimeToLiveRequest.newBuilder().setID(queue().getFirst().getLease());
    assertThat(leases.leaseTimeToLive(lease.build()).getGrantedTTL()).isEqualTo(60);
  }

  @Test
  void observersSeeEveryLeaderAndEveryValue() {
    assertRefused(Code.UNKNOWN, "election: no leader", () -> elections.leader(JOB));
    var observer = new CollectingObserver<LeaderResponse>();
    ElectionGrpc.newStub(fixture.channel).observe(JOB, observer);
    Await.until("the watch is registered", () -> watches() == 1);
    LeaderKey first = elections.campaign(campaign(A, "a1")).getLeader();
    var second = new CollectingObserver<CampaignResponse>();
    ElectionGrpc.newStub(fixture.channel).campaign(campaign(B, "b1"), second);
    Await.until("the second key is queued", () -> queue().size() == 2);
    proclaim(first, "a2");
    proclaim(first.toBuilder().clearLease().build(), "a3");
    assertThat(elections.leader(JOB).getKv().getLease()).isEqualTo(A);
    second.assertNothingMore();
    var _ = elections.resign(ResignRequest.newBuilder().setLeader(first).build());
    proclaim(second.next().getLeader(), "b2");
    assertRefused(Code.UNKNOWN, "election: not leader", () -> proclaim(first, "late"));
    assertRefused(
        Code.UNKNOWN,
        "election: not leader",
        () -> proclaim(first.toBuilder().clearRev().build(), "late"));
    for (String value : List.of("a1", "a2", "a3", "b1", "b2")) {
      assertThat(observer.next().getKv().getValue().toStringUtf8()).isEqualTo(value);
    }
  }

  private void proclaim(LeaderKey leader, String value) {
    var _ =
        elections.proclaim(
            ProclaimRequest.newBuilder().setLeader(leader).setValue(copyFromUtf8(value)).build());
  }
}
