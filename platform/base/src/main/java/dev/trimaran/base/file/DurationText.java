package dev.trimaran.base.file;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats durations in the format used by Go programs such as etcd: {@code 500ms},
 * {@code 1.5s}, {@code 1h30m}. Days ({@code 7d}) and spelled-out units ({@code 5 min}) are accepted
 * too.
 */
public final class DurationText {

  private static final String NUMBER = "(?:\\d{1,19}(?:\\.\\d{0,19})?|\\.\\d{1,19})";
  private static final Pattern PLAIN_NUMBER =
      Pattern.compile("[+-]?" + NUMBER + "(?:[eE][+-]?\\d{1,2})?");
  private static final Pattern PART = Pattern.compile("\\G(" + NUMBER + ") ?([a-zµ]+) ?");

  private DurationText() {}

  /** Formats a duration for a message, as in {@code 5s} or {@code 1h30m}. */
  public static String format(Duration duration) {
    return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
  }

  /**
   * Parses a duration with explicit units. Only {@code 0} may omit the unit.
   *
   * @throws IllegalArgumentException if the text is not a duration
   */
  public static Duration parse(String text) {
    if (text.equals("0")) {
      return Duration.ZERO;
    }
    Matcher part = PART.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.find()) {
      nanos = nanos.add(nanos(part.group(1), unit(part.group(2), text)));
      end = part.end();
    }
    if (end == 0 || end < text.length()) {
      throw notADuration(text);
    }
    return duration(nanos, text);
  }

  /**
   * Parses a duration or a plain number. A plain number is a count of {@code unit} and may be
   * negative.
   *
   * @throws IllegalArgumentException if the text is neither a duration nor a number
   */
  public static Duration parse(String text, ChronoUnit unit) {
    return PLAIN_NUMBER.matcher(text).matches() ? duration(nanos(text, unit), text) : parse(text);
  }

  /**
   * Parses a duration like {@link #parse(String, ChronoUnit)} and returns it as a whole number of
   * {@code unit}.
   *
   * @throws IllegalArgumentException if the result would have to be rounded
   */
  public static long count(String text, ChronoUnit unit) {
    Duration duration = parse(text, unit);
    try {
      long count = duration.dividedBy(unit.getDuration());
      if (unit.getDuration().multipliedBy(count).equals(duration)) {
        return count;
      }
    } catch (ArithmeticException e) {
      throw tooLong(text);
    }
    String name = unit == ChronoUnit.MILLIS ? "milliseconds" : unit.name().toLowerCase(Locale.ROOT);
    throw new IllegalArgumentException("'" + text + "' is not a whole number of " + name);
  }

  private static ChronoUnit unit(String unitName, String text) {
    return switch (unitName) {
      case "ns" -> ChronoUnit.NANOS;
      case "us", "µs" -> ChronoUnit.MICROS;
      case "ms", "millis", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
      case "s", "sec", "secs", "second", "seconds" -> ChronoUnit.SECONDS;
      case "m", "min", "mins", "minute", "minutes" -> ChronoUnit.MINUTES;
      case "h", "hour", "hours" -> ChronoUnit.HOURS;
      case "d", "day", "days" -> ChronoUnit.DAYS;
      default -> throw notADuration(text);
    };
  }

  private static BigDecimal nanos(String number, ChronoUnit unit) {
    return new BigDecimal(number).multiply(BigDecimal.valueOf(unit.getDuration().toNanos()));
  }

  /**
   * Converts nanoseconds to a duration, rejecting values whose length in milliseconds overflows a
   * {@code long}.
   */
  private static Duration duration(BigDecimal nanos, String text) {
    BigDecimal[] parts = nanos.divideAndRemainder(BigDecimal.valueOf(1_000_000));
    try {
      return Duration.ofMillis(parts[0].longValueExact()).plusNanos(parts[1].longValue());
    } catch (ArithmeticException e) {
      throw tooLong(text);
    }
  }

  private static IllegalArgumentException tooLong(String text) {
    return new IllegalArgumentException("'" + text + "' is too long a duration");
  }

  private static IllegalArgumentException notADuration(String text) {
    return new IllegalArgumentException(
        "'" + text + "' is not a duration, such as 500ms, 10s or 1h30m");
  }
}
