package dev.trimaran.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.trimaran.testsupport.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.cfg.DateTimeFeature;

/** A field whose type has changed is read exactly, or not at all. */
class ChangedTypesTest {

  record Fields(
      byte tiny,
      int count,
      Long big,
      BigInteger huge,
      float single,
      double real,
      BigDecimal decimal,
      Number number,
      AtomicLong atomic,
      OptionalInt maybe,
      Optional<Integer> optional,
      boolean flag,
      char letter,
      String text,
      UUID id,
      TimeUnit unit,
      Instant instant,
      Duration duration,
      LocalDate date,
      LocalTime time,
      LocalDateTime local,
      Date old,
      int[] counts,
      byte[] bytes,
      Set<String> set,
      SortedSet<Integer> sorted,
      Map<Integer, String> byNumber) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tiny     | 200
          count    | 2.75
          count    | 3000000000
          count    | null
          count    | '007'
          count    | ''
          big      | 0.5
          big      | 'null'
          huge     | 2.5
          single   | 16777217
          single   | 0.1234567891
          real     | 9007199254740993
          real     | 1e400
          real     | 0.12345678901234567890123
          decimal  | ''
          number   | '007'
          atomic   | 2.75
          maybe    | 2.75
          optional | 2.75
          flag     | 1
          flag     | 'ACTIVE'
          letter   | 65
          id       | ''
          unit     | 1
          unit     | '1'
          unit     | 'WEEKS'
          unit     | ['HOURS','DAYS']
          instant  | 1772323200000
          instant  | '1772323200000'
          instant  | 1.5
          instant  | ''
          duration | 5000
          date     | 20500
          date     | [2026,3,1]
          date     | '2026-03-01T10:00:00'
          time     | '2026-03-01T10:00:00'
          local    | '2026-03-01T10:00:00Z'
          old      | 1772323200
          old      | '2026-03-01T10:00:00.000001Z'
          old      | '2026-03-01T10:00:00'
          counts   | [1,2.75]
          counts   | [null]
          bytes    | [200]
          set      | ['a','a']
          sorted   | [1,1]
          byNumber | {'01':'a'}
          """)
  void rejectsAValueThatWouldChange(String field, String json) {
    for (Place place : Place.values()) {
      assertThatThrownBy(() -> place.read(Fields.class, "{'%s':%s}".formatted(field, json)))
          .isInstanceOf(ValueException.class)
          .hasMessageContaining("Fields." + field);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tiny     | -5                          | -5
          count    | 2.0                         | 2
          count    | '42'                        | 42
          big      | 1E+3                        | 1000
          single   | 0.1                         | 0.1
          real     | 4.90                        | 4.9
          real     | 0.10000000000000001         | 0.1
          real     | 'NaN'                       | NaN
          real     | 9007199254740992            | 9.007199254740992E15
          decimal  | '12.50'                     | 12.50
          maybe    | 2                           | OptionalInt[2]
          text     | 12.50                       | 12.50
          flag     | 'true'                      | true
          letter   | '7'                         | 7
          instant  | '2026-03-01T10:00:00+02:00' | 2026-03-01T08:00:00Z
          set      | ['z','a','m']               | [z, a, m]
          """)
  void readsAValueThatStaysTheSame(String field, String json, String expected) {
    for (Place place : Place.values()) {
      assertThat(place.read(Fields.class, "{'%s':%s}".formatted(field, json)))
          .extracting(field)
          .hasToString(expected);
    }
  }

  enum Code {
    OK(200),
    GONE(410);

    @JsonValue final int number;

    Code(int number) {
      this.number = number;
    }
  }

  record Numeric(
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) TimeUnit unit,
      @JsonFormat(pattern = "yyyyMMdd") LocalDate day,
      Code code,
      Year year,
      Month month,
      YearMonth yearMonth,
      MonthDay monthDay,
      Period period,
      ZoneOffset offset,
      Date date) {}

  @ParameterizedTest
  @EnumSource
  void readsTheNumbersThatItsOwnClassWrites(Place place) {
    var value =
        new Numeric(
            Instant.ofEpochSecond(5, 1),
            TimeUnit.DAYS,
            LocalDate.of(2026, 3, 1),
            Code.GONE,
            Year.of(2026),
            Month.MAY,
            YearMonth.of(2026, 3),
            MonthDay.of(3, 1),
            Period.ofDays(2),
            ZoneOffset.ofHours(2),
            new Date(1));
    assertThat(place.copy(value)).isEqualTo(value);
  }

  @Test
  void anUntypedNumberIsNotRounded() {
    JsonCodec codec = Notation.ENTRIES.checked().codec(Object.class);
    assertThat(codec.decode("[2.75]".getBytes(UTF_8))).isEqualTo(List.of(2.75));
    assertThatThrownBy(() -> codec.decode("[12345678901234567.89]".getBytes(UTF_8)))
        .hasMessageContaining("cannot be read exactly");
  }

  @Test
  @Tag("seeded")
  void everyFloatingPointNumberIsReadAsItsOwnType() {
    Seeds.forEach(
        2000,
        seed -> {
          var random = new SplittableRandom(seed);
          double real = random.nextGaussian() * Math.pow(10, random.nextInt(-9, 12));
          String json = "{'single':%s,'real':%s}".formatted((float) real, real);
          Fields read = Place.EVENT.read(Fields.class, json);
          assertThat(List.of(read.single(), read.real())).containsExactly((float) real, real);
        });
  }

  static final class Euros {
    private final long amount;

    public Euros(long amount) {
      this.amount = amount;
    }

    public long getAmount() {
      return amount;
    }
  }

  record Price(Euros cost) {}

  @ParameterizedTest
  @EnumSource
  void aScalarIsNotPassedToAConstructor(Place place) {
    assertThatThrownBy(() -> place.read(Price.class, "{'cost':1990}"))
        .hasMessageContainingAll("Price.cost", "is not a Euros");
  }

  record Times(Instant at, LocalDate day, List<Date> dates) {}

  @Test
  void readsTheNumbersThatTheApplicationsMapperWrites() {
    var mapper =
        Notation.EVENTS
            .mapper()
            .rebuild()
            .enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();
    JsonCodec codec = new JsonValues(Notation.EVENTS, mapper).codec(Times.class);
    var value = new Times(Instant.ofEpochSecond(5, 1), LocalDate.EPOCH, List.of(new Date(7)));
    assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
  }
}
