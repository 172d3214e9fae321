package dev.trimaran.benchmarks.harness;

import dev.trimaran.base.file.DurationText;
import java.time.temporal.ChronoUnit;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for options that take a number of seconds, or a duration such as {@code 2m}. */
public final class Durations {

  private Durations() {}

  /** Parses a duration into seconds, allowing fractions of a second. */
  public static final class Seconds implements ITypeConverter<Double> {
    @Override
    public Double convert(String text) {
      return checked(text, () -> DurationText.parse(text, ChronoUnit.SECONDS).toMillis()) / 1000.0;
    }
  }

  /** Parses a duration into seconds, rejecting fractions of a second. */
  public static final class WholeSeconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return Math.toIntExact(checked(text, () -> DurationText.count(text, ChronoUnit.SECONDS)));
    }
  }

  private static long checked(String text, Supplier<Long> parser) {
    try {
      long value = parser.get();
      if (value < 0 || value > Integer.MAX_VALUE) {
        throw new TypeConversionException("'" + text + "' is negative or too long");
      }
      return value;
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
