package dev.trimaran.events.node.access;

import dev.trimaran.events.core.model.StreamState;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Protects a new store, whose default password of {@code admin} everybody knows. While {@code
 * admin} has it, calls from other machines are refused; later, calls from there with that password
 * are. This machine is admitted, so that somebody can change the password. Blocks.
 */
final class DefaultPassword {

  private final Users users;
  private final Authenticator authenticator;

  /** The cached result for the last known hash of {@code admin}, because hashing takes long. */
  private record CheckedPassword(PasswordHash hash, boolean isDefault) {}

  private volatile @Nullable CheckedPassword known;

  DefaultPassword(Users users, Authenticator authenticator) {
    this.users = users;
    this.authenticator = authenticator;
  }

  /** Whether {@code admin} still has the default password. */
  boolean isStillThere() throws IOException {
    Users.Found found = users.find(Users.ADMIN);
    User admin = found.user();
    if (admin == null || found.state().kind() == StreamState.Kind.ABSENT) {
      return admin != null; // as in every new store
    }
    CheckedPassword before = known;
    if (before == null || !before.hash().equals(admin.password())) {
      before =
          new CheckedPassword(admin.password(), admin.password().matches(Users.FIRST_PASSWORD));
      known = before;
    }
    return before.isDefault();
  }

  /** Whether {@code admin} is enabled and has the default password. */
  boolean isInUse() throws IOException {
    User admin = users.find(Users.ADMIN).user();
    return admin != null && !admin.disabled() && isStillThere();
  }

  /** Whether a header {@code authorization} has the default password. */
  boolean isIn(@Nullable String authorization) {
    return authorization != null
        && authenticator.password(authorization).equals(Users.FIRST_PASSWORD);
  }

  /**
   * Checks where a call comes from.
   *
   * @param from null when the address is unknown
   * @param to the address of this machine that was called; null when it is unknown
   * @throws StatusRuntimeException when it comes from another machine and is refused
   */
  void check(
      @Nullable SocketAddress from, @Nullable SocketAddress to, @Nullable String authorization) {
    if (isThisMachine(from, to)) {
      return;
    }
    try {
      if (isInUse()) {
        throw refused(
            "this event store rejects remote clients until the default password of admin is"
                + " changed; start a node with --events-admin-password-file, or change the password"
                + " from a node's own machine");
      }
    } catch (IOException e) {
      throw Status.UNAVAILABLE
          .withDescription("cannot read the user accounts: " + e.getMessage())
          .asRuntimeException();
    }
    if (isIn(authorization)) {
      throw refused(
          "remote clients cannot log in with the default password; change the password first");
    }
  }

  /** A machine that calls one of its own addresses calls from the same one. */
  private static boolean isThisMachine(@Nullable SocketAddress from, @Nullable SocketAddress to) {
    return from instanceof InetSocketAddress caller
        && (caller.getAddress().isLoopbackAddress()
            || to instanceof InetSocketAddress own && caller.getAddress().equals(own.getAddress()));
  }

  private static StatusRuntimeException refused(String why) {
    return Status.UNAUTHENTICATED.withDescription(why).asRuntimeException();
  }
}
