package dev.trimaran.cache.cluster.gossip;

import dev.trimaran.base.Checks;

/**
 * The timing parameters of the protocol. Shorter times detect failures sooner, but send more
 * messages and suspect slow members more often.
 *
 * @param probeIntervalMs the time between the starts of two probes, which is also how long a probe
 *     lasts
 * @param probeTimeoutMs how long a prober waits for a direct ack before it asks relays
 * @param gossipIntervalMs the time between two rounds of messages that only carry rumors
 * @param pushPullIntervalMs the time between two full state exchanges, in a cluster of up to 32
 *     members
 * @param suspicionProbes the minimum suspicion timeout in probe intervals, in a cluster of up to 10
 *     members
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

  /**
   * Returns the longest gap between two calls that does not count as a pause. At half the probe
   * timeout, a single undetected pause cannot make a probe time out.
   */
  long maxStepMs() {
    return probeTimeoutMs / 2;
  }

  /**
   * Returns when a relay sends a nack: after 80% of the indirect phase of a probe, as in Lifeguard.
   * The remaining 20% lets the nack reach the prober before the probe ends.
   */
  long nackAfterMs() {
    return (probeIntervalMs - probeTimeoutMs) * 4 / 5;
  }

  /**
   * Returns the minimum suspicion timeout: {@code suspicionProbes * probeInterval * max(1,
   * log10(members))}. It grows logarithmically, like the time that a refutation needs to reach all
   * members. With {@link #LAN}, it is 4 s for up to 10 members and 8 s for 100.
   */
  long minSuspicionMs(int members) {
    return (long) (suspicionProbes * probeIntervalMs * Math.max(1, StrictMath.log10(members)));
  }

  /**
   * Returns the time between two push-pulls: {@code pushPullInterval * (1 + ceil(log2(members /
   * 32)))} above 32 members. The state to exchange grows with the cluster, so larger clusters trade
   * slower repair for less bandwidth.
   */
  long pushPullAfterMs(int members) {
    int doublings = Integer.SIZE - Integer.numberOfLeadingZeros((members - 1) / 32);
    return pushPullIntervalMs * (1 + doublings);
  }
}
