package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.base.Checks;
import dev.trimaran.raft.client.auth.Permission;

/**
 * A change of the auth state, as it is written to the log. A change can hold a bcrypt hash but
 * never a password. The changes that hold a secret omit it from {@code toString}.
 */
public sealed interface AuthChange {

  /**
   * Turns Auth on. Has no effect if Auth is already on.
   *
   * @param tokenKey {@link AuthState#TOKEN_KEY_BYTES} bytes from a secure random generator
   */
  record Enable(ByteString tokenKey) implements AuthChange {

    public Enable {
      checkTokenKey(tokenKey);
    }

    @Override
    public String toString() {
      return "Enable";
    }
  }

  /** Turns Auth off and discards the token key. Users and roles remain. */
  record Disable() implements AuthChange {}

  /**
   * Sets the token key if Auth is on and has no key, which is the case after a restore or a
   * recovery. Nodes propose this change themselves, so it needs no user.
   *
   * @param tokenKey {@link AuthState#TOKEN_KEY_BYTES} bytes from a secure random generator
   */
  record InitTokenKey(ByteString tokenKey) implements AuthChange {

    public InitTokenKey {
      checkTokenKey(tokenKey);
    }

    @Override
    public String toString() {
      return "InitTokenKey";
    }
  }

  /**
   * Gives the user {@code root} this password and the root role, and turns Auth on, in one step.
   * Has no effect if Auth has ever been on. Nodes propose this change for a configured initial
   * password, so it needs no user.
   *
   * @param passwordHash a {@linkplain AuthUser#isBcryptHash bcrypt hash}
   * @param tokenKey {@link AuthState#TOKEN_KEY_BYTES} bytes from a secure random generator
   */
  record InitRoot(String passwordHash, ByteString tokenKey) implements AuthChange {

    public InitRoot {
      Checks.argument(AuthUser.isBcryptHash(passwordHash), "passwordHash must be a bcrypt hash");
      checkTokenKey(tokenKey);
    }

    @Override
    public String toString() {
      return "InitRoot";
    }
  }

  /**
   * Adds a user.
   *
   * @param passwordHash a {@linkplain AuthUser#isBcryptHash bcrypt hash}, or the empty string for a
   *     user who authenticates only with a client certificate
   */
  record AddUser(String user, String passwordHash) implements AuthChange {

    public AddUser {
      Checks.argument(
          passwordHash.isEmpty() || AuthUser.isBcryptHash(passwordHash),
          "passwordHash must be empty or a bcrypt hash");
    }

    @Override
    public String toString() {
      return "AddUser[user=" + user + "]";
    }
  }

  record DeleteUser(String user) implements AuthChange {}

  /**
   * Replaces a user's password and invalidates the user's tokens. As in etcd, a user who was
   * created without a password does not get one.
   *
   * @param passwordHash a {@linkplain AuthUser#isBcryptHash bcrypt hash}
   */
  record ChangePassword(String user, String passwordHash) implements AuthChange {

    public ChangePassword {
      Checks.argument(AuthUser.isBcryptHash(passwordHash), "passwordHash must be a bcrypt hash");
    }

    @Override
    public String toString() {
      return "ChangePassword[user=" + user + "]";
    }
  }

  record GrantRole(String user, String role) implements AuthChange {}

  record RevokeRole(String user, String role) implements AuthChange {}

  record AddRole(String role) implements AuthChange {}

  record DeleteRole(String role) implements AuthChange {}

  /** Adds a permission, or replaces the role's permission for the same key and range end. */
  record GrantPermission(String role, Permission permission) implements AuthChange {}

  /** Removes the permission that has exactly this key and range end. */
  record RevokePermission(String role, ByteString key, ByteString rangeEnd) implements AuthChange {}

  private static void checkTokenKey(ByteString key) {
    Checks.argument(
        key.size() == AuthState.TOKEN_KEY_BYTES, "tokenKey must have TOKEN_KEY_BYTES bytes");
  }
}
