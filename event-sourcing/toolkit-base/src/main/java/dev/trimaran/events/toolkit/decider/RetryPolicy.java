package dev.trimaran.events.toolkit.decider;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Controls how a command is retried after a conflict with a concurrent writer. The delay before
 * each retry is random, up to a bound that doubles with every attempt.
 *
 * @param attempts the maximum number of attempts, including the first; at least 1
 * @param first the upper bound of the delay before the first retry
 * @param longest the maximum delay before any retry
 */
public record RetryPolicy(int attempts, Duration first, Duration longest) {

  /** The default policy: 20 attempts, with a delay bound that grows from 1 ms to 100 ms. */
  public static final RetryPolicy DEFAULT =
      new RetryPolicy(20, Duration.ofMillis(1), Duration.ofMillis(100));

  /** A policy without retries. The first conflict throws a {@link ConflictException}. */
  public static final RetryPolicy NONE = new RetryPolicy(1, Duration.ZERO, Duration.ZERO);

  public RetryPolicy {
    Checks.argument(attempts >= 1, "attempts must be at least 1");
    Checks.argument(
        !first.isNegative() && !longest.isNegative(), "retry delays must not be negative");
  }

  /** Returns a random delay, so that two conflicting writers are unlikely to conflict again. */
  Duration pause(int failedAttempts, RandomGenerator random) {
    long nanos = new Backoff(first, longest, attempts).pause(failedAttempts).toNanos();
    return Duration.ofNanos(nanos == 0 ? 0 : random.nextLong(nanos));
  }
}
