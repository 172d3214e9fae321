package dev.trimaran.raft.kv.auth;

import static dev.trimaran.raft.kv.auth.AuthState.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.auth.Permission;
import dev.trimaran.raft.kv.model.KvError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies an {@link AuthChange} to an {@link AuthState}. The errors, the order in which they are
 * detected and the increments of the auth revision are those of etcd 3.6.
 *
 * <ol>
 *   <li>While Auth is on, the user {@code root} exists and has the role {@code root}. Nobody could
 *       otherwise administer the store, or turn Auth off.
 *   <li>Creating a user or changing a password records the new auth revision with the user. A token
 *       of a deleted user would otherwise become valid again for a new user of the same name.
 *   <li>The token key is replaced only while no key exists. Two nodes that propose a key at the
 *       same time would otherwise invalidate each other's tokens.
 *   <li>A limit rejects only growth, so a state that was restored from etcd can always be reduced.
 * </ol>
 */
public final class AuthTransitions {

  /**
   * The outcome of a change.
   *
   * @param state the next state; the same instance as before if the change failed or had no effect
   */
  public record Result(AuthState state, @Nullable KvError error) {}

  private final AuthState state;

  private AuthTransitions(AuthState state) {
    this.state = state;
  }

  /** Applies a change. {@link Access#checkChange} must have permitted the change. */
  public static Result apply(AuthState state, AuthChange change) {
    return new AuthTransitions(state).apply(change);
  }

  private Result apply(AuthChange change) {
    return switch (change) {
      case AuthChange.Enable(ByteString key) -> enable(key);
      case AuthChange.Disable() -> ok(state.isEnabled() ? state.disable() : state);
      case AuthChange.InitTokenKey(ByteString key) ->
          ok(state.isEnabled() && state.tokenKey().isEmpty() ? state.withTokenKey(key) : state);
      case AuthChange.InitRoot(String hash, ByteString key) -> initRoot(hash, key);
      case AuthChange.AddUser(String user, String hash) -> addUser(user, hash);
      case AuthChange.DeleteUser(String user) -> deleteUser(user);
      case AuthChange.ChangePassword(String user, String hash) -> changePassword(user, hash);
      case AuthChange.GrantRole(String user, String role) -> grantRole(user, role);
      case AuthChange.RevokeRole(String user, String role) -> revokeRole(user, role);
      case AuthChange.AddRole(String role) -> addRole(role);
      case AuthChange.DeleteRole(String role) -> deleteRole(role);
      case AuthChange.GrantPermission(String role, Permission permission) ->
          grantPermission(role, permission);
      case AuthChange.RevokePermission(String role, ByteString key, ByteString rangeEnd) ->
          revokePermission(role, key, rangeEnd);
    };
  }

  private Result enable(ByteString tokenKey) {
    if (state.isEnabled()) {
      return ok(state);
    }
    AuthUser root = state.user(ROOT);
    if (root == null) {
      return failed(KvError.ROOT_USER_NOT_EXIST);
    }
    return root.hasRole(ROOT) ? ok(state.enable(tokenKey)) : failed(KvError.ROOT_ROLE_NOT_EXIST);
  }

  private Result initRoot(String hash, ByteString tokenKey) {
    if (state.hasEverBeenEnabled()) {
      return ok(state);
    }
    AuthUser old = state.user(ROOT);
    List<String> roles = old == null ? List.of() : old.roles();
    AuthState next =
        state.with(new AuthUser(ROOT, hash, false, roles, nextRevision()).withRole(ROOT));
    if (next.role(ROOT) == null) {
      next = next.with(new AuthRole(ROOT, List.of()));
    }
    return ok(next.enable(tokenKey));
  }

  // ---- users

  private Result addUser(String name, String hash) {
    if (name.isEmpty()) {
      return failed(KvError.USER_EMPTY);
    }
    if (state.user(name) != null) {
      return failed(KvError.USER_ALREADY_EXISTS);
    }
    if (isTooLong(name)) {
      return failed(KvError.AUTH_NAME_TOO_LONG);
    }
    if (state.users().size() >= AuthLimits.MAX_USERS) {
      return failed(KvError.TOO_MANY_USERS);
    }
    return ok(state.with(new AuthUser(name, hash, hash.isEmpty(), List.of(), nextRevision())));
  }

  private Result deleteUser(String name) {
    if (isProtected(name)) {
      return failed(KvError.INVALID_AUTH_MANAGEMENT);
    }
    return state.user(name) == null ? failed(KvError.USER_NOT_FOUND) : ok(state.withoutUser(name));
  }

  private Result changePassword(String name, String hash) {
    AuthUser user = state.user(name);
    if (user == null) {
      return failed(KvError.USER_NOT_FOUND);
    }
    String stored = user.noPassword() ? "" : hash;
    return ok(
        state.with(new AuthUser(name, stored, user.noPassword(), user.roles(), nextRevision())));
  }

  private Result grantRole(String name, String role) {
    AuthUser user = state.user(name);
    if (user == null) {
      return failed(KvError.USER_NOT_FOUND);
    }
    // The root role can be granted without having been added.
    if (!role.equals(ROOT) && state.role(role) == null) {
      return failed(KvError.ROLE_NOT_FOUND);
    }
    if (user.hasRole(role)) {
      return ok(state);
    }
    return user.roles().size() >= AuthLimits.MAX_ROLES_PER_USER
        ? failed(KvError.TOO_MANY_USER_ROLES)
        : ok(state.with(user.withRole(role)));
  }

  private Result revokeRole(String name, String role) {
    if (isProtected(name) && isProtected(role)) {
      return failed(KvError.INVALID_AUTH_MANAGEMENT);
    }
    AuthUser user = state.user(name);
    if (user == null) {
      return failed(KvError.USER_NOT_FOUND);
    }
    return user.hasRole(role)
        ? ok(state.with(user.withoutRole(role)))
        : failed(KvError.ROLE_NOT_GRANTED);
  }

  // ---- roles

  private Result addRole(String name) {
    if (name.isEmpty()) {
      return failed(KvError.ROLE_EMPTY);
    }
    if (state.role(name) != null) {
      return failed(KvError.ROLE_ALREADY_EXISTS);
    }
    if (isTooLong(name)) {
      return failed(KvError.AUTH_NAME_TOO_LONG);
    }
    return state.roles().size() >= AuthLimits.MAX_ROLES
        ? failed(KvError.TOO_MANY_ROLES)
        : ok(state.with(new AuthRole(name, List.of())));
  }

  private Result deleteRole(String name) {
    if (isProtected(name)) {
      return failed(KvError.INVALID_AUTH_MANAGEMENT);
    }
    return state.role(name) == null ? failed(KvError.ROLE_NOT_FOUND) : ok(state.withoutRole(name));
  }

  private Result grantPermission(String name, Permission permission) {
    if (!KeyRanges.isValid(permission)) {
      return failed(KvError.INVALID_AUTH_MANAGEMENT);
    }
    AuthRole role = state.role(name);
    if (role == null) {
      return failed(KvError.ROLE_NOT_FOUND);
    }
    List<Permission> next = permissionsExcept(role, permission.getKey(), permission.getRangeEnd());
    if (next.size() == role.permissions().size()) {
      if (next.size() >= AuthLimits.MAX_PERMISSIONS_PER_ROLE) {
        return failed(KvError.TOO_MANY_PERMISSIONS);
      }
      long bytes = state.roles().stream().mapToLong(AuthRole::permissionBytes).sum();
      if (bytes + AuthLimits.bytes(permission) > AuthLimits.MAX_PERMISSION_BYTES) {
        return failed(KvError.PERMISSIONS_TOO_LARGE);
      }
    }
    next.add(permission);
    return ok(state.with(new AuthRole(name, next)));
  }

  private Result revokePermission(String name, ByteString key, ByteString rangeEnd) {
    AuthRole role = state.role(name);
    if (role == null) {
      return failed(KvError.ROLE_NOT_FOUND);
    }
    List<Permission> next = permissionsExcept(role, key, rangeEnd);
    return next.size() == role.permissions().size()
        ? failed(KvError.PERMISSION_NOT_GRANTED)
        : ok(state.with(new AuthRole(name, next)));
  }

  private static List<Permission> permissionsExcept(
      AuthRole role, ByteString key, ByteString rangeEnd) {
    List<Permission> others = new ArrayList<>(role.permissions());
    others.removeIf(other -> other.getKey().equals(key) && other.getRangeEnd().equals(rangeEnd));
    return others;
  }

  /** Returns whether rule 1 protects the user or role with this name. */
  private boolean isProtected(String name) {
    return state.isEnabled() && name.equals(ROOT);
  }

  private static boolean isTooLong(String name) {
    return name.getBytes(UTF_8).length > AuthLimits.MAX_NAME_BYTES;
  }

  private long nextRevision() {
    return state.revision() + 1;
  }

  private static Result ok(AuthState next) {
    return new Result(next, null);
  }

  private Result failed(KvError error) {
    return new Result(state, error);
  }
}
