package dev.trimaran.raft.typed.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.SortedSet;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** One version of a class writes a value, and another version reads it. */
class ChangedClassTest {

  private static <T> T read(Object written, Class<T> changed) {
    return read(written.getClass(), written, changed);
  }

  private static <T> T read(Class<?> declared, Object written, Class<T> changed) {
    byte[] bytes = new ValueCodec<Object>(declared, "the old value").encode(written);
    return new ValueCodec<T>(changed, "the new value").decode(bytes);
  }

  @Test
  void anUnusedNullBecomesAnEmptyOptional() {
    record Before(@Nullable String note) {}
    record After(Optional<String> note) {}
    assertThat(read(new Before(null), After.class).note()).isEmpty();
  }

  enum Status {
    ACTIVE,
    DONE
  }

  static Stream<Arguments> exactChanges() {
    return Stream.of(
        arguments(7, 7L),
        arguments(7L, (byte) 7),
        arguments(7, 7.0),
        arguments(2.0, 2),
        arguments(0.1f, (double) 0.1f),
        arguments(0.5, 0.5f),
        arguments(2.75, new BigDecimal("2.75")),
        arguments(new BigDecimal("1E+3"), 1000),
        arguments(Long.MAX_VALUE, BigInteger.valueOf(Long.MAX_VALUE)),
        arguments(Float.NaN, Double.NaN),
        arguments('a', "a"),
        arguments("DONE", Status.DONE),
        arguments(Date.from(Instant.EPOCH), Instant.EPOCH));
  }

  @ParameterizedTest
  @MethodSource("exactChanges")
  void anotherTypeGetsTheExactValue(Object written, Object expected) {
    assertThat(read(written, expected.getClass())).isEqualTo(expected);
  }

  static Stream<Arguments> inexactChanges() {
    return Stream.of(
        arguments(Status.ACTIVE, Boolean.class),
        arguments(1, Boolean.class),
        arguments(Status.ACTIVE, Character.class),
        arguments(12, Character.class),
        arguments(2.75, Integer.class),
        arguments(1L << 40, Integer.class),
        arguments((1 << 24) + 1, Float.class),
        arguments((1L << 53) + 1, Double.class),
        arguments(0.1, Float.class),
        arguments(1e300, Float.class),
        arguments(1e23, BigInteger.class),
        arguments(new BigDecimal("0.12345678901234567890"), Double.class),
        arguments("007", Integer.class),
        arguments(2026, Year.class),
        arguments(1L, Instant.class),
        arguments(0, Status.class),
        arguments(Status.DONE, byte[].class),
        arguments(new byte[] {1}, String.class),
        arguments(Instant.ofEpochSecond(0, 1), Date.class),
        arguments(OffsetDateTime.parse("2030-01-01T00:00:01+02:00"), Instant.class),
        arguments("Nowhere", TimeZone.class));
  }

  @ParameterizedTest
  @MethodSource("inexactChanges")
  void anInexactValueIsAnError(Object written, Class<?> changed) {
    assertThatThrownBy(() -> read(written, changed)).hasMessageContaining("cannot be read exactly");
  }

  record Listed(List<Integer> items) {}

  record Unique(Set<Integer> items) {}

  @Test
  void aCollectionLosesNeitherElementsNorTheirOrder() {
    record Single(Optional<Integer> items) {}
    record Sorted(SortedSet<Integer> items) {}
    record Pairs(List<List<Integer>> items) {}
    record Keyed(Map<Integer, Integer> items) {}
    assertThat(read(new Listed(List.of(2, 1)), Unique.class).items()).containsExactly(2, 1);
    assertThat(read(new Listed(List.of(2)), Single.class).items()).contains(2);
    for (Class<?> changed : List.of(Unique.class, Single.class)) {
      assertThatThrownBy(() -> read(new Listed(List.of(1, 1)), changed))
          .hasMessageContainingAll(
              changed.getSimpleName() + ".items", "@JsonIgnoreProperties(\"items\")");
    }
    assertThatThrownBy(() -> read(new Unique(new LinkedHashSet<>(List.of(2, 1))), Sorted.class))
        .hasMessageContaining("Sorted.items");
    assertThatThrownBy(() -> read(new Pairs(List.of(List.of(1, 2), List.of(1, 3))), Keyed.class))
        .hasMessageContaining("Keyed.items");
  }

  record Count(int count) {}

  record Boxed(@Nullable Integer count) {}

  @Test
  void zeroAndNullStayApart() {
    assertThat(read(new Count(0), Boxed.class)).isEqualTo(new Boxed(0));
    assertThatThrownBy(() -> read(new Boxed(null), Count.class))
        .hasMessageContaining("Count.count");
  }

  @Test
  void anUnknownComponentIsIgnoredOnlyWhileItIsUnused() {
    record Added(int count, @Nullable Integer limit) {}
    assertThat(read(new Count(1), Added.class)).isEqualTo(new Added(1, null));
    assertThat(read(new Added(1, null), Count.class)).isEqualTo(new Count(1));
    assertThatThrownBy(() -> read(new Added(1, 0), Count.class))
        .hasMessageContaining("Count has no 'limit'");
  }

  @Test
  void aRenameIsAnErrorUntilItIsDeclared() {
    record Renamed(int total) {}
    record Aliased(@JsonAlias("count") int total) {}
    @JsonIgnoreProperties("count")
    record Replaced(int total) {}
    for (int count : new int[] {0, 5}) {
      assertThatThrownBy(() -> read(new Count(count), Renamed.class))
          .hasMessageContainingAll(
              "Renamed has no 'count'",
              "@JsonAlias(\"count\")",
              "@JsonIgnoreProperties(\"count\")");
      assertThat(read(new Count(count), Aliased.class).total()).isEqualTo(count);
      assertThat(read(new Count(count), Replaced.class).total()).isZero();
    }
    record Both(int count, int total) {}
    assertThatThrownBy(() -> read(new Both(1, 2), Aliased.class)).hasMessageContaining("two names");
  }

  sealed interface Payment {}

  record Cash(Status status) implements Payment {}

  record Card(Status status) implements Payment {}

  interface Older {
    enum Status {
      ACTIVE
    }

    sealed interface Payment {}

    record Cash(Status status) implements Payment {}
  }

  @Test
  void anUnknownConstantOrSubtypeIsAnErrorWithItsDeclaration() {
    assertThatThrownBy(() -> read(Payment.class, new Cash(Status.DONE), Older.Payment.class))
        .hasMessageContainingAll("Cash.status", "enum Status { DONE, ... }");
    assertThatThrownBy(() -> read(Payment.class, new Card(Status.DONE), Older.Payment.class))
        .hasMessageContaining("record Card(...) implements Payment");
  }

  /** Lombok's output for {@code @Builder.Default} in a class with a handwritten constructor. */
  static final class Built {
    int count;
    int retries;
    int assigned = 1;

    static int $default$retries() {
      return 3;
    }

    static int $default$assigned() {
      return 2;
    }
  }

  @Test
  void aMissingFieldGetsLomboksDefault() {
    assertThat(read(new Count(5), Built.class))
        .extracting(built -> built.count, built -> built.retries, built -> built.assigned)
        .containsExactly(5, 3, 1);
    assertThat(read(new Built(), Built.class).retries).isZero();
  }

  static final class DefaultConstructorMarker {}

  /**
   * Kotlin's output for {@code @JvmRecord data class Job(val count: Int, val retries: Int = 3)}.
   */
  record Job(int count, int retries) {
    Job(int count, int retries, int mask, DefaultConstructorMarker marker) {
      this(count, (mask & 2) != 0 ? 3 : retries);
    }
  }

  /** Kotlin's output for {@code object Reset}. */
  static final class Reset {
    public static final Reset INSTANCE = new Reset();
  }

  @Test
  void aMissingComponentGetsKotlinsDefault() {
    assertThat(read(new Count(5), Job.class)).isEqualTo(new Job(5, 3));
    assertThat(read(new Job(5, 0), Job.class)).isEqualTo(new Job(5, 0));
  }

  @Test
  void aKotlinObjectRemainsTheOnlyInstance() {
    assertThat(read(Reset.INSTANCE, Reset.class)).isSameAs(Reset.INSTANCE);
    assertThat(DeepCopy.of(Reset.INSTANCE)).isSameAs(Reset.INSTANCE);
  }

  record Shelf(List<Integer> items) {}

  @Test
  void aSharedObjectSurvivesTheRemovalOfItsFirstReference() {
    record Indexes(List<Shelf> dropped, Shelf shelf, List<Integer> items, List<Integer> again) {}
    @JsonIgnoreProperties("dropped")
    record Fewer(Shelf shelf, List<Integer> items, List<Integer> again) {}
    @JsonIgnoreProperties("dropped")
    record Retyped(Shelf shelf, List<Integer> items, List<Long> again) {}
    var shelf = new Shelf(new ArrayList<>(List.of(1)));
    var indexes = new Indexes(List.of(shelf, shelf), shelf, shelf.items(), shelf.items());

    Fewer fewer = read(indexes, Fewer.class);
    assertThat(fewer.items()).containsExactly(1).isSameAs(fewer.shelf().items());
    assertThat(fewer.again()).isSameAs(fewer.items());
    assertThatThrownBy(() -> read(indexes, Retyped.class)).hasMessageContaining("Retyped.again");
  }

  static Stream<Arguments> simpleValues() {
    return Stream.of(
        arguments(Currency.class, Currency.getInstance("EUR")),
        arguments(Locale.class, Locale.ROOT),
        arguments(Locale.class, Locale.forLanguageTag("sr-Latn-RS")),
        arguments(URI.class, URI.create("urn:a%20b")),
        arguments(Charset.class, StandardCharsets.UTF_16LE),
        arguments(Path.class, Path.of("..", "a b")),
        arguments(File.class, new File("a", "b")),
        arguments(Date.class, Date.from(Instant.ofEpochMilli(-1))),
        arguments(TimeZone.class, TimeZone.getTimeZone("Asia/Tokyo")),
        arguments(ZoneId.class, ZoneId.of("Asia/Tokyo")),
        arguments(ZoneId.class, ZoneOffset.UTC),
        arguments(ZoneOffset.class, ZoneOffset.ofHours(-3)),
        // This local time occurs twice.
        arguments(ZonedDateTime.class, ZonedDateTime.parse("2025-10-26T02:30+01:00[Europe/Paris]")),
        arguments(OffsetTime.class, OffsetTime.MAX),
        arguments(Period.class, Period.of(1, 14, -3)),
        arguments(Year.class, Year.of(10_000)),
        arguments(YearMonth.class, YearMonth.of(2030, 2)),
        arguments(MonthDay.class, MonthDay.of(2, 29)),
        arguments(OptionalInt.class, OptionalInt.of(0)),
        arguments(OptionalLong.class, OptionalLong.empty()),
        arguments(OptionalDouble.class, OptionalDouble.of(Double.NaN)),
        arguments(BigInteger.class, BigInteger.TEN.pow(2000)));
  }

  @ParameterizedTest
  @MethodSource("simpleValues")
  void storesAndCopiesTheSimpleTypesOfEvents(Class<?> declared, Object value) {
    assertThat(read(declared, value, declared)).isEqualTo(value);
    assertThat(DeepCopy.of(value)).isEqualTo(value);
  }

  @Test
  void rejectsASimpleValueThatItsTextDoesNotDescribe() {
    record Zoned(TimeZone zone) {}
    record Spoken(Locale locale) {}
    assertThatThrownBy(() -> read(new Zoned(new SimpleTimeZone(1, "UTC")), Zoned.class))
        .hasMessageContaining("Zoned.zone is a java.util.SimpleTimeZone");
    assertThatThrownBy(() -> read(new Spoken(Locale.of("en_US")), Spoken.class))
        .hasMessageContaining("Spoken.locale is a java.util.Locale");
  }
}
