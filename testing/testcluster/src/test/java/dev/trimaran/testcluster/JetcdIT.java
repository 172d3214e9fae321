package dev.trimaran.testcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Lock;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.kv.DeleteResponse;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JetcdIT {

  @RegisterExtension
  static TrimaranCluster cluster =
      TrimaranCluster.builder()
          .nodes(3)
          .keyValueStore("--election-timeout-ms=1000")
          .keepDataBetweenTests()
          .build();

  private static Client client;

  @BeforeAll
  static void start() {
    client = Client.builder().endpoints(cluster.etcdEndpoints()).build();
  }

  @AfterAll
  static void stop() {
    if (client != null) {
      client.close();
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  private static long put(String key, String value) {
    return get(client.getKVClient().put(bytes(key), bytes(value))).getHeader().getRevision();
  }

  private static <T> T get(CompletableFuture<T> future) {
    return future.orTimeout(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private static List<String> keys(GetResponse response) {
    return response.getKvs().stream().map(kv -> kv.getKey().toString(UTF_8)).toList();
  }

  @Test
  void putsAndGetsWithPrefixLimitSortAndRevision() {
    long first = put("get/1", "one");
    put("get/2", "two");
    put("get/3", "three");
    put("get/1", "uno");
    var kv = client.getKVClient();

    GetResponse one = get(kv.get(bytes("get/1")));
    assertThat(one.getKvs().getFirst().getValue().toString(UTF_8)).isEqualTo("uno");
    assertThat(one.getKvs().getFirst().getVersion()).isEqualTo(2);
    assertThat(one.getKvs().getFirst().getCreateRevision()).isEqualTo(first);

    var prefix = GetOption.builder().isPrefix(true);
    assertThat(keys(get(kv.get(bytes("get/"), prefix.build()))))
        .containsExactly("get/1", "get/2", "get/3");

    GetResponse limited = get(kv.get(bytes("get/"), prefix.withLimit(2).build()));
    assertThat(keys(limited)).containsExactly("get/1", "get/2");
    assertThat(limited.isMore()).isTrue();
    assertThat(limited.getCount()).isEqualTo(3);

    var byRevision =
        GetOption.builder()
            .isPrefix(true)
            .withSortField(GetOption.SortTarget.MOD)
            .withSortOrder(GetOption.SortOrder.DESCEND)
            .build();
    assertThat(keys(get(kv.get(bytes("get/"), byRevision))))
        .containsExactly("get/1", "get/3", "get/2");

    GetResponse old = get(kv.get(bytes("get/1"), GetOption.builder().withRevision(first).build()));
    assertThat(old.getKvs().getFirst().getValue().toString(UTF_8)).isEqualTo("one");
  }

  @Test
  void deletesAPrefixAndReturnsThePreviousValues() {
    put("del/1", "a");
    put("del/2", "b");
    var option = DeleteOption.builder().isPrefix(true).withPrevKV(true).build();
    DeleteResponse deleted = get(client.getKVClient().delete(bytes("del/"), option));
    assertThat(deleted.getDeleted()).isEqualTo(2);
    assertThat(deleted.getPrevKvs().stream().map(kv -> kv.getValue().toString(UTF_8)))
        .containsExactly("a", "b");
    assertThat(get(client.getKVClient().get(bytes("del/1"))).getKvs()).isEmpty();
  }

  @Test
  void aTransactionChoosesItsBranchByTheComparison() {
    put("txn/k", "v");
    Cmp holds = new Cmp(bytes("txn/k"), Cmp.Op.EQUAL, CmpTarget.value(bytes("v")));
    Op put = Op.put(bytes("txn/k"), bytes("then"), PutOption.DEFAULT);
    Op read = Op.get(bytes("txn/k"), GetOption.DEFAULT);
    TxnResponse then =
        get(client.getKVClient().txn().If(holds).Then(put, read).Else(read).commit());
    assertThat(then.isSucceeded()).isTrue();
    assertThat(then.getGetResponses().getFirst().getKvs().getFirst().getValue().toString(UTF_8))
        .isEqualTo("then");
    TxnResponse otherwise = get(client.getKVClient().txn().If(holds).Then(put).Else(read).commit());
    assertThat(otherwise.isSucceeded()).isFalse();
    assertThat(otherwise.getGetResponses()).hasSize(1);
  }

  @Test
  void aWatchDeliversPastEventsAndThenLiveEvents() throws InterruptedException {
    long from = put("watch/k", "1");
    put("watch/k", "2");
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    var option = WatchOption.builder().withRevision(from).isPrefix(true).withPrevKV(true).build();
    try (var watcher =
        client
            .getWatchClient()
            .watch(
                bytes("watch/"),
                option,
                (WatchResponse response) -> events.addAll(response.getEvents()))) {
      put("watch/k", "3");
      get(client.getKVClient().delete(bytes("watch/k")));
      List<String> seen = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        WatchEvent event = events.take();
        seen.add(
            event.getEventType()
                + " "
                + event.getKeyValue().getValue().toString(UTF_8)
                + " after "
                + event.getPrevKV().getValue().toString(UTF_8));
      }
      assertThat(seen)
          .containsExactly("PUT 1 after ", "PUT 2 after 1", "PUT 3 after 2", "DELETE  after 3");
    }
  }

  @Test
  void keepsALeaseAliveAndDeletesItsKeysOnRevocation() throws InterruptedException {
    var leases = client.getLeaseClient();
    long id = get(leases.grant(1200)).getID();
    var attached = PutOption.builder().withLeaseId(id).build();
    get(client.getKVClient().put(bytes("lease/k"), bytes("v"), attached));
    KeyValue stored = get(client.getKVClient().get(bytes("lease/k"))).getKvs().getFirst();
    assertThat(stored.getLease()).isEqualTo(id);

    var alive = new LinkedBlockingQueue<LeaseKeepAliveResponse>();
    try (var keeping = leases.keepAlive(id, observer(alive))) {
      LeaseKeepAliveResponse answer = alive.take();
      assertThat(answer.getTTL()).isEqualTo(1200);
    }
    var withKeys = LeaseOption.builder().withAttachedKeys().build();
    var ttl = get(leases.timeToLive(id, withKeys));
    assertThat(ttl.getGrantedTTL()).isEqualTo(1200);
    assertThat(ttl.getTTL()).isBetween(1000L, 1200L);
    assertThat(ttl.getKeys()).containsExactly(bytes("lease/k"));

    get(leases.revoke(id));
    assertThat(get(client.getKVClient().get(bytes("lease/k"))).getKvs()).isEmpty();
  }

  @Test
  void aLeaseExpiresWithoutKeepAlives() throws InterruptedException {
    long id = get(client.getLeaseClient().grant(3)).getID();
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    var attached = PutOption.builder().withLeaseId(id).build();
    long put =
        get(client.getKVClient().put(bytes("expiry/k"), bytes("v"), attached))
            .getHeader()
            .getRevision();
    var option = WatchOption.builder().withRevision(put + 1).build();
    try (var watcher =
        client
            .getWatchClient()
            .watch(
                bytes("expiry/k"),
                option,
                (WatchResponse response) -> events.addAll(response.getEvents()))) {
      WatchEvent gone = events.take();
      assertThat(gone.getEventType()).isEqualTo(WatchEvent.EventType.DELETE);
    }
  }

  @Test
  void aCompactedRevisionCannotBeReadOrWatched() throws InterruptedException {
    long old = put("compact/k", "1");
    long now = put("compact/k", "2");
    get(client.getKVClient().compact(now));
    var past = GetOption.builder().withRevision(old).build();
    assertThatThrownBy(() -> get(client.getKVClient().get(bytes("compact/k"), past)))
        .hasMessageContaining("required revision has been compacted");

    awaitAppliedOnEveryNode();
    var failures = new LinkedBlockingQueue<Throwable>();
    var option = WatchOption.builder().withRevision(old).build();
    try (var watcher =
        client.getWatchClient().watch(bytes("compact/k"), option, response -> {}, failures::add)) {
      Throwable failure = failures.take();
      assertThat(failure).isInstanceOf(CompactedException.class);
      assertThat(((CompactedException) failure).getCompactedRevision()).isEqualTo(now);
    }
  }

  @Test
  void statusAndMembersNameTheCluster() {
    List<Member> members = get(client.getClusterClient().listMember()).getMembers();
    assertThat(members.stream().map(Member::getName)).containsExactlyInAnyOrder("n1", "n2", "n3");
    for (URI endpoint : cluster.etcdEndpoints()) {
      var status = get(client.getMaintenanceClient().statusMember(endpoint.toString()));
      assertThat(status.getVersion()).startsWith("3.");
      assertThat(members.stream().map(Member::getId)).contains(status.getLeader());
    }
  }

  /** The example of docs/raft/key-value-store.md. */
  @Test
  void aLockFencesTheWritesOfAFormerHolder() {
    long lease = grant();
    ByteSequence key;
    try (var _ = client.getLeaseClient().keepAlive(lease, Observers.observer(_ -> {}))) {
      key = get(client.getLockClient().lock(bytes("deploy"), lease)).getKey();
    }
    var held = new Cmp(key, Cmp.Op.GREATER, CmpTarget.createRevision(0));
    var write = Op.put(bytes("release"), bytes("42"), PutOption.DEFAULT);
    assertThat(get(client.getKVClient().txn().If(held).Then(write).commit()).isSucceeded())
        .isTrue();
    get(client.getLeaseClient().revoke(lease));
    assertThat(get(client.getKVClient().txn().If(held).Then(write).commit()).isSucceeded())
        .isFalse();
    assertThatThrownBy(() -> get(client.getLockClient().lock(bytes("deploy"), lease)))
        .hasStackTraceContaining("etcdserver: requested lease not found");
  }

  @Test
  void anElectionReportsItsErrorsAsJetcdExpects() {
    Election election = client.getElectionClient();
    assertThatThrownBy(() -> get(election.leader(bytes("mayor"))))
        .hasCauseInstanceOf(NoLeaderException.class);
    LeaderKey leader = get(election.campaign(bytes("mayor"), grant(), bytes("a"))).getLeader();
    get(election.proclaim(leader, bytes("b")));
    assertThat(get(election.leader(bytes("mayor"))).getKv().getValue()).isEqualTo(bytes("b"));
    get(election.resign(leader));
    assertThatThrownBy(() -> get(election.proclaim(leader, bytes("c"))))
        .hasCauseInstanceOf(NotLeaderException.class);
  }

  @Test
  void holdersAndWaitersSurviveTheLossOfTheRaftLeader() throws InterruptedException {
    int leader = cluster.nodes().indexOf(cluster.keyValueLeader());
    URI follower = cluster.etcdEndpoints().get((leader + 1) % 3);
    long first = grant();
    long second = grant();
    try (Client survivor = Client.builder().endpoints(follower).build()) {
      Lock locks = survivor.getLockClient();
      Election election = survivor.getElectionClient();
      ByteSequence held = get(locks.lock(bytes("ha/lock"), first)).getKey();
      var won = get(election.campaign(bytes("ha/vote"), first, bytes("first")));
      BlockingQueue<WatchEvent> joined = new LinkedBlockingQueue<>();
      var later =
          WatchOption.builder().isPrefix(true).withRevision(won.getLeader().getRevision() + 1);
      survivor
          .getWatchClient()
          .watch(bytes("ha/"), later.build(), news -> joined.addAll(news.getEvents()));
      var waiter = locks.lock(bytes("ha/lock"), second);
      var candidate = election.campaign(bytes("ha/vote"), second, bytes("second"));
      joined.take();
      joined.take();

      cluster.nodes().get(leader).kill();
      get(survivor.getKVClient().get(bytes("ha"))); // Completes under the next Raft leader.

      assertThat(waiter).isNotDone();
      assertThat(candidate).isNotDone();
      get(locks.unlock(held));
      assertThat(get(waiter).getKey()).isEqualTo(bytes("ha/lock/" + Long.toHexString(second)));
      get(election.resign(won.getLeader()));
      assertThat(get(candidate).getLeader().getLease()).isEqualTo(second);
    }
  }

  /**
   * Waits until every node has applied all acknowledged requests, by a linearizable read on each. A
   * watch is served from the local state of whichever node the client picks.
   */
  private static void awaitAppliedOnEveryNode() {
    for (URI endpoint : cluster.etcdEndpoints()) {
      try (Client single = Client.builder().endpoints(endpoint).build()) {
        get(single.getKVClient().get(bytes("barrier")));
      }
    }
  }

  private static long grant() {
    return get(client.getLeaseClient().grant(600)).getID();
  }

  private static StreamObserver<LeaseKeepAliveResponse> observer(
      BlockingQueue<LeaseKeepAliveResponse> answers) {
    return new StreamObserver<>() {
      @Override
      public void onNext(LeaseKeepAliveResponse answer) {
        answers.add(answer);
      }

      @Override
      public void onError(Throwable failure) {}

      @Override
      public void onCompleted() {}
    };
  }
}
