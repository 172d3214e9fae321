package dev.trimaran.raft.kv.auth;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A user of the store.
 *
 * @param passwordHash the bcrypt hash of the password, or the empty string if no password is valid
 * @param noPassword whether the user was created for client certificates only
 * @param roles the names of the user's roles, in {@link AuthState#NAME_ORDER}
 * @param passwordRevision the auth revision at which the user was created or the password last
 *     changed; logins from before this revision are invalid
 */
public record AuthUser(
    String name,
    String passwordHash,
    boolean noPassword,
    List<String> roles,
    long passwordRevision) {

  private static final Pattern BCRYPT_HASH =
      Pattern.compile("\\$2[abxy]?\\$(0[4-9]|[12][0-9]|3[01])\\$[./A-Za-z0-9]{53}");

  public AuthUser {
    roles = roles.stream().distinct().sorted(AuthState.NAME_ORDER).toList();
  }

  /** Returns whether the text has the form of a bcrypt hash, such as {@code $2a$10$...}. */
  public static boolean isBcryptHash(String text) {
    return BCRYPT_HASH.matcher(text).matches();
  }

  public boolean hasRole(String role) {
    return roles.contains(role);
  }

  AuthUser withRole(String role) {
    List<String> next = Stream.concat(roles.stream(), Stream.of(role)).toList();
    return new AuthUser(name, passwordHash, noPassword, next, passwordRevision);
  }

  AuthUser withoutRole(String role) {
    List<String> next = roles.stream().filter(other -> !other.equals(role)).toList();
    return new AuthUser(name, passwordHash, noPassword, next, passwordRevision);
  }

  /** Omits the hash, which would allow an offline search for the password. */
  @Override
  public String toString() {
    return "AuthUser[name=" + name + ", roles=" + roles + "]";
  }
}
