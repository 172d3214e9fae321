package dev.trimaran.benchmarks.report;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The median and range of a set of measurements.
 *
 * @param median the median, or NaN if there are no values. For an even number of values, it is the
 *     mean of the two middle values
 * @param min the smallest value
 * @param max the largest value
 */
public record Spread(double median, double min, double max) {

  private static final int MAX_LISTED_VALUES = 10;

  /** Computes the median and range of values in any order. */
  public static Spread of(double... values) {
    if (values.length == 0) {
      return new Spread(Double.NaN, Double.NaN, Double.NaN);
    }
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    int half = sorted.length / 2;
    double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    return new Spread(median, sorted[0], sorted[sorted.length - 1]);
  }

  /** Returns {@code (min .. max)}, with each value formatted by {@code format}. */
  public String range(String format) {
    return "(" + formatValue(format, min) + " .. " + formatValue(format, max) + ")";
  }

  /**
   * Formats the values in their original order with two decimals, separated by spaces. For more
   * than ten values, returns only the interquartile range.
   */
  public static String formatAll(double... values) {
    if (values.length > MAX_LISTED_VALUES) {
      double[] sorted = values.clone();
      Arrays.sort(sorted);
      String low = formatValue("%.2f", sorted[values.length / 4]);
      String high = formatValue("%.2f", sorted[values.length - 1 - values.length / 4]);
      return "middle half of " + values.length + " from " + low + " to " + high;
    }
    return Arrays.stream(values)
        .mapToObj(v -> formatValue("%.2f", v))
        .collect(Collectors.joining(" "));
  }

  private static String formatValue(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
