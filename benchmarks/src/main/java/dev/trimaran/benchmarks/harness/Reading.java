package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.load.LoadResult;

/**
 * The result of running a load for one measurement. A latency is NaN if it was not measured.
 *
 * @param perSecond the successful requests or events per second
 * @param firstError the first error, or empty if there was none
 */
public record Reading(
    double perSecond, double p50Ms, double p99Ms, long errors, String firstError) {

  /** Converts a result in which each call handled {@code unitsPerCall} requests or events. */
  public static Reading of(LoadResult load, int unitsPerCall) {
    return new Reading(
        load.perSecond() * unitsPerCall,
        millis(load, 50),
        millis(load, 99),
        load.errors(),
        load.firstError());
  }

  private static double millis(LoadResult load, double percentile) {
    return load.good() == 0 ? Double.NaN : load.micros().getValueAtPercentile(percentile) / 1e3;
  }
}
