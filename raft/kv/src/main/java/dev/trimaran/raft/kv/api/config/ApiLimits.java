package dev.trimaran.raft.kv.api.config;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The limits of the API. The defaults match etcd's.
 *
 * @param maxRequestBytes the maximum size of a replicated write; a larger write fails with {@code
 *     request is too large}
 * @param maxTxnOps the maximum number of comparisons in a transaction, and also the maximum number
 *     of operations in each of its two branches; a larger transaction fails with {@code too many
 *     operations in txn request}
 * @param quotaBytes the store size at which writes are rejected and the NOSPACE alarm is raised
 * @param electionTimeout the Raft election timeout; the minimum lease TTL is 1.5 times this value,
 *     rounded up to whole seconds
 * @param progressInterval the interval between progress notifications for an idle watch; all
 *     watches on one gRPC stream share a timer
 */
public record ApiLimits(
    int maxRequestBytes,
    int maxTxnOps,
    long quotaBytes,
    Duration electionTimeout,
    Duration progressInterval) {

  /** The number of bytes by which a gRPC message may exceed {@link #maxRequestBytes}. */
  public static final int GRPC_OVERHEAD_BYTES = 512 << 10;

  /** The maximum lease TTL in seconds. A longer TTL fails with {@code too large lease TTL}. */
  public static final long MAX_LEASE_TTL_SECONDS = 9_000_000_000L;

  public static final ApiLimits DEFAULT =
      new ApiLimits(1_572_864, 128, 2L << 30, Duration.ofSeconds(1), Duration.ofMinutes(10));

  public ApiLimits {
    Checks.argument(maxRequestBytes > 0, "maxRequestBytes must be positive");
    Checks.argument(maxTxnOps > 0, "maxTxnOps must be positive");
    Checks.argument(quotaBytes > 0, "quotaBytes must be positive");
    Checks.argument(electionTimeout.isPositive(), "electionTimeout must be positive");
    Checks.argument(
        progressInterval.compareTo(Duration.ofMillis(100)) >= 0,
        "progressInterval must be at least 100 ms");
  }

  /** Returns the minimum lease TTL in seconds. */
  public long minLeaseTtlSeconds() {
    return Math.ceilDiv(3 * electionTimeout.toMillis(), 2_000);
  }

  /** Returns how long a request may wait for a leader: five seconds plus two election timeouts. */
  public Duration requestTimeout() {
    return Duration.ofSeconds(5).plus(electionTimeout.multipliedBy(2));
  }

  /** Returns the size of the largest gRPC message that the server accepts. */
  public int maxMessageBytes() {
    return maxRequestBytes + GRPC_OVERHEAD_BYTES;
  }
}
