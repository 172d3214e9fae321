package dev.trimaran.cache.core.commands.settings;

import java.math.BigDecimal;
import java.util.StringJoiner;

/** Parses {@code latency-tracking-info-percentiles}, a list of numbers from 0 to 100. */
public final class Percentiles {

  private static final String NAME = "latency-tracking-info-percentiles";
  private static final String NUMBER = "[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?";

  private Percentiles() {}

  /**
   * Returns the numbers in their shortest form, separated by spaces.
   *
   * @throws IllegalArgumentException with Redis's error message if the list is invalid
   */
  public static String normalize(String text) {
    StringJoiner normalize = new StringJoiner(" ");
    for (String word : words(text)) {
      if (!word.matches(NUMBER)) {
        throw new IllegalArgumentException("Invalid " + NAME + " parameters");
      }
      double percent = Double.parseDouble(word);
      if (percent < 0 || percent > 100) {
        throw new IllegalArgumentException(NAME + " parameters should sit between [0.0,100.0]");
      }
      normalize.add(BigDecimal.valueOf(percent).stripTrailingZeros().toPlainString());
    }
    return normalize.toString();
  }

  /** Returns the configured percentiles as strings. */
  public static String[] of(Settings settings) {
    return words(settings.text(NAME));
  }

  private static String[] words(String text) {
    return text.isEmpty() ? new String[0] : text.split(" ", -1);
  }
}
