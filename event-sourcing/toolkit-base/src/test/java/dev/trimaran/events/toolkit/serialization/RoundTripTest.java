package dev.trimaran.events.toolkit.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.io.File;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.annotation.JsonDeserialize;

/** A value either survives a round trip unchanged or is rejected. */
class RoundTripTest {

  enum Twins {
    ONE,
    TWO;

    @Override
    public String toString() {
      return "one of two";
    }
  }

  enum Sign {
    PLUS {},
    MINUS {}
  }

  record Sku(String code) {}

  record Seat(int row, String letter) {}

  /** A value that is serialized as a string and created from that string. */
  record Iban(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  sealed interface Shape {
    record Circle(double radius) implements Shape {}

    record Named(String kind, int size) implements Shape {}

    sealed interface Flat extends Shape {
      record Big(int width) implements Flat {}
    }

    sealed interface Solid extends Shape {
      record Big(int weight) implements Solid {}
    }
  }

  record Box<T>(T content) {}

  record Decimal(BigDecimal value) {}

  record Whole(BigInteger value) {}

  record Real(double value, float half) {}

  record Offset(OffsetDateTime value) {}

  record Zoned(ZonedDateTime value) {}

  record Files(Path path, InetAddress address) {}

  record Constants(Twins twin, Sign sign, Map<Twins, Sign> signs) {}

  record Shapes(List<Shape> all, Shape.Flat flat) {}

  record Counts(Map<Sku, Integer> value) {}

  record Seats(Map<Seat, Optional<Sku>> value) {}

  record Accounts(Map<Iban, BigDecimal> value) {}

  record Zones(Map<ZonedDateTime, Locale> value, Map<Locale, Integer> languages) {}

  record Pairs(Map<List<Integer>, String> lists, Map<Shape, String> shapes) {}

  record Others(
      Map<Path, Integer> paths,
      Map<Charset, Integer> charsets,
      Map<File, Integer> files,
      Map<TimeZone, Integer> zones,
      Map<OptionalInt, Integer> maybes) {}

  record Boxes(Box<Map<Sku, BigDecimal>> value) {}

  record Total(BigDecimal total, boolean open) {
    public String getTotal() {
      return "EUR " + total;
    }

    public boolean isOpen() {
      return false;
    }
  }

  record Loose(Object value, Map<String, Object> more) {}

  record Gathered(Collection<String> some, Deque<Integer> line, Pattern pattern) {}

  private static Stream<Record> equal() throws Exception {
    var summer = ZonedDateTime.of(2024, 7, 1, 10, 0, 0, 0, ZoneId.of("Europe/Berlin"));
    var autumn = ZonedDateTime.of(2024, 10, 27, 2, 30, 0, 0, ZoneId.of("Europe/Berlin"));
    return Stream.of(
        new Decimal(new BigDecimal("4.90")),
        new Decimal(new BigDecimal("0.123456789012345678901234567890")),
        new Decimal(new BigDecimal("1E+3")),
        new Decimal(new BigDecimal("0E-10")),
        new Decimal(new BigDecimal("1E-400")),
        new Decimal(new BigDecimal("1E+100000000")),
        new Whole(BigInteger.TEN.pow(1500)),
        new Real(-0.0, 1.1f),
        new Real(Double.NaN, Float.MIN_VALUE),
        new Real(Double.NEGATIVE_INFINITY, -0.0f),
        new Offset(OffsetDateTime.parse("2024-03-01T10:15:30.123456789+05:30")),
        new Offset(OffsetDateTime.parse("2024-03-01T10:15Z")),
        new Zoned(summer),
        new Zoned(autumn.withLaterOffsetAtOverlap()),
        new Zoned(summer.withZoneSameInstant(ZoneId.of("UTC"))),
        new Files(Path.of("a b/c"), InetAddress.getByAddress(new byte[] {10, 0, 0, 1})),
        new Constants(Twins.TWO, Sign.MINUS, Map.of(Twins.ONE, Sign.PLUS)),
        new Shapes(
            List.of(
                new Shape.Circle(1),
                new Shape.Named("visa", 3),
                new Shape.Flat.Big(1),
                new Shape.Solid.Big(2)),
            new Shape.Flat.Big(4)),
        new Counts(Map.of(new Sku("tea"), 2, new Sku("Sku[code=tea]"), 3, new Sku("{"), 4)),
        new Seats(Map.of(new Seat(1, "a, letter=b"), Optional.of(new Sku("t")))),
        new Accounts(
            Map.of(
                new Iban("DE1"),
                new BigDecimal("1.10"),
                new Iban("{\"text\":\"x\"}"),
                BigDecimal.ONE)),
        new Zones(
            Map.of(summer, Locale.GERMANY),
            Map.of(Locale.forLanguageTag("zh-Hans-CN"), 1, Locale.CANADA_FRENCH, 2)),
        new Pairs(Map.of(List.of(1, 2), "a"), Map.of(new Shape.Circle(1), "round")),
        new Others(
            Map.of(Path.of("a/b"), 1),
            Map.of(StandardCharsets.UTF_8, 2),
            Map.of(new File("a"), 3),
            Map.of(TimeZone.getTimeZone("Europe/Paris"), 4),
            Map.of(OptionalInt.of(1), 5)),
        new Boxes(new Box<>(Map.of(new Sku("tea"), new BigDecimal("4.90")))),
        new Total(new BigDecimal("4.90"), true),
        new Loose("text", Map.of("a", 1, "b", List.of(true, 2.5, "c"))));
  }

  private static Object read(JsonEvents json, ProposedEvent written) {
    return json.read(new RecordedEvent(0, "s", 0, Instant.EPOCH, written)).getFirst();
  }

  private static ProposedEvent write(JsonEvents json, Object event) {
    return json.write(UUID.randomUUID(), event, EventContext.NONE);
  }

  @ParameterizedTest
  @MethodSource("equal")
  void anEventSurvivesARoundTrip(Record event) {
    JsonEvents json = JsonEvents.of(event.getClass());
    ProposedEvent written = write(json, event);
    assertThat(read(json, written)).isEqualTo(event);

    String type = event.getClass().getSimpleName();
    assertThat(read(json.changed(type, 1, data -> data.put("note", "")), written)).isEqualTo(event);
    assertThat(json.fromJson(json.toJson(event))).containsExactly(event);
  }

  @Test
  void valuesWithoutEqualsKeepTheirContentInARoundTrip() {
    var event =
        new Gathered(
            Map.of("a", "b").values(), new ArrayDeque<>(List.of(1, 2)), Pattern.compile("a+"));
    JsonEvents json = JsonEvents.of(Gathered.class);
    assertThat(read(json, write(json, event)))
        .usingRecursiveComparison()
        .withEqualsForType((one, other) -> one.toString().equals(other.toString()), Pattern.class)
        .isEqualTo(event);
  }

  // ---- rejected types and values

  interface Open {}

  record Task(Runnable work) {}

  record Deferred(List<Supplier<String>> values) {}

  record Kept(Open value) {}

  @Test
  void rejectsUnreadableTypesAtRegistration() {
    assertThatThrownBy(() -> JsonEvents.of(Task.class))
        .isInstanceOf(SerializationException.class)
        .hasMessage(
            "Task.work is a java.lang.Runnable, which could be written but never read back: store"
                + " plain values instead");
    assertThatThrownBy(() -> JsonEvents.of(Deferred.class)).hasMessageContaining("Deferred.values");
  }

  record Shut(int number) implements Open {}

  record Annotated(@JsonDeserialize(as = Shut.class) Open value) {}

  @Test
  void anUnsealedTypeRequiresTypeAnnotations() {
    JsonEvents json = JsonEvents.of(Kept.class, Annotated.class);
    var event = new Annotated(new Shut(7));
    assertThat(read(json, write(json, event))).isEqualTo(event);
    assertThatThrownBy(() -> write(json, new Kept(new Shut(7))))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("Kept can be written as JSON but not read back");
  }

  @Test
  void rejectsValuesThatWouldChangeInARoundTrip() {
    JsonEvents json = JsonEvents.of(Loose.class, Box.class);
    for (Object value :
        List.of(5L, new BigDecimal("4.90"), Instant.EPOCH, new Sku("a"), Map.of("b", 1.5f))) {
      assertThatThrownBy(() -> write(json, new Loose(value, Map.of())))
          .isInstanceOf(SerializationException.class)
          .hasMessageStartingWith("Loose.value")
          .hasMessageContaining("give that component a more specific type");
      assertThatThrownBy(() -> write(json, new Loose("", Map.of("a", value))))
          .hasMessageStartingWith("Loose.more[a]");
      assertThatThrownBy(() -> write(json, new Box<>(value))).hasMessageStartingWith("Box.content");
    }
  }

  @Test
  void anEnumConstantIsValidAsAnEventAndAsProcessData() {
    JsonEvents json = JsonEvents.of(Twins.class);
    assertThat(read(json, write(json, Twins.TWO))).isEqualTo(Twins.TWO);
    assertThat(json.fromJson(json.toJson(Twins.TWO))).containsExactly(Twins.TWO);
  }
}
