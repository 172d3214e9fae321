package dev.trimaran.simulation;

import dev.trimaran.base.Checks;

/**
 * The delay and fault rates for one direction of a simulated link between two nodes. A frame is one
 * network message.
 *
 * @param minDelayNanos the minimum delay of a frame
 * @param maxDelayNanos the maximum delay of a frame; delays are uniformly distributed
 * @param loss the probability that a frame is lost
 * @param duplication the probability that a frame arrives twice
 * @param reordering the probability that a frame is exempt from in-order delivery, so that it can
 *     overtake or be overtaken by other frames
 */
public record LinkSettings(
    long minDelayNanos, long maxDelayNanos, double loss, double duplication, double reordering) {

  /** A healthy data center network: delays of 0.1 to 0.5 ms, and no loss or reordering. */
  public static final LinkSettings CALM = new LinkSettings(100_000, 500_000, 0, 0, 0);

  public LinkSettings {
    Checks.argument(
        minDelayNanos >= 0 && maxDelayNanos >= minDelayNanos,
        "minDelayNanos must be between 0 and maxDelayNanos");
    Checks.argument(isProbability(loss), "loss must be between 0 and 1");
    Checks.argument(isProbability(duplication), "duplication must be between 0 and 1");
    Checks.argument(isProbability(reordering), "reordering must be between 0 and 1");
  }

  private static boolean isProbability(double value) {
    return value >= 0 && value <= 1;
  }

  /** Returns a copy with the given delay range, in nanoseconds. */
  public LinkSettings withDelay(long min, long max) {
    return new LinkSettings(min, max, loss, duplication, reordering);
  }

  /** Returns a copy with the given probability of loss. */
  public LinkSettings withLoss(double probability) {
    return new LinkSettings(minDelayNanos, maxDelayNanos, probability, duplication, reordering);
  }

  /** Returns a copy with the given probability of duplication. */
  public LinkSettings withDuplication(double probability) {
    return new LinkSettings(minDelayNanos, maxDelayNanos, loss, probability, reordering);
  }

  /** Returns a copy with the given probability of reordering. */
  public LinkSettings withReordering(double probability) {
    return new LinkSettings(minDelayNanos, maxDelayNanos, loss, duplication, probability);
  }
}
