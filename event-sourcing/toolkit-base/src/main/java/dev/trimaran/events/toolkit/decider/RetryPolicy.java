package dev.trimaran.events.toolkit.decider;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * How often a command is decided again after a conflict with another writer.
 *
 * @param attempts in all, at least 1
 * @param first the longest pause before the second attempt; it doubles each time
 * @param longest the limit of all pauses
 */
public record RetryPolicy(int attempts, Duration first, Duration longest) {

  public static final RetryPolicy DEFAULT =
      new RetryPolicy(20, Duration.ofMillis(1), Duration.ofMillis(100));

  /** No second attempt: the first conflict is an exception. */
  public static final RetryPolicy NONE = new RetryPolicy(1, Duration.ZERO, Duration.ZERO);

  public RetryPolicy {
    Checks.argument(attempts >= 1, "attempts must be at least 1");
    Checks.argument(
        !first.isNegative() && !longest.isNegative(), "retry delays must not be negative");
  }

  /** A random pause, so that two writers that have met do not meet again. */
  Duration pause(int failed, RandomGenerator random) {
    long nanos = new Backoff(first, longest, attempts).pause(failed).toNanos();
    return Duration.ofNanos(nanos == 0 ? 0 : random.nextLong(nanos));
  }
}
