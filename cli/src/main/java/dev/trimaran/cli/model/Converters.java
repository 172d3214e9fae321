package dev.trimaran.cli.model;

import dev.trimaran.base.file.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Converters for option values. A duration can be written with a unit ({@code 500ms}, {@code 2m})
 * or as a bare number. For a bare number, the option's label (SECONDS or MS) gives the unit.
 */
public final class Converters {

  private static final Duration MAX_TIMEOUT = Duration.ofHours(24);

  private Converters() {}

  /** Parses any duration. A number without a unit is a number of seconds. */
  public static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return translateErrors(() -> DurationText.parse(text, ChronoUnit.SECONDS));
    }
  }

  /** Parses a request timeout, which must be between 1 millisecond and 24 hours. */
  public static final class Timeout implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration timeout = new Seconds().convert(text);
      if (timeout.toMillis() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
        throw new TypeConversionException("'" + text + "' is not between 1ms and 24h");
      }
      return timeout;
    }
  }

  /**
   * Parses how long to wait for processes to start or stop. Zero means no waiting, and values are
   * capped at one year.
   */
  public static final class Wait implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      Duration wait = new Seconds().convert(text);
      if (wait.isNegative()) {
        throw new TypeConversionException("'" + text + "' is negative");
      }
      return wait.toDays() < 365 ? wait : Duration.ofDays(365);
    }
  }

  /** Parses a duration into a whole number of seconds. */
  public static final class WholeSeconds implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return translateErrors(() -> DurationText.count(text, ChronoUnit.SECONDS));
    }
  }

  /** Parses a duration into a whole number of milliseconds. */
  public static final class WholeMillis implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return translateErrors(() -> DurationText.count(text, ChronoUnit.MILLIS));
    }
  }

  /** Parses a nonnegative integer, such as a count or a revision. */
  public static final class Count implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return count(text)
          .orElseThrow(() ->
              new TypeConversionException("'" + text + "' is not a whole number of 0 or more"));
    }
  }

  /** Parses a nonnegative integer, or returns empty for any other text. */
  public static Optional<Long> count(String text) {
    try {
      return Optional.of(Long.parseLong(text)).filter(count -> count >= 0);
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** Parses an event ID, which is a UUID. */
  public static final class Id implements ITypeConverter<UUID> {
    @Override
    public UUID convert(String text) {
      try {
        return UUID.fromString(text);
      } catch (IllegalArgumentException _) {
        throw new TypeConversionException(
            "'" + text + "' is not a UUID, such as " + new UUID(1, 1));
      }
    }
  }

  private static <T> T translateErrors(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
