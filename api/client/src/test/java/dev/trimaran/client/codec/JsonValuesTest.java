package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.json.ClosedTypes;
import dev.trimaran.json.Notation;
import dev.trimaran.testsupport.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.annotation.JsonDeserialize;

/** A value survives a round trip or is rejected, and different keys have different encodings. */
@SuppressWarnings("NullAway")
class JsonValuesTest {
  public static class Fee {
    public String code = "base";

    @Override
    public boolean equals(Object other) {
      return other instanceof Fee fee && fee.code.equals(code);
    }

    @Override
    public int hashCode() {
      return code.hashCode();
    }
  }

  public static class Surcharge extends Fee {
    public int cents = 5;
  }

  public static class Labels extends ArrayList<String> {
    String owner;
  }

  record Bill(List<Fee> fees) {}

  record Loose(@JsonProperty("more") Map<String, Object> extras) {}

  record Ranked(SortedSet<Integer> scores) {}

  record Stamped(Date at) {}

  record Bag(Collection<String> items) {}

  record Doubled(int size) {
    Doubled {
      size *= 2;
    }
  }

  record Clamped(int size) {
    public int getSize() {
      return Math.min(size, 9);
    }
  }

  sealed interface Step {}

  sealed interface Move extends Step {}

  record Walk(String kind, BigDecimal meters) implements Move {}

  record Rest() implements Step {}

  enum Turn implements Move {
    LEFT {},
    RIGHT
  }

  record Route(
      List<Step> steps,
      Set<String> names,
      Map<Long, Double> weights,
      Instant at,
      LocalDateTime local,
      Duration time,
      String text) {}

  private static <T> String json(Class<T> type, T value) {
    return new String(Codec.of(type).encode(value), UTF_8).replace('"', '\'');
  }

  private static <T> void assertRejected(Class<T> type, T valid, T invalid, String message) {
    Codec<T> codec = Codec.of(type);
    if (valid != null) {
      codec.encode(valid);
    }
    assertThatThrownBy(() -> codec.encode(invalid))
        .isInstanceOf(TrimaranException.Rejected.class)
        .hasMessageContaining(message);
  }

  @Test
  void rejectsEveryValueThatWouldChangeAndNamesTheField() {
    assertRejected(
        Bill.class,
        new Bill(List.of(new Fee())),
        new Bill(List.of(new Fee(), new Surcharge())),
        "Bill.fees[1] is a " + Surcharge.class.getName());
    for (Object value :
        List.of(1L, 0.1f, new BigDecimal("0.10"), Instant.EPOCH, Set.of("a"), new Rest())) {
      assertRejected(
          Loose.class, new Loose(Map.of("a", 1)), new Loose(Map.of("a", value)), "Loose.extras[a]");
    }
    var scores = new TreeSet<>(List.of(1, 2));
    assertRejected(Ranked.class, new Ranked(scores), new Ranked(scores.reversed()), "comparator");
    assertRejected(
        Stamped.class,
        new Stamped(new Date(1)),
        new Stamped(new java.sql.Timestamp(1)),
        "Stamped.at");
    assertRejected(Bag.class, new Bag(List.of("a")), new Bag(Set.of("a")), "Bag.items");
    assertRejected(Doubled.class, null, new Doubled(1), "Doubled.size");
    assertThat(json(Clamped.class, new Clamped(10))).isEqualTo("{'size':10}");
    var labels = new Labels();
    labels.owner = "ann";
    assertRejected(Labels.class, new Labels(), labels, "Labels.owner");
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  record Profile(
      String name,
      @JsonIgnore String token,
      List<String> tags,
      JsonNode notes,
      @JsonFormat(pattern = "HH:mm") LocalTime seen) {}

  record Fixed(@JsonDeserialize(as = Walk.class) Step step) {}

  @Test
  void encodesValuesAsTheirJacksonAnnotationsSpecify() {
    assertThat(
            json(
                Profile.class,
                new Profile(
                    "a",
                    "b",
                    List.of(),
                    Notation.ENTRIES.mapper().createArrayNode().add(1L),
                    LocalTime.of(1, 2, 3))))
        .isEqualTo("{'name':'a','notes':[1],'seen':'01:02'}");
    var walk = new Walk("a", BigDecimal.ONE);
    assertThat(json(Walk.class, walk)).isEqualTo("{'kind':'a','meters':1}");
    assertThat(json(Fixed.class, new Fixed(walk))).isEqualTo("{'step':{'kind':'a','meters':1}}");
    assertThat(json(Step.class, walk)).isEqualTo("{'@type':'Walk','kind':'a','meters':1}");
  }

  @SafeVarargs
  private static <T> T pick(Random random, T... values) {
    return values[random.nextInt(values.length)];
  }

  @Test
  @Tag("seeded")
  void typesExemptFromTheRoundTripCheckSurviveARoundTrip() {
    assertThat(ClosedTypes.isExact(Route.class)).isTrue();
    Codec<Route> codec = Codec.of(Route.class);
    Seeds.forEach(
        300,
        seed -> {
          var random = new Random(new SplittableRandom(seed).nextLong());
          String text =
              pick(random, "", "\0\"é😀", "\ud800x", "x\udc00", "x\ud800", "\ud800\ud800\udc00");
          var meters =
              new BigDecimal(
                  new BigInteger(pick(random, 0, 70, 5000), random), random.nextInt(-400, 400));
          var route =
              new Route(
                  Arrays.asList(
                      new Walk(text, meters), new Rest(), null, pick(random, Turn.values())),
                  new LinkedHashSet<>(List.of("z", text, "a")),
                  Map.of(
                      random.nextLong(),
                      pick(
                          random,
                          -0.0,
                          Double.NaN,
                          Double.NEGATIVE_INFINITY,
                          Double.longBitsToDouble(random.nextLong()))),
                  pick(
                      random, Instant.MAX, Instant.MIN, Instant.ofEpochSecond(random.nextInt(), 1)),
                  pick(
                      random,
                      LocalDateTime.MAX,
                      LocalDateTime.MIN,
                      LocalDateTime.of(0, 1, 1, 0, 0)),
                  Duration.ofNanos(random.nextLong() >> random.nextInt(64)),
                  text);
          Route read = codec.decode(codec.encode(route));
          assertThat(read).isEqualTo(route);
          assertThat(read.names()).containsExactlyElementsOf(route.names());
        });
  }

  record Hidden(String shop, @JsonIgnore int number) {}

  /** Jackson can write this class, but not create it. */
  public static final class Serial {
    private final String prefix;
    private final int number;

    private Serial(int both, boolean unused) {
      prefix = "s" + both;
      number = both;
    }

    public String getSeries() {
      return prefix;
    }

    public int getNumber() {
      return number % 100;
    }
  }

  @Test
  void rejectsOnlyWritesOfKeysThatCouldCollide() {
    Codec<Hidden> hidden = Codec.of(Hidden.class);
    assertThatThrownBy(() -> Codecs.forNewKey(hidden, new Hidden("a", 1)))
        .hasMessageContaining("Hidden.number");
    assertThat(Codecs.forLookup(hidden, new Hidden("a", 1)))
        .asString(UTF_8)
        .isEqualTo("{\"shop\":\"a\"}");
    Codec<Serial> serials = Codec.of(Serial.class);
    assertThat(Codecs.forNewKey(serials, new Serial(7, true))).asString(UTF_8).contains("s7");
    assertThatThrownBy(() -> Codecs.forNewKey(serials, new Serial(107, true)))
        .hasMessageContaining("Serial.number");
    assertThatThrownBy(() -> Codecs.forNewKey(Codec.of(Object.class), 7L))
        .hasMessageContaining("share one entry");
  }

  record Trip(@JsonAlias("old") int count, Step step, Map<String, Fee> fees, List<Fee> list) {}

  private static String update(String stored, Trip next) {
    byte[] bytes = stored.replace('\'', '"').getBytes(UTF_8);
    return new String(Codecs.forUpdate(Codec.of(Trip.class), bytes, next), UTF_8)
        .replace('"', '\'');
  }

  @Test
  void anUpdateKeepsUnknownPropertiesExactly() {
    String stored =
        "{'old': 1, 'step': {'@type':'Rest','hours':1.10}, 'note': 'é\\'',"
            + " 'fees':{'a':{'code':'x','rate':-0.0},'b':{'code':'y'}},'list':[{'code':'base','n':[1]}]}";
    assertThat(update(stored, new Trip(2, new Rest(), Map.of("a", new Fee()), List.of(new Fee()))))
        .isEqualTo(
            "{'count':2,'step':{'@type':'Rest','hours':1.10},'fees':{'a':{'code':'base','rate':-0.0}},"
                + "'list':[{'code':'base','n':[1]}],'note':'é\\''}");
    assertThat(update(stored, new Trip(2, new Walk("a", null), null, List.of())))
        .doesNotContain("hours", "rate", "'n'")
        .contains("note");
  }
}
