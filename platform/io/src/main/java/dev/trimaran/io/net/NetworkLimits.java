package dev.trimaran.io.net;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * Size limits and timeouts for the network between nodes.
 *
 * @param maxFrameBytes the maximum frame size. Sending a larger frame fails, and a peer that sends
 *     a larger frame is disconnected.
 * @param maxQueuedBytes the maximum size of one peer's send queue; frames that do not fit are
 *     dropped
 * @param connectTimeout the timeout for connecting and for the handshake. A network with TLS gives
 *     the handshake {@code stallTimeout} instead, if that is longer.
 * @param stallTimeout how long a connection may stall before it is closed and reopened. A
 *     connection is stalled if nothing is received from the peer, or if the peer does not accept
 *     any of the queued data.
 * @param firstRetry the delay before the first reconnect attempt; the delay doubles with each
 *     further attempt
 * @param maxRetry the maximum delay between reconnect attempts
 */
public record NetworkLimits(
    int maxFrameBytes,
    int maxQueuedBytes,
    Duration connectTimeout,
    Duration stallTimeout,
    Duration firstRetry,
    Duration maxRetry) {

  /**
   * The defaults: frames of 64 MiB, send queues of 128 MiB, a connect timeout of 1 s, a stall
   * timeout of 5 s, and reconnect delays from 10 to 500 ms.
   */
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

  /** Returns a copy with the given maximum frame size and send queue size. */
  public NetworkLimits withSizes(int frameBytes, int queuedBytes) {
    return new NetworkLimits(
        frameBytes, queuedBytes, connectTimeout, stallTimeout, firstRetry, maxRetry);
  }
}
