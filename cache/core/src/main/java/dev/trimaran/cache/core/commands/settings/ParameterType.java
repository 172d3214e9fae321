package dev.trimaran.cache.core.commands.settings;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Validates and normalizes the values of a parameter. */
public interface ParameterType {

  /**
   * Returns the normalized form of a value, as {@code CONFIG GET} reports it.
   *
   * @throws IllegalArgumentException if the value is invalid; {@code CONFIG SET} sends the
   *     exception's message to the client
   */
  String normalize(String text);

  /** Accepts any text. */
  static ParameterType text() {
    return text -> text;
  }

  /** Accepts {@code yes} or {@code no}. */
  static ParameterType flag() {
    return text -> {
      String lower = text.toLowerCase(Locale.ROOT);
      if (!lower.equals("yes") && !lower.equals("no")) {
        throw new IllegalArgumentException("argument must be 'yes' or 'no'");
      }
      return lower;
    };
  }

  /** Accepts an integer from {@code min} to {@code max}, inclusive. */
  static ParameterType integer(long min, long max) {
    return text -> {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      if (!Numbers.isInteger(bytes, 0, bytes.length)) {
        throw new IllegalArgumentException("argument couldn't be parsed into an integer");
      }
      return checkRange(Numbers.parse(bytes, 0, bytes.length), min, max);
    };
  }

  private static String checkRange(long value, long min, long max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "argument must be between %d and %d inclusive", min, max));
    }
    return Long.toString(value);
  }

  /** Accepts a size in bytes with an optional unit, such as {@code 100mb}. */
  static ParameterType memory(long min) {
    return text -> checkRange(MemorySize.parse(text), min, Long.MAX_VALUE);
  }

  /** Accepts a size as for {@link #memory}, or a percentage such as {@code 5%}. */
  static ParameterType memoryOrPercent() {
    return text -> {
      String number = text.endsWith("%") ? text.substring(0, text.length() - 1) : "";
      if (!number.isEmpty()
          && number.length() <= 9
          && number.chars().allMatch(c -> c >= '0' && c <= '9')) {
        int percent = Integer.parseInt(number);
        if (percent > 100) {
          throw new IllegalArgumentException("percentage argument must be less or equal to 100");
        }
        return percent == 0 ? "0" : percent + "%";
      }
      try {
        return Long.toString(MemorySize.parse(text));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("argument must be a memory or percent value", e);
      }
    };
  }

  /** Accepts one of the given words. */
  static ParameterType oneOf(String... words) {
    List<String> allowed = Arrays.asList(words);
    return text -> {
      String lower = text.toLowerCase(Locale.ROOT);
      if (!allowed.contains(lower)) {
        throw new IllegalArgumentException(
            "argument(s) must be one of the following: " + String.join(", ", allowed));
      }
      return lower;
    };
  }

  /** Validates and normalizes values with a custom function. */
  static ParameterType custom(UnaryOperator<String> normalize) {
    return normalize::apply;
  }
}
