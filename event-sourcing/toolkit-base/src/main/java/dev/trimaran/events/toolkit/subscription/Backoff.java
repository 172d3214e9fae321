package dev.trimaran.events.toolkit.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.events.toolkit.log.Timeouts;
import java.time.Duration;

/**
 * An exponential backoff policy for transient failures.
 *
 * @param first the delay before the first retry, which doubles for each further retry
 * @param longest the maximum delay
 * @param attempts the maximum number of attempts, including the first; at least 1
 */
public record Backoff(Duration first, Duration longest, int attempts) {

  /** Retries indefinitely, with a delay that grows from 20 ms to 5 seconds. */
  public static final Backoff FOREVER =
      new Backoff(Duration.ofMillis(20), Duration.ofSeconds(5), Integer.MAX_VALUE);

  /** Never retries. */
  public static final Backoff NONE = new Backoff(Duration.ZERO, Duration.ZERO, 1);

  public Backoff {
    Checks.argument(attempts >= 1, "attempts must be at least 1");
    Checks.argument(
        !first.isNegative() && !longest.isNegative(), "retry delays must not be negative");
    first = Timeouts.clamp(first);
    longest = Timeouts.clamp(longest);
  }

  /** Returns whether to retry after the given number of failed attempts. */
  public boolean again(int failed) {
    return failed < attempts;
  }

  /** Returns the delay after the given number of failed attempts, which must be at least 1. */
  public Duration pause(int failed) {
    return new ExponentialBackoff(first, longest).pause(failed);
  }
}
