package dev.trimaran.raft.kv.machine;

import static dev.trimaran.raft.client.auth.Permission.Type.READ;
import static dev.trimaran.raft.client.auth.Permission.Type.READWRITE;
import static dev.trimaran.raft.client.auth.Permission.Type.WRITE;
import static dev.trimaran.raft.kv.machine.AuthFixture.HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.KEY;
import static dev.trimaran.raft.kv.machine.AuthFixture.OTHER_HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.OTHER_KEY;
import static dev.trimaran.raft.kv.machine.AuthFixture.bytes;
import static dev.trimaran.raft.kv.machine.AuthFixture.permission;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthChange.AddRole;
import dev.trimaran.raft.kv.auth.AuthChange.AddUser;
import dev.trimaran.raft.kv.auth.AuthChange.ChangePassword;
import dev.trimaran.raft.kv.auth.AuthChange.DeleteRole;
import dev.trimaran.raft.kv.auth.AuthChange.DeleteUser;
import dev.trimaran.raft.kv.auth.AuthChange.Disable;
import dev.trimaran.raft.kv.auth.AuthChange.Enable;
import dev.trimaran.raft.kv.auth.AuthChange.GrantPermission;
import dev.trimaran.raft.kv.auth.AuthChange.GrantRole;
import dev.trimaran.raft.kv.auth.AuthChange.InitRoot;
import dev.trimaran.raft.kv.auth.AuthChange.InitTokenKey;
import dev.trimaran.raft.kv.auth.AuthChange.RevokePermission;
import dev.trimaran.raft.kv.auth.AuthChange.RevokeRole;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.model.KvError;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The management of users and roles, and its formats. */
class AuthChangesTest {

  private final AuthFixture store = AuthFixture.unused();

  private void assertRejected(AuthChange change, KvError error) {
    AuthState before = store.auth();
    assertThat(store.attempt(change)).as("%s", change).isEqualTo(error);
    assertThat(store.auth()).isSameAs(before);
  }

  @Test
  void enablingNeedsTheRootUserWithTheRootRoleWhichThenCannotBeRemoved() {
    assertRejected(new Enable(KEY), KvError.ROOT_USER_NOT_EXIST);
    store.change(new AddUser("root", HASH));
    assertRejected(new Enable(KEY), KvError.ROOT_ROLE_NOT_EXIST);
    store.change(new GrantRole("root", "root"), new AddRole("root"), new Enable(KEY));

    List<AuthChange> removals =
        List.of(new RevokeRole("root", "root"), new DeleteRole("root"), new DeleteUser("root"));
    removals.forEach(change -> assertRejected(change, KvError.INVALID_AUTH_MANAGEMENT));
    store.change(new Disable());
    removals.forEach(store::change);
  }

  @Test
  void invalidChangesGetTheErrorsOfEtcd() {
    store.addUser("a", permission(READ, "a", "c"));

    assertRejected(new AddUser("", HASH), KvError.USER_EMPTY);
    assertRejected(new AddUser("a", ""), KvError.USER_ALREADY_EXISTS);
    assertRejected(new DeleteUser("b"), KvError.USER_NOT_FOUND);
    assertRejected(new ChangePassword("b", HASH), KvError.USER_NOT_FOUND);
    assertRejected(new GrantRole("b", "b"), KvError.USER_NOT_FOUND);
    assertRejected(new GrantRole("a", "b"), KvError.ROLE_NOT_FOUND);
    assertRejected(new RevokeRole("b", "a"), KvError.USER_NOT_FOUND);
    assertRejected(new RevokeRole("a", "b"), KvError.ROLE_NOT_GRANTED);
    assertRejected(new AddRole(""), KvError.ROLE_EMPTY);
    assertRejected(new AddRole("a"), KvError.ROLE_ALREADY_EXISTS);
    assertRejected(new DeleteRole("b"), KvError.ROLE_NOT_FOUND);
    assertRejected(new GrantPermission("b", permission(READ, "a", "")), KvError.ROLE_NOT_FOUND);
    assertRejected(new RevokePermission("b", bytes("a"), bytes("c")), KvError.ROLE_NOT_FOUND);
    assertRejected(
        new RevokePermission("a", bytes("a"), bytes("b")), KvError.PERMISSION_NOT_GRANTED);
    for (Permission invalid :
        List.of(
            permission(READ, "", "a"),
            permission(READ, "a", "a"),
            permission(READ, "b", "a"),
            permission(READ, "a", "").toBuilder().setPermTypeValue(3).build())) {
      assertRejected(new GrantPermission("a", invalid), KvError.INVALID_AUTH_MANAGEMENT);
    }
  }

  @Test
  void theRevisionCountsChangesAsInEtcd() {
    assertThat(store.auth().revision()).isEqualTo(1);
    store.change(new AddUser("root", HASH), new GrantRole("root", "root"));
    store.change(new GrantRole("root", "root"), new Disable(), new Enable(KEY));
    assertThat(store.auth().revision()).isEqualTo(3);
    store.change(new Disable());
    assertThat(store.auth().revision()).isEqualTo(4);
    assertThat(store.machine.reader().revision()).isEqualTo(1);
  }

  @Test
  void aGrantReplacesThePermissionForTheSameRangeAndNamesAreInByteOrder() {
    store.addUser("\uD83D\uDE00");
    store.addUser(
        "\uFF21",
        permission(READ, "b", ""),
        permission(READ, "a", ""),
        permission(READWRITE, "a", "b"),
        permission(READ, "a", "b"));

    assertThat(store.auth().users())
        .extracting(AuthUser::name)
        .containsExactly("\uFF21", "\uD83D\uDE00");
    assertThat(requireNonNull(store.auth().role("\uFF21")).reportedPermissions())
        .containsExactly(
            permission(READ, "a", ""), permission(READ, "a", "b"), permission(READ, "b", ""));
  }

  @Test
  void aUserWithoutAPasswordNeverGetsOne() {
    store.change(new AddUser("a", ""), new ChangePassword("a", HASH));

    assertThat(store.auth().user("a")).isEqualTo(new AuthUser("a", "", true, List.of(), 3));
  }

  @Test
  void theTokenKeyIsSetOnceAndDroppedByDisablingAndByARecovery() {
    store.change(new InitTokenKey(KEY));
    assertThat(store.auth().isUsed()).isFalse();
    store.change(new InitRoot(HASH, KEY), new Enable(OTHER_KEY), new InitTokenKey(OTHER_KEY));
    assertThat(store.auth().tokenKey()).isEqualTo(KEY);

    assertThat(store.apply(KvCommand.raiseRevision(RevisionBump.by(5)))).isNull();
    assertThat(store.auth().tokenKey()).isEmpty();
    assertThat(store.apply(KvCommand.auth(new InitTokenKey(OTHER_KEY)))).isNull();
    assertThat(store.auth().tokenKey()).isEqualTo(OTHER_KEY);

    store.change(new Disable());
    assertThat(store.auth().tokenKey()).isEmpty();
  }

  @Test
  void theInitialRootPasswordActsOnlyIfAuthHasNeverBeenOn() throws IOException {
    byte[] again = KvCommand.auth(new InitRoot(OTHER_HASH, OTHER_KEY));
    store.change(new AddUser("root", ""), new InitRoot(HASH, KEY));
    assertThat(store.apply(again)).isNull();
    assertThat(store.auth().isEnabled()).isTrue();
    store.change(new Disable());
    store.restore(store.snapshot());

    assertThat(store.apply(again)).isNull();

    assertThat(store.auth().isEnabled()).isFalse();
    assertThat(store.auth().user("root"))
        .isEqualTo(new AuthUser("root", HASH, false, List.of("root"), 3));
    assertThat(requireNonNull(store.auth().role("root")).reportedPermissions())
        .containsExactly(permission(READWRITE, "", "\0"));
  }

  @Test
  void aPasswordCannotEnterACommandAndSecretsAreNotPrinted() {
    assertThatThrownBy(() -> new AddUser("a", "hunter2")).hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> new ChangePassword("a", "")).hasMessageContaining("bcrypt");
    assertThatThrownBy(() -> new InitRoot("hunter2", KEY)).hasMessageContaining("bcrypt");
    assertThatThrownBy(() -> new Enable(bytes("short"))).hasMessageContaining("tokenKey");
    store.change(new InitRoot(HASH, KEY));

    List<Object> holders =
        List.of(
            new Enable(KEY),
            new InitTokenKey(KEY),
            new InitRoot(HASH, KEY),
            new AddUser("a", HASH),
            new ChangePassword("a", HASH),
            store.auth(),
            List.copyOf(store.auth().users()));
    assertThat(holders.toString()).doesNotContain("$2a", "kkkk");
  }

  @Test
  void snapshotsHaveNoAuthStateUntilAuthIsUsed() throws IOException {
    byte[] compaction = Commands.compact(1);
    assertThat(KvCommand.asUser(Caller.ANONYMOUS, compaction)).isSameAs(compaction);
    assertRejected(new DeleteUser("a"), KvError.USER_NOT_FOUND);
    byte[] unused = store.snapshot();
    assertThat(unused).startsWith(0, 0, 0, 1);

    store.change(new AddRole("a"), new DeleteRole("a"));
    assertThat(store.snapshot()).startsWith(0, 0, 0, 2);

    store.restore(unused);
    assertThat(store.auth().isUsed()).isFalse();
  }

  /** Logs are replayed by later releases, so these bytes must keep their meaning. */
  @Test
  void theLayoutOfCommandsIsFixed() {
    byte[] grant = KvCommand.auth(new GrantPermission("r", permission(WRITE, "a", "b")));

    assertThat(HexFormat.of().formatHex(KvCommand.asUser(new Caller("u", 7), grant)))
        .isEqualTo(
            "0d 0000000000000007 0000000175 0c 0b 0000000172 00000001 0000000161 0000000162"
                .replace(" ", ""));
    assertThatThrownBy(() -> store.apply(new byte[] {KvCommand.AUTH_CHANGE, 99}))
        .hasMessageContaining("upgrade this node");
  }
}
