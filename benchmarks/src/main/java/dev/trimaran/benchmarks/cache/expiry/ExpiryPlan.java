package dev.trimaran.benchmarks.cache.expiry;

import java.util.List;

/**
 * The settings of the expiry benchmark. The benchmark times the expiry of a set of probe keys while
 * the server also holds many background keys, which have a TTL of one hour.
 *
 * @param rounds the number of rounds. Each round measures every server once for each count in
 *     {@code others}
 * @param others the numbers of background keys to test with
 * @param probes the number of probe keys
 * @param spreadSeconds the period over which the expiry times of the probe keys are evenly
 *     distributed
 * @param windowSeconds how long to wait for notifications after the last expiry time
 */
public record ExpiryPlan(
    int rounds, List<Long> others, int probes, double spreadSeconds, double windowSeconds) {

  /** The TTL of the background keys, in seconds. */
  static final int BACKGROUND_TTL_SECONDS = 3_600;

  public ExpiryPlan {
    others = List.copyOf(others);
    if (rounds < 1 || others.isEmpty() || probes < 1) {
      throw new IllegalArgumentException(
          "--rounds and --probes must be at least 1, and --others must not be empty");
    }
    for (long count : others) {
      if (count < 0 || count > 999_999_999) {
        throw new IllegalArgumentException("--others must be from 0 to 999999999, not " + count);
      }
    }
    if (spreadSeconds <= 0 || windowSeconds <= 0) {
      throw new IllegalArgumentException("--spread and --window must be positive");
    }
    if (probes > 100_000) {
      throw new IllegalArgumentException("--probes must be from 1 to 100000, not " + probes);
    }
  }
}
