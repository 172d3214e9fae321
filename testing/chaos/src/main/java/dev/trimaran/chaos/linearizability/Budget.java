package dev.trimaran.chaos.linearizability;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The resource limits of a linearizability search. If a limit is exceeded, the verdict is {@link
 * Verdict.Unknown}.
 *
 * @param configurations the maximum number of search states (configurations) stored per key; each
 *     takes about 200 bytes
 * @param time the timeout for checking the whole history
 */
public record Budget(long configurations, Duration time) {

  public static final Budget DEFAULT = new Budget(2_000_000, Duration.ofSeconds(60));

  public Budget {
    Checks.argument(configurations > 0, "a search needs at least one configuration");
    Checks.argument(time.isPositive(), "the timeout of a search must be positive");
  }
}
