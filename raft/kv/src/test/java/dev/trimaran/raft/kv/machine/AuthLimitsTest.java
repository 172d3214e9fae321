package dev.trimaran.raft.kv.machine;

import static dev.trimaran.raft.client.auth.Permission.Type.READ;
import static dev.trimaran.raft.client.auth.Permission.Type.READWRITE;
import static dev.trimaran.raft.client.auth.Permission.Type.WRITE;
import static dev.trimaran.raft.kv.machine.AuthFixture.HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.KEY;
import static dev.trimaran.raft.kv.machine.AuthFixture.ROOT;
import static dev.trimaran.raft.kv.machine.AuthFixture.permission;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.client.etcd.AlarmRequest;
import dev.trimaran.raft.client.etcd.AlarmType;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthChange.AddRole;
import dev.trimaran.raft.kv.auth.AuthChange.AddUser;
import dev.trimaran.raft.kv.auth.AuthChange.GrantPermission;
import dev.trimaran.raft.kv.auth.AuthChange.GrantRole;
import dev.trimaran.raft.kv.auth.AuthChange.InitRoot;
import dev.trimaran.raft.kv.auth.AuthLimits;
import dev.trimaran.raft.kv.auth.AuthRole;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.lease.LeaseTable;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.kv.mvcc.MvccStore;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AuthLimitsTest {

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
  }

  private static AuthUser user(String name, List<String> roles) {
    return new AuthUser(name, "", true, roles, 1);
  }

  private static AuthFixture storeWith(List<AuthUser> users, List<AuthRole> roles) {
    AuthState auth = AuthState.of(AuthState.Mode.NEVER_ENABLED, 1, users, roles);
    return new AuthFixture(
        new KvMachine(KvLimits.DEFAULT, new MvccStore(), new LeaseTable(), auth));
  }

  private static void assertLimit(AuthFixture store, AuthChange change, KvError error, long limit) {
    assertThat(store.attempt(change)).isEqualTo(error);
    assertThat(error.text()).contains(" " + limit + " ");
  }

  @Test
  void namesAreLimitedInBytes() {
    AuthFixture store = AuthFixture.unused();
    String longest = "é".repeat(AuthLimits.MAX_NAME_BYTES / 2);

    store.addUser(longest);

    for (AuthChange change : List.of(new AddUser(longest + "a", ""), new AddRole(longest + "a"))) {
      assertLimit(store, change, KvError.AUTH_NAME_TOO_LONG, AuthLimits.MAX_NAME_BYTES);
    }
  }

  @Test
  void usersAndRolesAreLimited() {
    AuthFixture store =
        storeWith(
            names(AuthLimits.MAX_USERS - 1).stream().map(name -> user(name, List.of())).toList(),
            names(AuthLimits.MAX_ROLES - 1).stream()
                .map(name -> new AuthRole(name, List.of()))
                .toList());

    store.addUser("last");

    assertLimit(store, new AddUser("a", ""), KvError.TOO_MANY_USERS, AuthLimits.MAX_USERS);
    assertLimit(store, new AddRole("a"), KvError.TOO_MANY_ROLES, AuthLimits.MAX_ROLES);
  }

  @Test
  void theRolesOfAUserAreLimited() {
    int limit = AuthLimits.MAX_ROLES_PER_USER;
    AuthFixture store = storeWith(List.of(user("u", names(limit - 1))), List.of());

    store.change(new AddRole("last"), new GrantRole("u", "last"), new GrantRole("u", "last"));

    assertLimit(store, new GrantRole("u", "root"), KvError.TOO_MANY_USER_ROLES, limit);
  }

  @Test
  void thePermissionsOfARoleAreLimitedButCanStillBeChanged() {
    int limit = AuthLimits.MAX_PERMISSIONS_PER_ROLE;
    List<Permission> permissions =
        names(limit - 1).stream().map(key -> permission(READWRITE, key, "")).toList();
    AuthFixture store = storeWith(List.of(), List.of(new AuthRole("r", permissions)));

    store.change(
        new GrantPermission("r", permission(READ, "last", "")),
        new GrantPermission("r", permission(READ, "n0", "")));

    var oneMore = new GrantPermission("r", permission(READ, "a", ""));
    assertLimit(store, oneMore, KvError.TOO_MANY_PERMISSIONS, limit);
  }

  @Test
  @Tag("slow")
  void theSizeOfAllPermissionsIsLimited() {
    int mebibytes = (int) (AuthLimits.MAX_PERMISSION_BYTES >> 20);
    Permission large = permission(READ, "k".repeat(1 << 20), "l");
    AuthFixture store =
        storeWith(List.of(), List.of(new AuthRole("r", Collections.nCopies(mebibytes - 1, large))));

    store.addUser("other", permission(READ, "small", ""));

    assertLimit(
        store, new GrantPermission("other", large), KvError.PERMISSIONS_TOO_LARGE, mebibytes);
  }

  @Test
  void aFullStoreCanStillChangeItsUsersAndChecksPermissionsFirst() {
    AuthFixture store = new AuthFixture(new KvMachine(new KvLimits(1, 1, 1)));
    store.change(new InitRoot(HASH, KEY));
    AlarmRequest alarm =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .setAlarm(AlarmType.NOSPACE)
            .build();
    assertThat(store.as(ROOT, KvCommand.alarm(alarm))).isNull();

    Caller user = store.addUser("u", permission(WRITE, "a", ""));

    assertThat(store.machine.reader().sizeBytes()).isZero();
    assertThat(store.as(user, Commands.putCommand("a", "", 0))).isEqualTo(KvError.NO_SPACE);
    assertThat(store.as(user, Commands.putCommand("b", "", 0)))
        .isEqualTo(KvError.PERMISSION_DENIED);
  }
}
