package dev.trimaran.cache.core.commands.settings;

import dev.trimaran.cache.core.protocol.text.Decimals;
import java.util.Locale;
import java.util.Map;

/**
 * Parses and formats memory sizes in Redis's notation, where {@code 1k} is 1,000 bytes and {@code
 * 1kb} is 1,024.
 */
public final class MemorySize {

  private static final Map<String, Long> UNITS =
      Map.of(
          "", 1L,
          "b", 1L,
          "k", 1000L,
          "kb", 1L << 10,
          "m", 1_000_000L,
          "mb", 1L << 20,
          "g", 1_000_000_000L,
          "gb", 1L << 30);

  private MemorySize() {}

  /**
   * Parses a size and returns it in bytes.
   *
   * @throws IllegalArgumentException if the text is not a valid size
   */
  public static long parse(String text) {
    int digits = 0;
    while (digits < text.length() && text.charAt(digits) >= '0' && text.charAt(digits) <= '9') {
      digits++;
    }
    Long unit = UNITS.get(text.substring(digits).toLowerCase(Locale.ROOT));
    if (digits == 0 || digits > 18 || unit == null) {
      throw new IllegalArgumentException("argument must be a memory value");
    }
    long number = Long.parseLong(text.substring(0, digits));
    if (number > Long.MAX_VALUE / unit) {
      throw new IllegalArgumentException("argument must be a memory value");
    }
    return number * unit;
  }

  /** Formats a size in the human-readable form of {@code INFO}, such as {@code 1.50M}. */
  public static String human(long bytes) {
    if (bytes < 1024) {
      return bytes + "B";
    }
    String units = "KMGTP";
    double size = bytes;
    int unit = -1;
    while (size >= 1024 && unit < units.length() - 1) {
      size /= 1024;
      unit++;
    }
    return Decimals.statistic(size, 2) + units.charAt(unit);
  }
}
