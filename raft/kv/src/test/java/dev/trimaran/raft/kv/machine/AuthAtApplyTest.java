package dev.trimaran.raft.kv.machine;

import static dev.trimaran.raft.client.auth.Permission.Type.READWRITE;
import static dev.trimaran.raft.client.auth.Permission.Type.WRITE;
import static dev.trimaran.raft.kv.machine.AuthFixture.HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.KEY;
import static dev.trimaran.raft.kv.machine.AuthFixture.OTHER_HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.ROOT;
import static dev.trimaran.raft.kv.machine.AuthFixture.bytes;
import static dev.trimaran.raft.kv.machine.AuthFixture.permission;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.LeaseCheckpointRequest;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.auth.AuthChange.AddRole;
import dev.trimaran.raft.kv.auth.AuthChange.AddUser;
import dev.trimaran.raft.kv.auth.AuthChange.ChangePassword;
import dev.trimaran.raft.kv.auth.AuthChange.DeleteUser;
import dev.trimaran.raft.kv.auth.AuthChange.Disable;
import dev.trimaran.raft.kv.auth.AuthChange.GrantPermission;
import dev.trimaran.raft.kv.auth.AuthChange.GrantRole;
import dev.trimaran.raft.kv.auth.AuthChange.RevokePermission;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.txn.ResultBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The permission checks of the state machine, including those that etcd once omitted. */
class AuthAtApplyTest {

  private static final KvError DENIED = KvError.PERMISSION_DENIED;
  private static final long FOREIGN_LEASE = 7;

  private final AuthFixture store = AuthFixture.enabled();
  private final KvReader reader = store.machine.reader();
  private final Caller alice =
      store.addUser("alice", permission(READWRITE, "a", "b"), permission(WRITE, "w", ""));

  AuthAtApplyTest() {
    store.as(ROOT, Commands.grant(FOREIGN_LEASE));
    store.as(ROOT, Commands.putCommand("secret", "1", FOREIGN_LEASE));
    store.as(ROOT, Commands.putCommand("w", "1", 0));
  }

  private void assertRejected(Caller caller, byte[] command, KvError error) {
    byte[] before = store.snapshot();
    assertThat(store.as(caller, command)).isEqualTo(error);
    assertThat(store.snapshot()).isEqualTo(before);
  }

  private static byte[] put(String key) {
    return Commands.putCommand(key, "2", 0);
  }

  private static RequestOp op(PutRequest put) {
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  private static RequestOp op(TxnRequest txn) {
    return RequestOp.newBuilder().setRequestTxn(txn).build();
  }

  private static TxnRequest txn(RequestOp op) {
    return TxnRequest.newBuilder().addSuccess(op).build();
  }

  private static byte[] alarm(AlarmRequest.AlarmAction action) {
    return KvCommand.alarm(
        AlarmRequest.newBuilder().setAction(action).setAlarm(AlarmType.CORRUPT).build());
  }

  @Test
  void aWriteThatEntersTheLogAfterARevocationIsDenied() {
    byte[] write = put("a");
    assertThat(reader.access(alice).checkPut(Commands.put("a", "2", 0))).isNull();

    store.change(new RevokePermission("alice", bytes("a"), bytes("b")));

    assertRejected(alice, write, DENIED);
  }

  /** CVE-2026-33343. */
  @Test
  void nestedTransactionsAreCheckedInBothBranchesAtAnyDepth() {
    RequestOp read =
        RequestOp.newBuilder().setRequestRange(Commands.range("secret", "", 0)).build();
    RequestOp compare =
        op(
            TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(bytes("secret")))
                .build());
    for (RequestOp forbidden : List.of(read, compare, op(Commands.put("secret", "2", 0)))) {
      RequestOp nested = forbidden;
      for (int depth = 0; depth < 4; depth++) {
        assertRejected(alice, KvCommand.txn(txn(nested)), DENIED);
        nested = op(TxnRequest.newBuilder().addFailure(nested).build());
      }
    }
    assertThat(reader.readTxn(alice, txn(op(txn(read))), ResultBudget.unlimited()).error())
        .isEqualTo(DENIED);
    assertThat(store.as(alice, KvCommand.txn(txn(op(txn(op(Commands.put("a", "", 0)))))))).isNull();
  }

  /** CVE-2026-44283. */
  @Test
  void thePreviousValueNeedsReadPermissionInsideATransactionToo() {
    PutRequest put = Commands.put("w", "2", 0).toBuilder().setPrevKv(true).build();
    var delete = DeleteRangeRequest.newBuilder().setKey(bytes("w")).setPrevKv(true).build();

    assertRejected(alice, KvCommand.txn(txn(op(put))), DENIED);
    assertRejected(alice, KvCommand.put(put), DENIED);
    assertRejected(alice, KvCommand.deleteRange(delete), DENIED);
    assertThat(store.as(alice, put("w"))).isNull();
  }

  /** CVE-2026-44283. */
  @Test
  void aForeignLeaseCanBeNeitherAttachedNorRevoked() {
    PutRequest put = Commands.put("a", "2", FOREIGN_LEASE);

    assertRejected(alice, KvCommand.txn(txn(op(put))), DENIED);
    assertRejected(alice, KvCommand.put(put), DENIED);
    assertRejected(alice, Commands.revoke(FOREIGN_LEASE), DENIED);
    assertRejected(alice, Commands.revoke(8), KvError.LEASE_NOT_FOUND);
  }

  /** etcd#14571. */
  @Test
  void aNodeThatCatchesUpFromASnapshotHasItsPermissions() throws IOException {
    AuthFixture lagging = AuthFixture.unused();
    lagging.restore(store.snapshot());
    assertThat(lagging.as(alice, put("a"))).isNull();
    store.change(
        new RevokePermission("alice", bytes("a"), bytes("b")),
        new GrantPermission("alice", permission(WRITE, "c", "")));

    lagging.restore(store.snapshot());

    assertThat(lagging.auth().tokenKey()).isEqualTo(KEY);
    assertThat(lagging.as(alice, put("a"))).isEqualTo(DENIED);
    assertThat(lagging.as(alice, put("c"))).isNull();
    assertThat(lagging.apply(put("c"))).isEqualTo(KvError.USER_EMPTY);
  }

  @Test
  void listenersLearnOfAChangeBeforeLaterKeysAreVisible() throws IOException {
    AuthFixture lagging = AuthFixture.unused();
    KvReader other = lagging.machine.reader();
    List<Long> revisionsSeen = new ArrayList<>();
    other.onAuthChange(_ -> revisionsSeen.add(other.revision()));

    lagging.restore(store.snapshot());
    lagging.attempt(new AddRole("alice"));
    lagging.machine.apply(1, 1, KvCommand.asUser(ROOT, KvCommand.auth(new DeleteUser("alice"))));
    lagging.as(ROOT, put("a"));

    assertThat(revisionsSeen).containsExactly(1L, 3L);
  }

  @Test
  void everyCommandOfAClientNeedsAUser() {
    for (byte[] command :
        List.of(
            put("a"),
            Commands.delete("a", ""),
            KvCommand.txn(TxnRequest.getDefaultInstance()),
            Commands.compact(2),
            Commands.grant(8),
            Commands.revoke(8),
            alarm(AlarmRequest.AlarmAction.GET),
            alarm(AlarmRequest.AlarmAction.ACTIVATE),
            KvCommand.auth(new Disable()))) {
      assertRejected(Caller.ANONYMOUS, command, KvError.USER_EMPTY);
    }
    assertThat(
            reader
                .range(Caller.ANONYMOUS, Commands.range("a", "", 0), ResultBudget.unlimited())
                .error())
        .isEqualTo(KvError.USER_EMPTY);
  }

  @Test
  void administrationNeedsTheRootRole() {
    assertThat(store.as(alice, Commands.grant(8))).isNull();
    assertThat(store.as(alice, alarm(AlarmRequest.AlarmAction.GET))).isNull();
    List<byte[]> commands =
        List.of(
            Commands.compact(2),
            alarm(AlarmRequest.AlarmAction.ACTIVATE),
            alarm(AlarmRequest.AlarmAction.DEACTIVATE),
            KvCommand.auth(new GrantRole("alice", "root")),
            KvCommand.auth(new ChangePassword("alice", OTHER_HASH)),
            KvCommand.auth(new Disable()));
    commands.forEach(command -> assertRejected(alice, command, DENIED));

    store.change(new GrantRole("alice", "root"));

    commands.subList(0, 5).forEach(command -> assertThat(store.as(alice, command)).isNull());
  }

  @Test
  void theCommandsOfANodeNeedNoUser() {
    for (byte[] command :
        List.of(
            KvCommand.asSystem(Commands.compact(2)),
            KvCommand.asSystem(alarm(AlarmRequest.AlarmAction.ACTIVATE)),
            KvCommand.leaseCheckpoint(LeaseCheckpointRequest.getDefaultInstance()),
            KvCommand.publishMember(Member.newBuilder().setID(1).build()),
            KvCommand.leaseExpire(1, FOREIGN_LEASE))) {
      assertThat(store.apply(command)).isNull();
    }
    assertThat(reader.compactedRevision()).isEqualTo(2);
    assertThat(reader.hasCorruptAlarm()).isTrue();
    assertThat(reader.leases()).isEmpty();
  }

  @Test
  void onlyAPasswordChangeOrUserDeletionInvalidatesAuthentication() {
    Caller bob = store.addUser("bob", permission(WRITE, "b", ""));
    assertThat(store.as(alice, put("a"))).isNull();

    store.change(new ChangePassword("alice", OTHER_HASH), new DeleteUser("bob"));
    assertRejected(alice, put("a"), KvError.INVALID_AUTH_TOKEN);
    assertRejected(bob, put("b"), KvError.INVALID_AUTH_TOKEN);
    assertRejected(Caller.ofCertificate("bob"), Commands.grant(8), DENIED);
    assertRejected(Caller.ofCertificate("bob"), Commands.compact(2), KvError.USER_NOT_FOUND);

    store.change(new AddUser("bob", HASH), new GrantRole("bob", "root"));
    assertRejected(bob, put("b"), KvError.INVALID_AUTH_TOKEN);
    assertThat(store.as(new Caller("bob", store.auth().revision()), put("b"))).isNull();
    assertThat(store.as(Caller.ofCertificate("alice"), put("a"))).isNull();
  }

  @Test
  void withAuthOffEveryCallerIsPermitted() {
    store.change(new Disable());

    assertThat(store.as(alice, put("secret"))).isNull();
    assertThat(store.apply(put("secret"))).isNull();
  }
}
