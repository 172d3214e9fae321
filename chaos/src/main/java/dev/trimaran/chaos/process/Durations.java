package dev.trimaran.chaos.process;

import dev.trimaran.base.file.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options that take a duration, such as {@code 500ms} or {@code 2m}. */
final class Durations {

  private Durations() {}

  /** A bare number means seconds. */
  static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return parse(text, ChronoUnit.SECONDS);
    }
  }

  /** A bare number means milliseconds. */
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
