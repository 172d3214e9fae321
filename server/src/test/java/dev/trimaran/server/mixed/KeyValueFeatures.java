package dev.trimaran.server.mixed;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvSecurity;
import dev.trimaran.raft.client.election.CampaignRequest;
import dev.trimaran.raft.client.election.ElectionGrpc;
import dev.trimaran.raft.client.election.LeaderKey;
import dev.trimaran.raft.client.election.ProclaimRequest;
import dev.trimaran.raft.client.election.ResignRequest;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.AuthGrpc;
import dev.trimaran.raft.client.etcd.AuthUserAddRequest;
import dev.trimaran.raft.client.etcd.AuthUserListRequest;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.HashKVRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseRevokeRequest;
import dev.trimaran.raft.client.etcd.LeaseTimeToLiveRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.client.lock.UnlockRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.server.mixed.Feature.Check;
import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;

/** The features of the key-value store. */
final class KeyValueFeatures {

  static final List<Feature> ALL =
      List.of(
          new Feature("compaction", KeyValueFeatures::compaction),
          new Feature("puts, deletes and transactions", KeyValueFeatures::transactions),
          new Feature("watches", KeyValueFeatures::watches),
          new Feature("leases", KeyValueFeatures::leases),
          new Feature("locks", KeyValueFeatures::locks),
          new Feature("elections", KeyValueFeatures::elections),
          new Feature("alarms", KeyValueFeatures::alarms),
          new Feature("users of the key-value store", KeyValueFeatures::users),
          new Feature("plain frames", KeyValueFeatures::plainFrames),
          new Feature("the JSON gateway", KeyValueFeatures::gateway));

  /** Long enough that no lease expires during the test. */
  private static final long LEASE_SECONDS = 3600;

  private KeyValueFeatures() {}

  private static KVGrpc.KVBlockingStub keys(Clients node) {
    return KVGrpc.newBlockingStub(node.store());
  }

  private static PutRequest.Builder put(String key, String value) {
    return PutRequest.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
  }

  private static List<KeyValue> under(Clients node, String name) {
    var prefix = RangeRequest.newBuilder().setKey(copyFromUtf8(name + "/"));
    return keys(node).range(prefix.setRangeEnd(copyFromUtf8(name + "0")).build()).getKvsList();
  }

  /**
   * Asserts the values under {@code name/}, and returns a check that also compares revisions and
   * leases.
   */
  private static Check holds(Clients node, String name, String... values) {
    List<KeyValue> stored = under(node, name);
    assertThat(stored).map(pair -> pair.getValue().toStringUtf8()).containsExactly(values);
    return old -> assertThat(under(old, name)).isEqualTo(stored);
  }

  private static long lease(Clients node, long seconds) {
    var grant = LeaseGrantRequest.newBuilder().setTTL(seconds).build();
    return LeaseGrpc.newBlockingStub(node.store()).leaseGrant(grant).getID();
  }

  /** This build's client also sends its frames to a node of the earlier release. */
  private static Check plainFrames(Clients node, String name) {
    try (KvClient client = frameClient(node)) {
      client.put(name + "/a", "framed").join();
    }
    Check stored = holds(node, name, "framed");
    return old -> {
      stored.through(old);

      try (KvClient client = frameClient(old)) {
        assertThat(client.get(name + "/a").join().getKvsList()).isEqualTo(under(old, name));
      }
    };
  }

  private static KvClient frameClient(Clients node) {
    var config = KvClientConfig.of(List.of(node.address(Port.CLIENT)));
    return KvClient.connectRequiringLeader(config, KvSecurity.none()).withTimeout(Await.TIMEOUT);
  }

  private static Check compaction(Clients node, String name) {
    long first = keys(node).put(put(name, "1").build()).getHeader().getRevision();
    keys(node).put(put(name, "2").build());
    keys(node).compact(CompactionRequest.newBuilder().setRevision(first + 1).build());
    var past = RangeRequest.newBuilder().setKey(copyFromUtf8(name)).setRevision(first).build();
    return old -> assertThatThrownBy(() -> keys(old).range(past)).hasMessageContaining("compacted");
  }

  private static Check transactions(Clients node, String name) {
    keys(node).put(put(name + "/a", "deleted").build());
    keys(node).put(put(name + "/b", "deleted").build());
    keys(node)
        .deleteRange(DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(name + "/a")).build());
    var delete = DeleteRangeRequest.newBuilder().setKey(copyFromUtf8(name + "/b"));
    var nested =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestPut(put(name + "/c", "nested")));
    var transaction =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(copyFromUtf8(name + "/b"))
                    .setTarget(Compare.CompareTarget.VERSION)
                    .setVersion(1))
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
            .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
            .addFailure(RequestOp.newBuilder().setRequestPut(put(name + "/d", "failure")))
            .build();
    assertThat(keys(node).txn(transaction).getSucceeded()).isTrue();
    assertThat(keys(node).txn(transaction).getSucceeded()).isFalse();
    return holds(node, name, "nested", "failure");
  }

  private static Check users(Clients node, String name) {
    var add = AuthUserAddRequest.newBuilder().setName(name).setPassword("password").build();

    AuthGrpc.newBlockingStub(node.store()).userAdd(add);
    var list = AuthUserListRequest.getDefaultInstance();
    return old ->
        assertThat(AuthGrpc.newBlockingStub(old.store()).userList(list).getUsersList())
            .contains(name);
  }

  private static Check watches(Clients node, String name) throws Exception {
    Check seesAPut =
        any -> {
          var watch = WatchGrpc.newBlockingV2Stub(any.store()).watch();
          var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8(name));
          watch.write(WatchRequest.newBuilder().setCreateRequest(create).build());
          assertThat(watch.read().getCreated()).isTrue();
          keys(any).put(put(name, "seen").build());
          assertThat(watch.read().getEvents(0).getKv().getValue()).isEqualTo(copyFromUtf8("seen"));
          watch.cancel("done", null);
        };
    seesAPut.through(node);
    return seesAPut;
  }

  private static Check leases(Clients node, String name) throws Exception {
    long kept = lease(node, LEASE_SECONDS);
    long revoked = lease(node, LEASE_SECONDS);
    keys(node).put(put(name + "/kept", "kept").setLease(kept).build());
    keys(node).put(put(name + "/revoked", "revoked").setLease(revoked).build());
    keys(node).put(put(name + "/expired", "expired").setLease(lease(node, 1)).build());
    LeaseGrpc.newBlockingStub(node.store())
        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(revoked).build());
    var keepAlive = LeaseGrpc.newBlockingV2Stub(node.store()).leaseKeepAlive();
    keepAlive.write(LeaseKeepAliveRequest.newBuilder().setID(kept).build());
    assertThat(keepAlive.read().getTTL()).isEqualTo(LEASE_SECONDS);
    keepAlive.cancel("done", null);
    node.await("the short lease expires", () -> under(node, name).size() == 1);
    Check keys = holds(node, name, "kept");
    return old -> {
      keys.through(old);
      var question = LeaseTimeToLiveRequest.newBuilder().setID(kept).setKeys(true).build();
      var answer = LeaseGrpc.newBlockingStub(old.store()).leaseTimeToLive(question);
      assertThat(answer.getTTL()).isPositive();
      assertThat(answer.getKeysList()).containsExactly(copyFromUtf8(name + "/kept"));
    };
  }

  /**
   * Early releases do not support the Lock service, but store the keys that its clients wait on.
   */
  private static Check locks(Clients node, String name) {
    var locks = LockGrpc.newBlockingStub(node.store());
    var request = LockRequest.newBuilder().setName(copyFromUtf8(name));
    ByteString first = locks.lock(request.setLease(lease(node, LEASE_SECONDS)).build()).getKey();
    locks.unlock(UnlockRequest.newBuilder().setKey(first).build());
    locks.lock(request.setLease(lease(node, LEASE_SECONDS)).build());
    return holds(node, name, "");
  }

  private static Check elections(Clients node, String name) {
    var elections = ElectionGrpc.newBlockingStub(node.store());
    var campaign =
        CampaignRequest.newBuilder().setName(copyFromUtf8(name)).setValue(copyFromUtf8("elected"));
    LeaderKey first =
        elections.campaign(campaign.setLease(lease(node, LEASE_SECONDS)).build()).getLeader();
    elections.resign(ResignRequest.newBuilder().setLeader(first).build());
    LeaderKey second =
        elections.campaign(campaign.setLease(lease(node, LEASE_SECONDS)).build()).getLeader();
    elections.proclaim(
        ProclaimRequest.newBuilder().setLeader(second).setValue(copyFromUtf8("news")).build());
    return holds(node, name, "news");
  }

  private static Check alarms(Clients node, String name) {
    var maintenance = MaintenanceGrpc.newBlockingStub(node.store());
    long member = maintenance.hashKV(HashKVRequest.getDefaultInstance()).getHeader().getMemberId();
    var alarm = AlarmRequest.newBuilder().setMemberID(member).setAlarm(AlarmType.NOSPACE);
    maintenance.alarm(alarm.setAction(AlarmRequest.AlarmAction.ACTIVATE).build());
    assertThatThrownBy(() -> keys(node).put(put(name + "/a", "rejected").build()))
        .hasMessageContaining("space exceeded");
    maintenance.alarm(alarm.setAction(AlarmRequest.AlarmAction.DEACTIVATE).build());
    keys(node).put(put(name + "/b", "accepted").build());
    return holds(node, name, "accepted");
  }

  private static Check gateway(Clients node, String name) throws Exception {
    String key = Base64.getEncoder().encodeToString((name + "/a").getBytes(UTF_8));
    var request =
        HttpRequest.newBuilder(URI.create("http://" + node.address(Port.CLIENT) + "/v3/kv/put"))
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"key\":\"" + key + "\",\"value\":\"eWVz\"}"));
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }
    return holds(node, name, "yes");
  }
}
