package dev.trimaran.raft.typed.encoding;

import static java.util.Objects.requireNonNull;

import java.io.File;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * A value that is stored as its text. Parsers accept much that they cannot represent, so a strict
 * reader also requires that the parsed value has the stored text, or is the same number.
 *
 * <p>{@code Class} and {@code URL} are unsupported, because reading them would load a class that
 * the data names. A URL's {@code equals} also resolves host names, which is not deterministic.
 *
 * @param parser returns null for an unknown enum constant
 */
record ScalarShape(Class<?> type, Function<String, @Nullable Object> parser) implements Shape {

  private static final String BASE64 = "base64";

  private static final Map<Class<?>, Function<String, @Nullable Object>> PARSERS =
      Map.ofEntries(
          Map.entry(Boolean.class, Boolean::valueOf),
          Map.entry(Byte.class, Byte::valueOf),
          Map.entry(Short.class, Short::valueOf),
          Map.entry(Integer.class, Integer::valueOf),
          Map.entry(Long.class, Long::valueOf),
          Map.entry(Float.class, Float::valueOf),
          Map.entry(Double.class, Double::valueOf),
          Map.entry(BigDecimal.class, BigDecimal::new),
          Map.entry(BigInteger.class, BigInteger::new),
          Map.entry(Character.class, text -> text.charAt(0)),
          Map.entry(String.class, text -> text),
          Map.entry(byte[].class, text -> Base64.getDecoder().decode(text)),
          Map.entry(UUID.class, UUID::fromString),
          Map.entry(Duration.class, Duration::parse),
          Map.entry(Period.class, Period::parse),
          Map.entry(Instant.class, Instant::parse),
          Map.entry(LocalDate.class, LocalDate::parse),
          Map.entry(LocalTime.class, LocalTime::parse),
          Map.entry(LocalDateTime.class, LocalDateTime::parse),
          Map.entry(OffsetTime.class, OffsetTime::parse),
          Map.entry(OffsetDateTime.class, OffsetDateTime::parse),
          Map.entry(ZonedDateTime.class, ZonedDateTime::parse),
          Map.entry(Year.class, text -> Year.of(Integer.parseInt(text))),
          Map.entry(YearMonth.class, YearMonth::parse),
          Map.entry(MonthDay.class, MonthDay::parse),
          Map.entry(ZoneId.class, ZoneId::of),
          Map.entry(ZoneOffset.class, ZoneOffset::of),
          Map.entry(Date.class, text -> Date.from(Instant.parse(text))),
          Map.entry(TimeZone.class, TimeZone::getTimeZone),
          Map.entry(Currency.class, Currency::getInstance),
          Map.entry(Locale.class, Locale::forLanguageTag),
          Map.entry(Charset.class, Charset::forName),
          Map.entry(URI.class, URI::create),
          Map.entry(Path.class, Path::of),
          Map.entry(File.class, File::new));

  static boolean supports(Class<?> type) {
    return type.isEnum() || type.isPrimitive() || PARSERS.containsKey(type);
  }

  static ScalarShape of(Class<?> type) {
    if (!type.isEnum()) {
      Class<?> boxed = MethodType.methodType(type).wrap().returnType();
      return new ScalarShape(boxed, requireNonNull(PARSERS.get(boxed)));
    }
    Map<String, Object> constants = new HashMap<>();
    for (Object constant : requireNonNull(type.getEnumConstants())) {
      constants.put(((Enum<?>) constant).name(), constant);
    }
    return new ScalarShape(type, constants::get);
  }

  @Override
  public boolean isMutable(Object value) {
    return type == byte[].class || type == Date.class || type == TimeZone.class;
  }

  @Override
  public boolean canShare(Shape first, Object value) {
    return equals(first);
  }

  @Override
  public void write(Object value, Output out) {
    boolean isCurrent = out.form == Output.Form.CURRENT;
    switch (value) {
      case String text -> out.json.writeString(text);
      case Boolean flag -> out.json.writeBoolean(flag);
      case Integer number -> out.json.writeNumber(number);
      case Long number -> out.json.writeNumber(number);
      case Number number when isCurrent && isFinite(number) -> out.json.writeNumber(digits(number));
      case byte[] bytes when isCurrent ->
          out.json.writeStartObject().writeStringProperty(BASE64, text(bytes)).writeEndObject();
      default -> out.json.writeString(checkedText(value, out));
    }
  }

  private static boolean isFinite(Number number) {
    return !(number instanceof Double || number instanceof Float)
        || Double.isFinite(number.doubleValue());
  }

  /** A float gets the digits of the equal double, so that 0.1f and 0.1 remain different. */
  private static String digits(Number number) {
    return number instanceof Float ? Double.toString(number.doubleValue()) : number.toString();
  }

  @SuppressWarnings("JavaUtilDate") // Applications may store one.
  private static String text(Object value) {
    return switch (value) {
      case Enum<?> constant -> constant.name();
      case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
      case Date date -> Instant.ofEpochMilli(date.getTime()).toString();
      case TimeZone zone -> zone.getID();
      case Locale locale -> locale.toLanguageTag();
      case Path _, File _ -> value.toString().replace(File.separatorChar, '/');
      default -> value.toString();
    };
  }

  /** Rejects a value that its text does not describe, such as a {@code Timestamp} as a date. */
  private String checkedText(Object value, Output out) {
    String text = text(value);
    if (value instanceof Date
        || value instanceof TimeZone
        || value instanceof Locale
        || value instanceof Charset
        || value instanceof YearMonth
        || value instanceof URI
        || value instanceof Path
        || value instanceof File) {
      Object parsed = parseOrNull(text);
      if (parsed == null || parsed.getClass() != value.getClass() || !parsed.equals(value)) {
        throw out.unstorable(
            "is a %s that would be read back as another value; store a plain %s, or a String"
                .formatted(value.getClass().getName(), type.getSimpleName()));
      }
    }
    return text;
  }

  private @Nullable Object parseOrNull(String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeException | IndexOutOfBoundsException e) {
      return null;
    }
  }

  @Override
  public Object read(Input in) {
    boolean isWrapped = in.isStrict && type == byte[].class;
    if (isWrapped) {
      in.require(in.isObject() && BASE64.equals(in.json.currentName()));
      in.json.nextToken();
    }
    JsonToken token = in.json.currentToken();
    in.require(token.isScalarValue());
    String text = in.json.getString();
    Object value;
    if (in.isStrict && token.isNumeric()) {
      value = Number.class.isAssignableFrom(type) ? exactNumber(text, token) : null;
    } else {
      value = parseOrNull(text);
      if (value == null && type.isEnum() && token == JsonToken.VALUE_STRING) {
        throw in.unknown(type, text);
      }
      in.require(value != null && (!in.isStrict || isExact(value, text, token)));
    }
    in.require(value != null && (!isWrapped || in.json.nextToken() == JsonToken.END_OBJECT));
    return requireNonNull(value);
  }

  private static boolean isExact(Object value, String text, JsonToken token) {
    return switch (value) {
      case Boolean _ -> token.isBoolean();
      case Number number -> !isFinite(number) && number.toString().equals(text);
      // A zoned time keeps its instant and its zone if a newer JDK has another offset for them.
      case byte[] _, ZonedDateTime _ -> true;
      default -> token == JsonToken.VALUE_STRING && text(value).equals(text);
    };
  }

  /** Returns null unless the declared type has a number with the stored value. */
  private @Nullable Object exactNumber(String text, JsonToken token) {
    boolean isInteger = token == JsonToken.VALUE_NUMBER_INT;
    if (type == Double.class || type == Float.class) {
      var number = (Number) requireNonNull(parser.apply(text));
      return digits(number).equals(text) || isSame(number.doubleValue(), text, isInteger)
          ? number
          : null;
    } else if (isInteger || type == BigDecimal.class) {
      return parseOrNull(text);
    }
    // A double's digits are only an approximation, even if they have no fraction.
    return isSame(Double.parseDouble(text), text, true)
        ? parseOrNull(new BigDecimal(text).stripTrailingZeros().toPlainString())
        : null;
  }

  private static boolean isSame(double number, String text, boolean isInteger) {
    return Double.isFinite(number)
        && new BigDecimal(text)
                .compareTo(isInteger ? new BigDecimal(number) : BigDecimal.valueOf(number))
            == 0;
  }
}
