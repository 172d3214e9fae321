package dev.trimaran.chaos.process;

import dev.trimaran.base.file.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options that take a duration, such as {@code 500ms} or {@code 2m}. */
final class Durations {

  private Durations() {}

  /** Parses a duration. A number without a unit is a number of seconds. */
  static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return parse(text, ChronoUnit.SECONDS);
    }
  }

  /** Parses a duration. A number without a unit is a number of milliseconds. */
  static final class Millis implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return parse(text, ChronoUnit.MILLIS);
    }
  }

  private static Duration parse(String text, ChronoUnit unit) {
    try {
      Duration duration = DurationText.parse(text, unit);
      if (duration.isNegative()) {
        throw new TypeConversionException("'" + text + "' is negative");
      }
      return duration;
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
