package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.load.LoadResult;

/**
 * The result of running a load for one measurement. A value is NaN if it was not measured.
 *
 * @param perSecond the successful requests or events per second
 * @param firstError the first error, or empty if there was none
 * @param requests the number of successful requests or events
 * @param roundTrips the round trips for each unit of work that the suite names
 */
public record Reading(
    double perSecond,
    double p50Ms,
    double p99Ms,
    long errors,
    String firstError,
    double requests,
    double roundTrips) {

  public Reading(double perSecond, double p50Ms, double p99Ms, long errors, String firstError) {
    this(perSecond, p50Ms, p99Ms, errors, firstError, Double.NaN, Double.NaN);
  }

  public Reading withRequests(double count) {
    return new Reading(perSecond, p50Ms, p99Ms, errors, firstError, count, roundTrips);
  }

  public Reading withRoundTrips(double count) {
    return new Reading(perSecond, p50Ms, p99Ms, errors, firstError, requests, count);
  }

  /** Converts a result in which each call handled {@code unitsPerCall} requests or events. */
  public static Reading of(LoadResult load, int unitsPerCall) {
    return new Reading(
            load.perSecond() * unitsPerCall,
            load.millis(50),
            load.millis(99),
            load.errors(),
            load.firstError())
        .withRequests((double) load.good() * unitsPerCall);
  }
}
