package dev.trimaran.events.client.failover;

import dev.trimaran.base.retry.ExponentialBackoff;
import io.grpc.Deadline;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rules for retrying a call. A call proceeds in rounds, and each round tries every node once,
 * without pauses.
 *
 * @param isRetryable decides after each failed attempt whether another node may be tried
 * @param followsLeader whether to also try a leader that a follower names in its error
 * @param pauses the pauses between rounds, to which jitter is added
 * @param deadline the end of further rounds, or null if there is only one round
 */
public record RetryPolicy(
    Predicate<CallFailure> isRetryable,
    boolean followsLeader,
    ExponentialBackoff pauses,
    @Nullable Deadline deadline) {

  /** Returns a policy that tries each node at most once. */
  public static RetryPolicy oneRound(Predicate<CallFailure> isRetryable) {
    return new RetryPolicy(isRetryable, false, ExponentialBackoff.FAILOVER, null);
  }

  /** Returns a policy that repeats its rounds until a deadline. */
  public static RetryPolicy repeating(
      Predicate<CallFailure> isRetryable, ExponentialBackoff pauses, Deadline deadline) {
    return new RetryPolicy(isRetryable, false, pauses, deadline);
  }

  /** Returns this policy for a request that only the leader serves. */
  public RetryPolicy followingLeader() {
    return new RetryPolicy(isRetryable.or(CallFailure::isNotLeader), true, pauses, deadline);
  }
}
