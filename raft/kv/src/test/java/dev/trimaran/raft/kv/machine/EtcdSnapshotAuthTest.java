package dev.trimaran.raft.kv.machine;

import static dev.trimaran.raft.client.auth.Permission.Type.READWRITE;
import static dev.trimaran.raft.client.auth.Permission.Type.WRITE;
import static dev.trimaran.raft.kv.machine.AuthFixture.HASH;
import static dev.trimaran.raft.kv.machine.AuthFixture.KEY;
import static dev.trimaran.raft.kv.machine.AuthFixture.bytes;
import static dev.trimaran.raft.kv.machine.AuthFixture.permission;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimaran.raft.client.auth.Role;
import dev.trimaran.raft.client.auth.User;
import dev.trimaran.raft.kv.auth.AuthChange.AddUser;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.auth.Caller;
import dev.trimaran.raft.kv.backup.EtcdSnapshotReader;
import dev.trimaran.raft.kv.backup.EtcdSnapshotWriter;
import dev.trimaran.raft.kv.backup.UnusableAuthException;
import dev.trimaran.raft.kv.bolt.BoltWriter;
import dev.trimaran.raft.kv.bolt.BoltWriter.Item;
import dev.trimaran.raft.kv.model.KvError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users and roles in etcd's snapshot file. */
class EtcdSnapshotAuthTest {

  private static final Item ENABLED = item("authEnabled", new byte[] {1});
  private static final User ROOT_USER =
      User.newBuilder().setName(bytes("root")).addRoles("root").build();

  @TempDir Path directory;

  private AuthFixture load(byte[] file, boolean withAuth) throws IOException {
    try (FileChannel channel = FileChannel.open(Files.write(directory.resolve("db"), file))) {
      return new AuthFixture(
          EtcdSnapshotReader.load(channel, KvLimits.DEFAULT, RevisionBump.NONE, withAuth)
              .machine());
    }
  }

  private static Item item(String key, byte[] value) {
    return Item.of(key.getBytes(UTF_8), value);
  }

  private static byte[] database(List<Item> auth, List<Item> users, List<Item> roles)
      throws IOException {
    var out = new ByteArrayOutputStream();
    Map<String, List<Item>> buckets =
        Map.of(
            "key",
            List.of(),
            "meta",
            List.of(),
            "auth",
            auth,
            "authUsers",
            users,
            "authRoles",
            roles);
    new BoltWriter(buckets).writeTo(out);
    return out.toByteArray();
  }

  @Test
  void usersAndRolesAreCarriedButTheTokenKeyIsNot() throws IOException {
    AuthFixture store = AuthFixture.enabled();
    store.addUser("\uFF21", permission(WRITE, "a", "c"));
    store.change(new AddUser("\uD83D\uDE00", ""));
    var out = new ByteArrayOutputStream();
    out.write(new EtcdSnapshotWriter(store.machine.reader().capture()).writeDatabase(out));

    AuthFixture restored = load(out.toByteArray(), true);

    assertThat(out.toString(ISO_8859_1)).contains(HASH).doesNotContain(KEY.toStringUtf8());
    assertThat(restored.auth().tokenKey()).isEmpty();
    assertThat(restored.auth().revision()).isEqualTo(store.auth().revision());
    assertThat(restored.auth().users())
        .extracting(AuthUser::name, AuthUser::passwordHash, AuthUser::noPassword, AuthUser::roles)
        .containsExactly(
            tuple("root", HASH, false, List.of("root")),
            tuple("\uFF21", HASH, false, List.of("\uFF21")),
            tuple("\uD83D\uDE00", "", true, List.of()));
    Caller login = new Caller("\uFF21", restored.auth().revision());
    assertThat(restored.as(login, Commands.putCommand("b", "", 0))).isNull();
    assertThat(restored.as(login, Commands.putCommand("c", "", 0)))
        .isEqualTo(KvError.PERMISSION_DENIED);
    assertThat(load(out.toByteArray(), false).auth().isUsed()).isFalse();
  }

  @Test
  void invalidHashesAndRangesThatEtcdStoresGrantNothing() throws IOException {
    User user = User.newBuilder().setName(bytes("u")).setPassword(bytes("x")).addRoles("r").build();
    Role role =
        Role.newBuilder()
            .setName(bytes("r"))
            .addKeyPermission(permission(READWRITE, "", "\0"))
            .addKeyPermission(permission(READWRITE, "b", "a"))
            .build();
    List<Item> users =
        List.of(item("root", ROOT_USER.toByteArray()), item("u", user.toByteArray()));

    AuthFixture store =
        load(database(List.of(ENABLED), users, List.of(item("r", role.toByteArray()))), true);

    assertThat(store.auth().user("u")).isEqualTo(new AuthUser("u", "", false, List.of("r"), 1));
    assertThat(store.as(Caller.ofCertificate("u"), Commands.putCommand("b", "", 0)))
        .isEqualTo(KvError.PERMISSION_DENIED);
  }

  @Test
  void unusableUsersAreRejectedUnlessTheyAreDiscarded() throws IOException {
    Map<String, byte[]> cases =
        Map.of(
            "no root user",
            database(List.of(ENABLED), List.of(), List.of()),
            "auth revision",
            database(List.of(item("authRevision", new byte[1])), List.of(), List.of()),
            "user or role is corrupt:",
            database(List.of(), List.of(), List.of(item("r", new byte[] {-1}))),
            "the name",
            database(List.of(), List.of(item("u", ROOT_USER.toByteArray())), List.of()));

    for (Map.Entry<String, byte[]> each : cases.entrySet()) {
      assertThatThrownBy(() -> load(each.getValue(), true))
          .isInstanceOf(UnusableAuthException.class)
          .hasMessageContaining(each.getKey());
      assertThat(load(each.getValue(), false).auth().isUsed()).isFalse();
    }
  }
}
