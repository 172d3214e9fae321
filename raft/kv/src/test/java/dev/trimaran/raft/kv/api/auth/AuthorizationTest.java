package dev.trimaran.raft.kv.api.auth;

import static dev.trimaran.raft.kv.api.AuthClient.BAD_TOKEN;
import static dev.trimaran.raft.kv.api.AuthClient.DENIED;
import static dev.trimaran.raft.kv.api.AuthClient.NO_USER;
import static dev.trimaran.raft.kv.api.AuthClient.OK;
import static dev.trimaran.raft.kv.api.AuthClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.api.AuthClient;
import dev.trimaran.raft.kv.api.AuthClient.Call;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvLimits;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The permissions of each method. A test that names an advisory reproduces that flaw of etcd. */
class AuthorizationTest {

  private static final String WATCH_DENIED =
      "canceled: true cancel_reason: \"rpc error: code = PermissionDenied desc = etcdserver:"
          + " permission denied\"";

  private ApiFixture fixture;
  private AuthClient root;

  /** May read and write the keys with the prefix "a". */
  private AuthClient alice;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    root = AuthClient.enable(fixture);
    alice = root.addUser("alice", "permType: READWRITE key: 'a' range_end: 'b'");
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private void revokeAlicesRole() {
    root.call("UserRevokeRole", "name: 'alice' role: 'alice'");
  }

  /** Commits a change that this node applies only at its next read index. */
  private void commitElsewhere(AuthChange change) {
    fixture.node.committed(KvCommand.asUser(Authorizer.ROOT, KvCommand.auth(change)));
  }

  /** CVE-2026-33413. The expectations are independent of the table under test. */
  @Test
  void everyMethodChecksItsCaller() {
    Set<String> open = Set.of("Authenticate", "AuthStatus");
    Set<String> anyUser = Set.of("Status", "MemberList", "LeaseGrant", "LeaseTimeToLive", "Alarm");
    AuthClient nobody = root.addUser("nobody");
    root.call("LeaseGrant", "ID: 7 TTL: 600");
    root.call("Put", "key: 'k' lease: 7");
    for (var service : fixture.api.services()) {
      for (MethodDescriptor<?, ?> method : service.getServiceDescriptor().getMethods()) {
        String name = Objects.requireNonNull(method.getBareMethodName());
        assertThat(MethodPermission.of(method.getFullMethodName())).as(name).isNotNull();
        if (name.equals("Watch") || open.contains(name)) {
          continue;
        }
        String request = validRequest(name);
        assertThat(AuthClient.anonymous(fixture).outcome(name, request))
            .as(name)
            .isEqualTo(NO_USER);
        assertThat(nobody.outcome(name, request))
            .as(name)
            .isEqualTo(anyUser.contains(name) ? OK : DENIED);
      }
    }
    assertThat(MembersGrpc.getServiceDescriptor().getMethods())
        .allMatch(method -> MethodPermission.of(method.getFullMethodName()) != null);
    assertThat(AuthClient.anonymous(fixture).outcome("AuthStatus", "")).isEqualTo(OK);
    assertThat(nobody.outcome("Alarm", "action: ACTIVATE alarm: NOSPACE")).isEqualTo(DENIED);
  }

  private static String validRequest(String method) {
    return switch (method) {
      case "Range", "RangeStream", "Put", "DeleteRange", "Unlock" -> "key: 'k'";
      case "Txn" -> "success {request_put {key: 'k'}}";
      case "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive" -> "ID: 7";
      case "Proclaim", "Resign" -> "leader {key: 'k' lease: 7}";
      default -> "";
    };
  }

  @Test
  void aMethodThatTheTableDoesNotListIsDeniedEvenToRoot() {
    var method =
        KVGrpc.getRangeMethod().toBuilder().setFullMethodName("etcdserverpb.KV/New").build();
    var service =
        ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
            .addMethod(
                method,
                ServerCalls.asyncUnaryCall((request, observer) -> {
                  observer.onNext(RangeResponse.getDefaultInstance());
                  observer.onCompleted();
                }))
            .build();
    fixture.laterServices.addService(fixture.api.auth().guard(service));
    ApiFixture.assertRefused(
        Status.Code.PERMISSION_DENIED,
        "etcdserver: permission denied",
        () ->
            ClientCalls.blockingUnaryCall(
                root.channel(), method, CallOptions.DEFAULT, RangeRequest.getDefaultInstance()));
  }

  @Test
  void automaticCompactionAndAlarmsNeedNoUser() throws IOException {
    var limits = new KvLimits(4096, KvLimits.DEFAULT.maxLeases(), 100);
    try (var small = new ApiFixture(limits, Optional.empty(), new HistoryRetention.Revisions(1))) {
      AuthClient admin = AuthClient.enable(small);
      admin.call("Put", "key: 'k'");
      small.pass(Duration.ofMinutes(4));
      admin.call("Put", "key: 'k'");
      small.pass(Duration.ofMinutes(2));
      Await.until("the store is compacted", () -> small.machine.reader().compactedRevision() > 0);
      // A rejected write raises no alarm while a compaction is still freeing memory.
      Await.until("the history is freed", () -> small.machine.reader().isCompacted());
      assertThat(admin.outcome("Put", "key: 'k' value: '" + "v".repeat(8192) + "'"))
          .contains("database space exceeded");
      assertThat(text(admin.call("Alarm", ""))).contains("NOSPACE");
    }
  }

  @Test
  void permittedRequestsSucceed() {
    fixture.membership.startFounders();
    alice.call("LeaseGrant", "ID: 7 TTL: 600");
    alice.call("Put", "key: 'a' lease: 7");
    alice.call("RangeStream", "key: 'a' range_end: 'b'");
    alice.call("LeaseKeepAlive", "ID: 7");
    alice.call("LeaseLeases", "");
    assertThat(text(alice.call("LeaseTimeToLive", "ID: 7 keys: true"))).contains("keys: \"a\"");
    assertThat(text(alice.call("UserGet", "name: 'alice'"))).isEqualTo("roles: \"alice\"");
    assertThat(text(alice.call("RoleGet", "role: 'alice'"))).contains("key: \"a\"");
    assertThat(text(root.call("UserList", ""))).isEqualTo("users: \"alice\" users: \"root\"");
    assertThat(text(root.call("RoleList", ""))).isEqualTo("roles: \"alice\"");
    alice.call("LeaseRevoke", "ID: 7");
    root.call("Compact", "revision: 2");
    root.call("Snapshot", "");
    root.call("MemberAdd", "peerURLs: 'http://127.0.0.1:3'");
  }

  /** CVE-2026-33343 and CVE-2026-44283. A read-only transaction bypasses the state machine. */
  @Test
  void aReadOnlyTransactionNeedsEveryRangeAtAnyDepth() {
    for (String serializable : List.of("", "serializable: true")) {
      String own = "{request_range {key: 'a' " + serializable + "}}";
      String foreign = "{request_range {key: 'k' " + serializable + "}}";
      assertThat(alice.outcome("Txn", "success " + own)).isEqualTo(OK);
      for (String request :
          List.of(
              "compare {key: 'k'} success " + own,
              "compare {key: 'a' range_end: 'z'} success " + own,
              "success " + own + " failure " + foreign,
              "success {request_txn {success {request_txn {failure " + foreign + "}}}}")) {
        assertThat(alice.outcome("Txn", request)).as(request).isEqualTo(DENIED);
      }
    }
  }

  /** CVE-2023-32082. */
  @Test
  void aLeaseDoesNotRevealForeignKeys() {
    root.call("LeaseGrant", "ID: 7 TTL: 600");
    root.call("Put", "key: 'a' lease: 7");
    root.call("Put", "key: 'secret' lease: 7");
    assertThat(alice.outcome("LeaseTimeToLive", "ID: 7 keys: true")).isEqualTo(DENIED);
    assertThat(alice.outcome("LeaseTimeToLive", "ID: 7")).isEqualTo(OK);
  }

  @Test
  void aLaggingNodeGrantsNoRevokedPermission() {
    root.call("LeaseGrant", "ID: 7 TTL: 600");
    root.call("Put", "key: 'k' lease: 7");
    for (String method :
        List.of(
            "Range",
            "RangeStream",
            "Snapshot",
            "HashKV",
            "UserList",
            "UserGet",
            "LeaseKeepAlive",
            "LeaseLeases",
            "MemberRemove")) {
      root.call("UserGrantRole", "user: 'alice' role: 'root'");
      commitElsewhere(new AuthChange.RevokeRole("alice", "root"));
      assertThat(alice.outcome(method, validRequest(method))).as(method).isEqualTo(DENIED);
    }
    commitElsewhere(new AuthChange.GrantRole("alice", "root"));
    assertThat(alice.outcome("Defragment", "")).isEqualTo(OK);
  }

  @Test
  void aNodeThatHasNotSeenAuthEnabledServesNoReadAndNoMemberChange() {
    for (String method : List.of("Range", "Snapshot", "MemberRemove", "UserList")) {
      AuthClient.anonymous(fixture).login("root", "root").call("AuthDisable", "");
      commitElsewhere(new AuthChange.Enable(Passwords.newTokenKey()));
      assertThat(AuthClient.anonymous(fixture).outcome(method, validRequest(method)))
          .as(method)
          .isEqualTo(NO_USER);
    }
  }

  @Test
  void localCallsWorkWithoutAQuorum() {
    fixture.node.fail(RaftException.Reason.NO_LEADER);
    assertThat(alice.outcome("Status", "")).isEqualTo(OK);
    assertThat(alice.outcome("Range", "key: 'a' serializable: true")).isEqualTo(OK);
    assertThat(alice.outcome("Range", "key: 'k' serializable: true")).isEqualTo(DENIED);
    assertThat(alice.outcome("Snapshot", "")).isEqualTo(DENIED);
    assertThat(root.outcome("Snapshot", "")).startsWith("UNAVAILABLE");
  }

  // ---- streams

  private static String create(Call stream, String fields) {
    return stream.send("create_request {" + fields + "}").next();
  }

  /** GHSA-xg4h-6gfc-h4m8. */
  @Test
  void aWatchNeedsItsWholeRange() {
    Call stream = alice.open("Watch");
    for (String range :
        List.of(
            "key: 'a' range_end: '\\0'",
            "key: 'a' range_end: 'c'",
            "range_end: '\\0'",
            "key: ''")) {
      assertThat(create(stream, range)).isEqualTo("watch_id: -1 created: true " + WATCH_DENIED);
    }
    assertThat(create(stream, "key: 'a' range_end: 'b'")).isEqualTo("created: true");
    assertThat(create(AuthClient.anonymous(fixture).open("Watch"), "key: 'a'"))
        .contains("code = InvalidArgument desc = etcdserver: user name is empty");
    assertThat(create(alice.with("token", "forged").open("Watch"), "key: 'a'"))
        .contains("code = Unauthenticated desc = etcdserver: invalid auth token");
  }

  /** etcd#12385. */
  @Test
  void aStreamKeepsItsUserAfterTheTokenHasExpired() {
    Call stream = alice.open("Watch");
    create(stream, "key: 'a1'");
    root.addUser("unrelated");
    fixture.pass(Duration.ofMinutes(6));
    assertThat(alice.outcome("Status", "")).isEqualTo(BAD_TOKEN);
    assertThat(create(stream, "key: 'a2'")).isEqualTo("watch_id: 1 created: true");
  }

  @Test
  void aRevocationCancelsOnlyTheAffectedWatches() {
    root.call("RoleGrantPermission", "name: 'alice' perm {key: 'k'}");
    Call stream = alice.open("Watch");
    create(stream, "key: 'k' watch_id: 1");
    create(stream, "key: 'a' watch_id: 2");
    root.call("RoleRevokePermission", "role: 'alice' key: 'k'");
    root.call("Put", "key: 'k'");
    root.call("Put", "key: 'a'");
    assertThat(stream.next()).isEqualTo("watch_id: 1 " + WATCH_DENIED);
    assertThat(stream.next()).startsWith("watch_id: 2 events");
    assertThat(fixture.api.watchCounts()[0]).isEqualTo(1);
  }

  @Test
  void enablingAuthenticationCancelsAnonymousStreams() {
    root.call("AuthDisable", "");
    AuthClient anonymous = AuthClient.anonymous(fixture);
    Call watch = anonymous.open("Watch");
    create(watch, "key: 'a'");
    Call keepAlive = anonymous.open("LeaseKeepAlive").send("ID: 7");
    keepAlive.next();
    anonymous.call("AuthEnable", "");
    assertThat(watch.next()).contains("canceled: true", "user name is empty");
    assertThat(keepAlive.outcome()).isEqualTo(NO_USER);
  }

  @Test
  void aRevocationAbortsAWaitingLockAndAnObserver() {
    root.call("LeaseGrant", "ID: 1 TTL: 600");
    root.call("LeaseGrant", "ID: 2 TTL: 600");
    root.call("Campaign", "name: 'a' lease: 1");
    Call queue = root.open("Watch");
    create(queue, "key: 'a/2'");
    Call observer = alice.open("Observe").send("name: 'a'").finish();
    observer.next();
    Call waiter = alice.open("Lock").send("name: 'a' lease: 2").finish();
    queue.next();
    revokeAlicesRole();
    assertThat(waiter.outcome()).isEqualTo(DENIED);
    assertThat(observer.outcome()).isEqualTo(DENIED);
    assertThat(queue.next()).as("the waiter's key").contains("type: DELETE");
  }
}
