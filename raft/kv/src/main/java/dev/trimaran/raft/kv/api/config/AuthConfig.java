package dev.trimaran.raft.kv.api.config;

import dev.trimaran.base.Checks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * One node's settings for authentication. Users, roles and whether authentication is enabled are
 * replicated state, and are changed through the {@code Auth} service.
 *
 * @param tokenTtl how long a token stays valid at this node without being used there
 * @param bcryptCost the base-2 logarithm of the number of bcrypt rounds for new passwords
 * @param certificateUsers whether the common name of a verified client certificate identifies the
 *     user of a request without a token
 * @param initialRootPassword if present, and if authentication has never been enabled in the
 *     cluster, the node creates the user {@code root} with this password and enables authentication
 *     before it serves any request
 */
public record AuthConfig(
    Duration tokenTtl,
    int bcryptCost,
    boolean certificateUsers,
    Optional<String> initialRootPassword) {

  public static final int MIN_BCRYPT_COST = 4;
  public static final int MAX_BCRYPT_COST = 31;

  /** The maximum length of a password in UTF-8. bcrypt would ignore any further bytes. */
  public static final int MAX_PASSWORD_BYTES = 72;

  /** The defaults. The TTL and the cost match etcd's. */
  public static final AuthConfig DEFAULT =
      new AuthConfig(Duration.ofMinutes(5), 10, true, Optional.empty());

  public AuthConfig {
    Checks.argument(tokenTtl.isPositive(), "tokenTtl must be positive");
    Checks.argument(
        bcryptCost >= MIN_BCRYPT_COST && bcryptCost <= MAX_BCRYPT_COST,
        "bcryptCost must be between 4 and 31");
    Checks.argument(
        initialRootPassword.stream()
            .mapToInt(password -> password.getBytes(StandardCharsets.UTF_8).length)
            .allMatch(length -> length > 0 && length <= MAX_PASSWORD_BYTES),
        "the initial root password must have between 1 and 72 bytes");
  }

  @Override
  public String toString() {
    return "AuthConfig[tokenTtl=%s, bcryptCost=%s, certificateUsers=%s, initialRootPassword=%s]"
        .formatted(
            tokenTtl,
            bcryptCost,
            certificateUsers,
            initialRootPassword.isPresent() ? "(hidden)" : "(none)");
  }
}
