package dev.trimaran.events.toolkit.released;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Events with every kind of component that applications use. Do not change them. */
final class Samples {

  enum Plain {
    OPEN,
    SHUT
  }

  /** Serialized as its label. */
  enum Labelled {
    BREAD("bread & butter"),
    TEA("tea");

    private final String label;

    Labelled(String label) {
      this.label = label;
    }

    @Override
    public String toString() {
      return label;
    }
  }

  /** Each constant has its own subclass. */
  enum Sign {
    PLUS {
      @Override
      int of(int number) {
        return number;
      }
    },
    MINUS {
      @Override
      int of(int number) {
        return -number;
      }
    };

    abstract int of(int number);
  }

  record Sku(String code) {}

  record Seat(int row, String letter) {}

  record Box<T>(T content) {}

  sealed interface Method {
    record Card(String last4) implements Method {}

    record Invoice(Duration within) implements Method {}

    enum Other implements Method {
      CASH
    }
  }

  /** One subtype has a component with the same name as the type discriminator, {@code kind}. */
  sealed interface Fee {
    record Flat(String kind, int cents) implements Fee {}

    record Share(int percent) implements Fee {}
  }

  sealed interface Event {

    record Texts(String plain, String odd, String empty, @Nullable String none, char letter)
        implements Event {}

    record Numbers(byte one, short two, int four, long eight, float half, double whole, boolean yes)
        implements Event {}

    record Boxed(Byte one, Integer four, Long eight, Double whole, @Nullable Integer none)
        implements Event {}

    record Money(BigDecimal amount, BigDecimal rate, BigInteger atoms, Currency currency)
        implements Event {}

    record Days(
        LocalDate date,
        LocalTime time,
        LocalDateTime both,
        Year year,
        YearMonth month,
        MonthDay birthday,
        DayOfWeek weekday,
        Month name)
        implements Event {}

    record Moments(Instant instant, OffsetDateTime offset, OffsetTime time, Date old)
        implements Event {}

    /** Release 0.1.0 stored this event without the zone ID. */
    record Zoned(ZonedDateTime meeting) implements Event {}

    record Spans(Duration duration, Period period, ZoneId zone, ZoneOffset offset)
        implements Event {}

    record Names(UUID id, URI link, Locale language, Charset charset, Path file) implements Event {}

    record Choices(Plain plain, Labelled labelled) implements Event {}

    /** An earlier release could write this event, but could not read it. */
    record Signed(Sign sign) implements Event {}

    record Maybes(
        Optional<String> some,
        Optional<String> none,
        OptionalInt number,
        OptionalLong large,
        OptionalDouble real,
        Optional<BigDecimal> amount,
        Optional<Sku> sku)
        implements Event {}

    record Nested(Seat seat, Method method, List<Method> others, Box<String> box, Fee fee)
        implements Event {}

    record Lists(
        List<String> texts,
        List<@Nullable String> holes,
        Set<Integer> numbers,
        SortedSet<String> sorted,
        List<List<Integer>> lists)
        implements Event {}

    record Arrays(byte[] bytes, int[] numbers, String[] texts) implements Event {}

    record Maps(
        Map<String, Integer> texts,
        Map<Plain, String> choices,
        Map<Integer, String> numbers,
        Map<UUID, String> ids,
        Map<LocalDate, List<Sku>> days)
        implements Event {}

    /** An earlier release wrote the keys as strings, and read them back as different values. */
    record Basket(Map<Sku, Integer> lines) implements Event {}

    /** Like {@link Basket}, but the earlier release could not read the keys at all. */
    record Booked(Map<Seat, String> seats) implements Event {}

    /** The stored JSON can also contain the values of the getters. */
    record Derived(int total) implements Event {
      public String getText() {
        return "total " + total;
      }

      public boolean isLarge() {
        return total > 100;
      }
    }

    record Nothing() implements Event {}
  }

  private Samples() {}

  static final UUID ID = UUID.fromString("0190f3c2-7f6b-7cc3-8d1f-4b0f3a1f2e3d");

  static final List<Event> ALL =
      List.of(
          new Event.Texts("ada", "é \u0000 \" \\ \uD83D\uDE00 \u2028", "", null, 'ß'),
          new Event.Numbers(
              (byte) -1, (short) 2, Integer.MIN_VALUE, Long.MAX_VALUE, 1.1f, 1e300, true),
          new Event.Boxed((byte) 1, 4, 8L, -0.0, null),
          new Event.Money(
              new BigDecimal("4.90"),
              new BigDecimal("0.123456789012345678"),
              BigInteger.TWO.pow(200),
              Currency.getInstance("EUR")),
          new Event.Days(
              LocalDate.of(2024, 2, 29),
              LocalTime.of(10, 15, 30, 1),
              LocalDateTime.of(2024, 1, 1, 0, 0),
              Year.of(2024),
              YearMonth.of(2024, 3),
              MonthDay.of(2, 29),
              DayOfWeek.FRIDAY,
              Month.MAY),
          new Event.Moments(
              Instant.parse("2024-03-01T10:15:30.123456789Z"),
              OffsetDateTime.parse("2024-03-01T10:15:30+05:30"),
              OffsetTime.parse("10:15+05:30"),
              new Date(1_700_000_000_123L)),
          new Event.Zoned(ZonedDateTime.parse("2024-07-01T10:00+02:00[Europe/Berlin]")),
          new Event.Spans(
              Duration.ofNanos(1_234_567_890_123L),
              Period.of(1, 14, 400),
              ZoneId.of("Europe/Paris"),
              ZoneOffset.ofHours(-3)),
          new Event.Names(
              ID,
              URI.create("https://example.org/a?b=c#d"),
              Locale.forLanguageTag("zh-Hans-CN"),
              StandardCharsets.UTF_8,
              Path.of("/tmp/a b")),
          new Event.Choices(Plain.SHUT, Labelled.BREAD),
          new Event.Signed(Sign.MINUS),
          new Event.Maybes(
              Optional.of("ring twice"),
              Optional.empty(),
              OptionalInt.of(3),
              OptionalLong.empty(),
              OptionalDouble.of(2.5),
              Optional.of(new BigDecimal("4.90")),
              Optional.of(new Sku("tea"))),
          new Event.Nested(
              new Seat(7, "b"),
              new Method.Card("1234"),
              List.of(new Method.Invoice(Duration.ofDays(14)), Method.Other.CASH),
              new Box<>("in a box"),
              new Fee.Flat("handling", 250)),
          new Event.Lists(
              List.of("a", "b"),
              Arrays.asList("a", null),
              Set.of(3, 1, 2),
              new TreeSet<>(Set.of("b", "a")),
              List.of(List.of(1, 2), List.of())),
          new Event.Arrays(new byte[] {1, -2, 3}, new int[] {4, 5}, new String[] {"a", "b"}),
          new Event.Maps(
              Map.of("a", 1),
              Map.of(Plain.OPEN, "o"),
              Map.of(7, "seven"),
              Map.of(ID, "id"),
              Map.of(LocalDate.of(2024, 2, 29), List.of(new Sku("tea")))),
          new Event.Basket(Map.of(new Sku("tea"), 2)),
          new Event.Booked(Map.of(new Seat(1, "a"), "ada")),
          new Event.Derived(101),
          new Event.Nothing());
}
