package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;

/**
 * The pace of the protocol.
 *
 * @param probeIntervalMs a member begins a probe this often, and each probe lasts this long
 * @param probeTimeoutMs how long it waits for an ack before it asks relays
 * @param gossipIntervalMs how often it sends rumours that no probe has carried
 * @param pushPullIntervalMs how often it exchanges all it knows, in a cluster of up to 32
 * @param suspicionProbes the shortest suspicion in probe intervals, in a cluster of up to 10
 */
public record GossipTimes(
    long probeIntervalMs,
    long probeTimeoutMs,
    long gossipIntervalMs,
    long pushPullIntervalMs,
    int suspicionProbes) {

  /** The defaults of HashiCorp's memberlist for a local network. */
  public static final GossipTimes LAN = new GossipTimes(1_000, 500, 200, 30_000, 4);

  public GossipTimes {
    Checks.argument(
        probeTimeoutMs >= 2 && probeTimeoutMs < probeIntervalMs,
        "the probe timeout must be at least 2 ms and shorter than the probe interval");
    Checks.argument(
        gossipIntervalMs > 0 && pushPullIntervalMs > 0 && suspicionProbes > 0,
        "the gossip intervals and the suspicion period must be positive");
  }

  /** A longer time between two calls means that this member did not run. */
  long longestStepMs() {
    return probeTimeoutMs / 2;
  }

  /** A relay gives up early enough for its nack to arrive before the probe ends. */
  long nackAfterMs() {
    return (probeIntervalMs - probeTimeoutMs) * 4 / 5;
  }

  /** It grows like the time that a refutation needs to reach all members. */
  long shortestSuspicionMs(int members) {
    return (long) (suspicionProbes * probeIntervalMs * Math.max(1, StrictMath.log10(members)));
  }

  /** A larger cluster has more to exchange, so each doubling beyond 32 adds one interval. */
  long pushPullAfterMs(int members) {
    int doublings = Integer.SIZE - Integer.numberOfLeadingZeros((members - 1) / 32);
    return pushPullIntervalMs * (1 + doublings);
  }
}
