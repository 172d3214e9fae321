package dev.trimaran.benchmarks.load;

import org.HdrHistogram.Histogram;

/**
 * The result of a load run.
 *
 * @param nanos the length of the measurement window
 * @param errors the number of failed calls and connection failures
 * @param firstError the first error, or empty if there was none
 * @param micros the latencies of the successful calls, in microseconds
 */
public record LoadResult(long nanos, long errors, String firstError, Histogram micros) {

  /** Returns the number of calls that succeeded within the window. */
  public long good() {
    return micros.getTotalCount();
  }

  /** Returns a percentile of the latencies in milliseconds, or NaN if no call succeeded. */
  public double millis(double percentile) {
    return good() == 0 ? Double.NaN : micros.getValueAtPercentile(percentile) / 1e3;
  }

  /** Returns the successful calls per second. */
  public double perSecond() {
    return good() * 1e9 / nanos;
  }
}
