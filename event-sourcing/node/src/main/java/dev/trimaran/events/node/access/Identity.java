package dev.trimaran.events.node.access;

import dev.trimaran.events.node.model.Caller;
import io.grpc.Context;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The caller of a request.
 *
 * @param login the user's name; null for a caller without credentials
 * @param roles the roles to which access control lists can grant permissions. They include the
 *     user's groups and login name
 */
public record Identity(@Nullable String login, Set<String> roles) {

  /** The role of administrators, who have all permissions. */
  public static final String ADMINS = "$admins";

  /** The role of operators, who may manage nodes and consumer groups. */
  public static final String OPS = "$ops";

  /** The role of all authenticated users. */
  public static final String ALL = "$all";

  /** A caller without credentials. */
  public static final Identity ANONYMOUS = new Identity(null, Set.of());

  /** The identity of every caller when authentication is disabled. */
  public static final Identity ANY_ADMIN = new Identity("admin", Set.of(ADMINS, ALL));

  private static final Context.Key<Identity> KEY = Context.keyWithDefault("identity", ANONYMOUS);

  public Identity {
    roles = Set.copyOf(roles);
  }

  static Identity of(User user) {
    Set<String> roles = new HashSet<>(user.groups());
    roles.add(user.login());
    roles.add(ALL);
    return new Identity(user.login(), roles);
  }

  /** Returns the caller in the current gRPC context. */
  public static Identity current() {
    return KEY.get();
  }

  Context attachTo(Context context) {
    return context.withValue(KEY, this).withValue(Caller.NAME, login == null ? "" : login);
  }

  boolean isAdmin() {
    return roles.contains(ADMINS);
  }

  /** Describes the caller for use in error messages. */
  String name() {
    return login == null ? "an anonymous caller" : "the user " + login;
  }
}
