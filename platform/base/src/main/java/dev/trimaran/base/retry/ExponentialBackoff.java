package dev.trimaran.base.retry;

import dev.trimaran.base.Durations;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Pauses that start at {@code first} and double with each failure, up to {@code max}. */
public record ExponentialBackoff(Duration first, Duration max) {

  /** The pauses between the rounds of a call. They are short compared with an election. */
  public static final ExponentialBackoff FAILOVER =
      new ExponentialBackoff(Duration.ofMillis(10), Duration.ofMillis(250));

  /** Returns the pause after the given number of failures, which must be at least 1. */
  public Duration pause(long failures) {
    long doublings = Math.min(failures - 1, 30);
    long nanos = Durations.nanos(first);
    return nanos < Durations.nanos(max) >> doublings ? Duration.ofNanos(nanos << doublings) : max;
  }

  /**
   * Returns the {@link #pause}, randomly shortened by up to half but not below {@code first}, so
   * that clients that failed together do not retry together.
   */
  public long jitteredNanos(long failures, RandomGenerator random) {
    long upper = Durations.nanos(pause(failures));
    long lower = Math.clamp(Durations.nanos(first), upper / 2, upper);
    return random.nextLong(lower, upper + 1);
  }
}
