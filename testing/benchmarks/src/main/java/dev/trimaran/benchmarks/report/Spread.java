package dev.trimaran.benchmarks.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.Locale;

/**
 * The median and range of a set of measurements.
 *
 * @param median the median, or NaN if there are no values. For an even number of values, it is the
 *     mean of the two middle values
 * @param count the number of values
 */
public record Spread(double median, double min, double max, int count) {

  /** Computes the median and range of values in any order. */
  public static Spread of(double... values) {
    if (values.length == 0) {
      return new Spread(Double.NaN, Double.NaN, Double.NaN, 0);
    }
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int half = sorted.length / 2;
    double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    return new Spread(median, sorted[0], sorted[sorted.length - 1], sorted.length);
  }

  /** Returns {@code median (min to max)}, or only the value if there is just one. */
  String text() {
    return format(median) + (count == 1 ? "" : " (" + format(min) + " to " + format(max) + ")");
  }

  /** Formats a number with a precision that suits its size. */
  static String format(double value) {
    double size = Math.abs(value);
    int decimals = size < 0.00005 || size >= 100 ? 0 : size >= 10 ? 1 : size >= 0.1 ? 2 : 4;
    return String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }

  /** Formats a setting with at most three digits and without trailing zeros. */
  public static String brief(double value) {
    return new BigDecimal(value, new MathContext(3)).stripTrailingZeros().toPlainString();
  }
}
