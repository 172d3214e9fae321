package dev.trimaran.events.toolkit.projection;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Binds the values that events commonly hold, where a driver rejects them or would serialize them.
 */
final class Arguments {

  private Arguments() {}

  static void bind(PreparedStatement statement, int index, @Nullable Object value, Dialect dialect)
      throws SQLException {
    Object plain = unwrap(value);
    if (dialect == Dialect.POSTGRESQL && (plain instanceof Duration || plain instanceof Period)) {
      // Text without a type fits both an interval and a text column.
      statement.setObject(index, plain.toString(), java.sql.Types.OTHER);
    } else {
      statement.setObject(index, plain == null ? null : convert(plain, dialect));
    }
  }

  private static Object convert(Object value, Dialect dialect) {
    return switch (value) {
      case Enum<?> constant -> constant.name();
      // Existing rows have the text of toString, which SQLite's driver uses for any other class.
      case Object _ when dialect == Dialect.SQLITE -> value;
      case YearMonth _, MonthDay _, ZoneId _, Currency _, Locale _, URI _ -> value.toString();
      case Year year -> year.getValue();
      case BigInteger number -> new BigDecimal(number);
      case Object _ when dialect == Dialect.H2 -> value;
      case Instant instant -> instant.atOffset(ZoneOffset.UTC);
      case ZonedDateTime time -> time.toOffsetDateTime();
      case Date date when date.getClass() == Date.class ->
          date.toInstant().atOffset(ZoneOffset.UTC);
      default -> value;
    };
  }

  /** Unwraps an {@code Optional}, returning null if it is empty. */
  private static @Nullable Object unwrap(@Nullable Object value) {
    return switch (value) {
      case Optional<?> optional -> unwrap(optional.orElse(null));
      case OptionalInt optional -> optional.isPresent() ? optional.getAsInt() : null;
      case OptionalLong optional -> optional.isPresent() ? optional.getAsLong() : null;
      case OptionalDouble optional -> optional.isPresent() ? optional.getAsDouble() : null;
      case null, default -> value;
    };
  }
}
