package dev.trimaran.events.toolkit.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Timeouts;
import java.time.Duration;

/**
 * The pauses and the number of attempts when something fails temporarily.
 *
 * @param first pause; it doubles from then on
 * @param longest the limit of all pauses
 * @param attempts in all, at least 1; then the failure is reported
 */
public record Backoff(Duration first, Duration longest, int attempts) {

  /** Tries without end, finally every 5 seconds. */
  public static final Backoff FOREVER =
      new Backoff(Duration.ofMillis(20), Duration.ofSeconds(5), Integer.MAX_VALUE);

  /** Reports the first failure. */
  public static final Backoff NONE = new Backoff(Duration.ZERO, Duration.ZERO, 1);

  public Backoff {
    Checks.argument(attempts >= 1, "attempts must be at least 1");
    Checks.argument(
        !first.isNegative() && !longest.isNegative(), "retry delays must not be negative");
    first = Timeouts.clamp(first);
    longest = Timeouts.clamp(longest);
  }

  /** Whether to try again after so many failures. */
  public boolean again(int failed) {
    return failed < attempts;
  }

  /** The pause after so many failures, from 1. */
  public Duration pause(int failed) {
    int doublings = Math.min(failed - 1, 30);
    return first.toNanos() < longest.toNanos() >> doublings
        ? Duration.ofNanos(first.toNanos() << doublings)
        : longest;
  }
}
