package dev.trimaran.spring.graph;

import dev.trimaran.base.reflect.ClassFields;
import dev.trimaran.spring.graph.PartsForm.Parts;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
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
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The forms of the JDK's value classes. A subclass precedes its superclass. */
final class JdkValues {
  static final List<PartsForm<?>> ALL =
      List.<PartsForm<?>>of(
          text(BigDecimal.class, BigDecimal::new),
          text(BigInteger.class, BigInteger::new),
          text(UUID.class, UUID::fromString),
          text(URI.class, URI::create),
          text(URL.class, JdkValues::url),
          text(File.class, File::new),
          text(Path.class, Path::of),
          text(Currency.class, Currency::getInstance),
          text(Charset.class, Charset::forName),
          text(StringBuilder.class, StringBuilder::new),
          text(StringBuffer.class, StringBuffer::new),
          text(MathContext.class, MathContext::new),
          text(Duration.class, Duration::parse),
          text(Period.class, Period::parse),
          text(MonthDay.class, MonthDay::parse),
          text(YearMonth.class, YearMonth::parse),
          text(OffsetTime.class, OffsetTime::parse),
          text(OffsetDateTime.class, OffsetDateTime::parse),
          text(ZonedDateTime.class, ZonedDateTime::parse),
          text(ZoneId.class, ZoneId::of),
          one(Year.class, Year::getValue, Year::of),
          one(LocalDate.class, LocalDate::toEpochDay, LocalDate::ofEpochDay),
          one(LocalTime.class, LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay),
          form(
              LocalDateTime.class,
              time -> Parts.of(time.toLocalDate(), time.toLocalTime()),
              parts -> LocalDateTime.of(parts.get(0), parts.get(1))),
          form(
              Instant.class,
              time -> Parts.of(time.getEpochSecond(), time.getNano()),
              parts -> Instant.ofEpochSecond(parts.<Long>get(0), parts.<Integer>get(1))),
          one(Timestamp.class, Timestamp::toInstant, Timestamp::from),
          one(Time.class, Time::getTime, Time::new),
          new PartsForm<>(
              "SqlDate",
              java.sql.Date.class,
              date -> Parts.of(date.getTime()),
              parts -> new java.sql.Date(parts.<Long>get(0))),
          one(Date.class, Date::getTime, Date::new),
          one(TimeZone.class, TimeZone::getID, TimeZone::getTimeZone),
          form(GregorianCalendar.class, JdkValues::calendarParts, JdkValues::calendar),
          one(Locale.class, Locale::toLanguageTag, Locale::forLanguageTag),
          one(BitSet.class, BitSet::toByteArray, BitSet::valueOf),
          form(
              InetAddress.class,
              address -> Parts.of(address.toString().split("/", -1)[0], address.getAddress()),
              JdkValues::address),
          form(
              Pattern.class,
              pattern -> Parts.of(pattern.pattern(), pattern.flags()),
              JdkValues::pattern),
          one(AtomicBoolean.class, AtomicBoolean::get, AtomicBoolean::new),
          one(AtomicInteger.class, AtomicInteger::get, AtomicInteger::new),
          one(AtomicLong.class, AtomicLong::get, AtomicLong::new),
          form(
              AtomicReference.class,
              held -> Parts.of(held.get()),
              parts -> new AtomicReference<>(parts.all().getFirst())),
          form(
              Optional.class,
              held -> held.isPresent() ? Parts.of(held.get()) : Parts.of(),
              parts ->
                  parts.all().isEmpty() ? Optional.empty() : Optional.of(parts.<Object>get(0))),
          form(
              OptionalInt.class,
              held -> Parts.of(held.stream().boxed().toArray()),
              parts -> parts.all().stream().mapToInt(Integer.class::cast).findFirst()),
          form(
              OptionalLong.class,
              held -> Parts.of(held.stream().boxed().toArray()),
              parts -> parts.all().stream().mapToLong(Long.class::cast).findFirst()),
          form(
              OptionalDouble.class,
              held -> Parts.of(held.stream().boxed().toArray()),
              parts -> parts.all().stream().mapToDouble(Double.class::cast).findFirst()),
          entry(AbstractMap.SimpleImmutableEntry.class, AbstractMap.SimpleImmutableEntry::new),
          entry(Map.Entry.class, pair -> pair),
          constant("ReverseOrder", Comparator.reverseOrder()),
          constant("CaseInsensitiveOrder", String.CASE_INSENSITIVE_ORDER));

  private JdkValues() {}

  static boolean isParsedInQuadraticTime(Class<?> type) {
    return type == BigDecimal.class
        || type == BigInteger.class
        || type == Pattern.class
        || type == Locale.class;
  }

  static Optional<PartsForm<?>> find(Class<?> type) {
    return ClassFields.isJdk(type)
        ? ALL.stream().filter(form -> form.type().isAssignableFrom(type)).findFirst()
        : Optional.empty();
  }

  static <T> PartsForm<T> form(
      Class<T> type, Function<T, Parts> split, Function<Parts, Object> join) {
    return new PartsForm<>(type.getSimpleName(), type, split, join);
  }

  static <T, P> PartsForm<T> one(Class<T> type, Function<T, P> split, Function<P, T> join) {
    return form(type, value -> Parts.of(split.apply(value)), parts -> join.apply(parts.get(0)));
  }

  private static <T> PartsForm<T> text(Class<T> type, Function<String, T> parser) {
    return one(type, Object::toString, parser);
  }

  private static PartsForm<?> entry(Class<?> type, Function<Map.Entry<?, ?>, Object> copy) {
    return form(
        type,
        pair -> Parts.of(((Map.Entry<?, ?>) pair).getKey(), ((Map.Entry<?, ?>) pair).getValue()),
        parts -> copy.apply(new AbstractMap.SimpleEntry<>(parts.all().get(0), parts.all().get(1))));
  }

  static PartsForm<?> constant(String name, Object instance) {
    return new PartsForm<>(name, instance.getClass(), _ -> Parts.of(), _ -> instance);
  }

  private static Parts calendarParts(GregorianCalendar time) {
    return Parts.of(
        time.getTimeZone(),
        time.getGregorianChange(),
        time.getFirstDayOfWeek(),
        time.getMinimalDaysInFirstWeek(),
        time.isLenient(),
        time.getTime());
  }

  private static Object calendar(Parts parts) {
    var time = new GregorianCalendar(parts.<TimeZone>get(0), Locale.ROOT);
    time.setGregorianChange(parts.get(1));
    time.setFirstDayOfWeek(parts.<Integer>get(2));
    time.setMinimalDaysInFirstWeek(parts.<Integer>get(3));
    time.setLenient(parts.<Boolean>get(4));
    time.setTime(parts.get(5));
    return time;
  }

  private static Pattern pattern(Parts parts) {
    int flags = parts.<Integer>get(1);
    if ((flags & Pattern.CANON_EQ) != 0) {
      throw UncacheableException.containing(
          Pattern.class, "whose flag CANON_EQ can take exponential time to compile");
    }
    return Pattern.compile(parts.get(0), flags);
  }

  private static URL url(String text) {
    try {
      return URI.create(text).toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Object address(Parts parts) {
    String host = parts.get(0);
    try {
      return InetAddress.getByAddress(host.isEmpty() ? null : host, parts.get(1));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
