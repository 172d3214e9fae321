package dev.trimaran.io.net;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * Limits of the network between nodes.
 *
 * @param maxFrameBytes the largest frame that is sent or accepted; a larger one is refused, and a
 *     peer that announces one is disconnected
 * @param maxQueuedBytes most bytes that may wait for one peer; beyond it frames are dropped
 * @param connectTimeout time limit to connect and to exchange hellos
 * @param stallTimeout how long a peer may send nothing, or receive nothing of the bytes that wait
 *     for it, before its connection is closed and made anew
 * @param firstRetry delay before the first attempt to reconnect; doubled for each further one
 * @param maxRetry longest delay between attempts
 */
public record NetworkLimits(
    int maxFrameBytes,
    int maxQueuedBytes,
    Duration connectTimeout,
    Duration stallTimeout,
    Duration firstRetry,
    Duration maxRetry) {

  /** 64 MiB frames, 128 MiB queued, 1 s to connect, 5 s stalled, retries from 10 to 500 ms. */
  public static final NetworkLimits DEFAULT =
      new NetworkLimits(
          64 << 20,
          128 << 20,
          Duration.ofSeconds(1),
          Duration.ofSeconds(5),
          Duration.ofMillis(10),
          Duration.ofMillis(500));

  public NetworkLimits {
    Checks.argument(maxFrameBytes >= 1024, "maxFrameBytes must be at least 1024");
    Checks.argument(
        maxQueuedBytes >= maxFrameBytes, "maxQueuedBytes must be at least maxFrameBytes");
    Checks.argument(connectTimeout.isPositive(), "connectTimeout must be positive");
    Checks.argument(stallTimeout.isPositive(), "stallTimeout must be positive");
    Checks.argument(firstRetry.isPositive(), "firstRetry must be positive");
    Checks.argument(maxRetry.compareTo(firstRetry) >= 0, "maxRetry must be at least firstRetry");
  }

  /** These limits with other sizes. */
  public NetworkLimits withSizes(int frameBytes, int queuedBytes) {
    return new NetworkLimits(
        frameBytes, queuedBytes, connectTimeout, stallTimeout, firstRetry, maxRetry);
  }
}
