package dev.trimaran.raft.kv.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.trimaran.raft.client.auth.Role;
import dev.trimaran.raft.client.auth.User;
import dev.trimaran.raft.client.auth.UserAddOptions;
import dev.trimaran.raft.kv.auth.AuthRole;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.bolt.BoltReader;
import dev.trimaran.raft.kv.bolt.BoltWriter.Item;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Converts between the auth state and etcd's three auth buckets. The token key is never converted,
 * because anyone who could read a backup could otherwise forge tokens for the running cluster.
 */
final class EtcdAuth {

  private static final String ENABLED = "authEnabled";
  private static final String REVISION = "authRevision";

  /** The highest accepted auth revision. It leaves room for any number of later changes. */
  private static final long MAX_REVISION = Long.MAX_VALUE / 2;

  private final List<AuthUser> users = new ArrayList<>();
  private final List<AuthRole> roles = new ArrayList<>();
  private boolean enabled;
  private long revision = AuthState.FIRST_REVISION;

  private EtcdAuth() {}

  // ---- writing

  /** Returns the items of the auth buckets, sorted by key. */
  static Map<String, List<Item>> buckets(AuthState auth) {
    if (!auth.isUsed()) {
      return Map.of();
    }
    byte[] enabled = {(byte) (auth.isEnabled() ? 1 : 0)};
    byte[] revision = ByteBuffer.allocate(Long.BYTES).putLong(auth.revision()).array();
    return Map.of(
        EtcdSchema.AUTH,
        List.of(item(ENABLED, enabled), item(REVISION, revision)),
        EtcdSchema.USERS,
        auth.users().stream().map(user -> item(user.name(), encode(user))).toList(),
        EtcdSchema.ROLES,
        auth.roles().stream().map(role -> item(role.name(), encode(role))).toList());
  }

  private static Item item(String key, byte[] value) {
    return Item.of(key.getBytes(UTF_8), value);
  }

  private static byte[] encode(AuthUser user) {
    return User.newBuilder()
        .setName(ByteString.copyFromUtf8(user.name()))
        .setPassword(ByteString.copyFromUtf8(user.passwordHash()))
        .addAllRoles(user.roles())
        .setOptions(UserAddOptions.newBuilder().setNoPassword(user.noPassword()))
        .build()
        .toByteArray();
  }

  private static byte[] encode(AuthRole role) {
    return Role.newBuilder()
        .setName(ByteString.copyFromUtf8(role.name()))
        .addAllKeyPermission(role.permissions())
        .build()
        .toByteArray();
  }

  // ---- reading

  /** Reads the auth state. It may exceed the limits for new users, roles and permissions. */
  static AuthState read(BoltReader database) throws IOException {
    EtcdAuth auth = new EtcdAuth();
    try {
      database.forEach(EtcdSchema.AUTH, auth::readSetting);
      database.forEach(EtcdSchema.USERS, auth::readUser);
      database.forEach(EtcdSchema.ROLES, auth::readRole);
    } catch (InvalidProtocolBufferException e) {
      throw new UnusableAuthException("a user or role is corrupt: " + e.getMessage());
    }
    boolean hasRoot =
        auth.users.stream()
            .anyMatch(user -> user.name().equals(AuthState.ROOT) && user.hasRole(AuthState.ROOT));
    if (auth.enabled && !hasRoot) {
      throw new UnusableAuthException(
          "authentication is enabled, but there is no root user with the root role");
    }
    var mode = auth.enabled ? AuthState.Mode.ENABLED : AuthState.Mode.NEVER_ENABLED;
    return AuthState.of(mode, auth.revision, auth.users, auth.roles);
  }

  private void readSetting(byte[] key, byte[] value) throws IOException {
    switch (new String(key, US_ASCII)) {
      case ENABLED -> enabled = !Arrays.equals(value, new byte[] {0});
      case REVISION -> {
        long stored = value.length == Long.BYTES ? ByteBuffer.wrap(value).getLong() : -1;
        if (stored < 0 || stored > MAX_REVISION) {
          throw new UnusableAuthException("the auth revision is invalid");
        }
        revision = Math.max(stored, AuthState.FIRST_REVISION);
      }
      default -> {}
    }
  }

  private void readUser(byte[] key, byte[] value) throws IOException {
    User user = User.parseFrom(value);
    boolean noPassword = user.getOptions().getNoPassword();
    String hash = user.getPassword().toString(US_ASCII);
    // etcd stores any bytes as a hash, and then accepts no password. etcd 3.4 also stores a hash
    // for a user without a password, and ignores it.
    String usable = !noPassword && AuthUser.isBcryptHash(hash) ? hash : "";
    users.add(
        new AuthUser(name(key, user.getName()), usable, noPassword, user.getRolesList(), revision));
  }

  private void readRole(byte[] key, byte[] value) throws IOException {
    Role role = Role.parseFrom(value);
    roles.add(new AuthRole(name(key, role.getName()), role.getKeyPermissionList()));
  }

  private static String name(byte[] key, ByteString name) throws IOException {
    if (name.isEmpty() || !name.isValidUtf8() || !Arrays.equals(key, name.toByteArray())) {
      throw new UnusableAuthException("the name of a user or role is corrupt or not valid UTF-8");
    }
    return name.toStringUtf8();
  }
}
