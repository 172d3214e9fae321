package dev.trimaran.raft.kv.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.base.Checks;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The store's users and roles at one position in the log. Instances are immutable. {@link Access}
 * decides what a caller may do, and {@link AuthTransitions} computes the next state.
 */
public final class AuthState {

  /**
   * The name of the user that must exist while Auth is on, and of the role that may do anything.
   */
  public static final String ROOT = "root";

  /** The length of the key that signs tokens. */
  public static final int TOKEN_KEY_BYTES = 32;

  /** The order of the names' UTF-8 bytes, in which etcd lists and stores users and roles. */
  public static final Comparator<String> NAME_ORDER = AuthState::compareCodePoints;

  /** The auth revision of a new store, as in etcd. */
  public static final long FIRST_REVISION = 1;

  /** Whether clients must authenticate. Snapshots store the ordinal. */
  public enum Mode {
    NEVER_ENABLED,
    ENABLED,
    /** Turned off by an administrator, which {@link AuthChange.InitRoot} must not undo. */
    DISABLED
  }

  /** The state of a store that has never had a user or a role. */
  public static final AuthState UNUSED =
      new AuthState(
          Mode.NEVER_ENABLED,
          FIRST_REVISION,
          ByteString.EMPTY,
          new TreeMap<>(NAME_ORDER),
          new TreeMap<>(NAME_ORDER));

  /** If ENABLED, the user {@link #ROOT} exists and has the role {@link #ROOT}. */
  private final Mode mode;

  /** At least {@link #FIRST_REVISION}, and at least the password revision of every user. */
  private final long revision;

  /** Empty, or {@link #TOKEN_KEY_BYTES} long. Always empty while Auth is off. */
  private final ByteString tokenKey;

  private final SortedMap<String, AuthUser> users;
  private final SortedMap<String, AuthRole> roles;

  /** Takes over the maps, which must never be modified afterwards. */
  private AuthState(
      Mode mode,
      long revision,
      ByteString tokenKey,
      SortedMap<String, AuthUser> users,
      SortedMap<String, AuthRole> roles) {
    this.mode = mode;
    this.revision = revision;
    this.tokenKey = tokenKey;
    this.users = users;
    this.roles = roles;
    check();
  }

  private void check() {
    AuthUser root = users.get(ROOT);
    Checks.that(!isEnabled() || (root != null && root.hasRole(ROOT)), "Auth needs the root user");
    Checks.that(revision >= FIRST_REVISION, "the auth revision must be positive");
    Checks.that(
        tokenKey.isEmpty() || (isEnabled() && tokenKey.size() == TOKEN_KEY_BYTES),
        "a token key must be complete, and exists only while Auth is on");
  }

  /**
   * Returns a state without a token key.
   *
   * @param mode if ENABLED, {@code users} must contain the root user with the root role
   */
  public static AuthState of(
      Mode mode, long revision, Collection<AuthUser> users, Collection<AuthRole> roles) {
    SortedMap<String, AuthUser> usersByName = new TreeMap<>(NAME_ORDER);
    for (AuthUser user : users) {
      Checks.that(user.passwordRevision() <= revision, "a password must not be from the future");
      usersByName.put(user.name(), user);
    }
    SortedMap<String, AuthRole> rolesByName = new TreeMap<>(NAME_ORDER);
    roles.forEach(role -> rolesByName.put(role.name(), role));
    return new AuthState(mode, revision, ByteString.EMPTY, usersByName, rolesByName);
  }

  /** Returns whether clients must authenticate. */
  public boolean isEnabled() {
    return mode == Mode.ENABLED;
  }

  /** Returns whether Auth is on, or has been on and was turned off. */
  public boolean hasEverBeenEnabled() {
    return mode != Mode.NEVER_ENABLED;
  }

  Mode mode() {
    return mode;
  }

  /** Returns whether the store has ever had a user or a role. */
  public boolean isUsed() {
    return revision > FIRST_REVISION || !users.isEmpty() || !roles.isEmpty();
  }

  /**
   * Returns the auth revision. As in etcd, each change of a user or a role increments it, and so
   * does disabling Auth. Enabling Auth does not.
   */
  public long revision() {
    return revision;
  }

  /**
   * Returns the secret key that signs tokens. The key is empty while Auth is off. It is also empty
   * after a restore or a recovery, until an {@link AuthChange.InitTokenKey} has been applied. No
   * token is valid while the key is empty.
   */
  public ByteString tokenKey() {
    return tokenKey;
  }

  public @Nullable AuthUser user(String name) {
    return users.get(name);
  }

  public @Nullable AuthRole role(String name) {
    return roles.get(name);
  }

  /** Returns all users, in {@link #NAME_ORDER}. */
  public Collection<AuthUser> users() {
    return Collections.unmodifiableCollection(users.values());
  }

  /** Returns all roles, in {@link #NAME_ORDER}. */
  public Collection<AuthRole> roles() {
    return Collections.unmodifiableCollection(roles.values());
  }

  /** Returns this state without its token key, which invalidates all tokens. */
  public AuthState withoutTokenKey() {
    return tokenKey.isEmpty() ? this : withTokenKey(ByteString.EMPTY);
  }

  AuthState withTokenKey(ByteString key) {
    return new AuthState(mode, revision, key, users, roles);
  }

  AuthState enable(ByteString key) {
    return new AuthState(Mode.ENABLED, revision, key, users, roles);
  }

  AuthState disable() {
    return new AuthState(Mode.DISABLED, revision + 1, ByteString.EMPTY, users, roles);
  }

  AuthState with(AuthUser user) {
    SortedMap<String, AuthUser> next = new TreeMap<>(users);
    next.put(user.name(), user);
    return new AuthState(mode, revision + 1, tokenKey, next, roles);
  }

  AuthState with(AuthRole role) {
    SortedMap<String, AuthRole> next = new TreeMap<>(roles);
    next.put(role.name(), role);
    return new AuthState(mode, revision + 1, tokenKey, users, next);
  }

  AuthState withoutUser(String name) {
    SortedMap<String, AuthUser> next = new TreeMap<>(users);
    next.remove(name);
    return new AuthState(mode, revision + 1, tokenKey, next, roles);
  }

  /** Also revokes the role from all users, who would otherwise gain a new role of the same name. */
  AuthState withoutRole(String name) {
    SortedMap<String, AuthRole> nextRoles = new TreeMap<>(roles);
    nextRoles.remove(name);
    SortedMap<String, AuthUser> nextUsers = new TreeMap<>(users);
    nextUsers.replaceAll((key, user) -> user.hasRole(name) ? user.withoutRole(name) : user);
    return new AuthState(mode, revision + 1, tokenKey, nextUsers, nextRoles);
  }

  private static int compareCodePoints(String a, String b) {
    int at = 0;
    while (at < a.length() && at < b.length()) {
      int codePoint = a.codePointAt(at);
      if (codePoint != b.codePointAt(at)) {
        return Integer.compare(codePoint, b.codePointAt(at));
      }
      at += Character.charCount(codePoint);
    }
    return Integer.compare(a.length(), b.length());
  }
}
