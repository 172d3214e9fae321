package dev.trimaran.benchmarks.cache.expiry;

import java.util.Arrays;

/**
 * The delays between the expiry times of a set of keys and their expiry notifications, in
 * milliseconds. If a notification never arrived, the time spent waiting for it is used as a lower
 * bound on its delay.
 */
final class Lags {

  private final double[] sorted;
  private final int arrived;

  private Lags(double[] sorted, int arrived) {
    this.sorted = sorted;
    this.arrived = arrived;
  }

  /**
   * Computes the delays. All times are in microseconds since the epoch.
   *
   * @param expiryTimes the expiry time of each key
   * @param events the arrival time of each notification, or 0 if it is missing
   * @param end the time at which waiting stopped
   */
  static Lags of(long[] expiryTimes, long[] events, long end) {
    double[] lags = new double[expiryTimes.length];
    int arrived = 0;
    for (int i = 0; i < lags.length; i++) {
      long event = events[i] == 0 ? end : events[i];
      arrived += events[i] == 0 ? 0 : 1;
      lags[i] = (event - expiryTimes[i]) / 1e3;
    }
    Arrays.sort(lags);
    return new Lags(lags, arrived);
  }

  /** Returns the number of notifications that arrived before the benchmark stopped waiting. */
  int arrived() {
    return arrived;
  }

  /** Returns the delay at the given quantile, where 1 is the maximum. */
  double atQuantile(double quantile) {
    return sorted[(int) Math.ceil(quantile * sorted.length) - 1];
  }
}
