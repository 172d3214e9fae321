package dev.trimaran.raft.kv.api;

import dev.trimaran.base.Checks;
import java.time.Duration;
import java.util.Optional;

/**
 * One node's settings for authentication. Users, roles and whether authentication is enabled are
 * replicated state, and are changed through the {@code Auth} service.
 *
 * @param tokenTtl how long a token stays valid at this node without being used there
 * @param bcryptCost the base-2 logarithm of the number of bcrypt rounds for new passwords
 * @param initialRootPassword if present, and if authentication has never been enabled in the
 *     cluster, the node creates the user {@code root} with this password and enables authentication
 *     before it serves any request
 */
public record AuthConfig(Duration tokenTtl, int bcryptCost, Optional<String> initialRootPassword) {

  public static final int MIN_BCRYPT_COST = 4;
  public static final int MAX_BCRYPT_COST = 31;

  /** The defaults, which match etcd's. */
  public static final AuthConfig DEFAULT =
      new AuthConfig(Duration.ofMinutes(5), 10, Optional.empty());

  public AuthConfig {
    Checks.argument(tokenTtl.isPositive(), "tokenTtl must be positive");
    Checks.argument(
        bcryptCost >= MIN_BCRYPT_COST && bcryptCost <= MAX_BCRYPT_COST,
        "bcryptCost must be between 4 and 31");
    Checks.argument(
        initialRootPassword.filter(String::isEmpty).isEmpty(),
        "initialRootPassword must not be empty");
  }

  @Override
  public String toString() {
    return "AuthConfig[tokenTtl=%s, bcryptCost=%s, initialRootPassword=%s]"
        .formatted(tokenTtl, bcryptCost, initialRootPassword.isPresent() ? "(hidden)" : "(none)");
  }
}
