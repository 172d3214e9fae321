package dev.trimaran.spring;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimaran.client.api.Codec;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;

/**
 * The application whose cache entries are in {@code src/test/resources/released}. The keys contain
 * the names of its records and enums, so do not rename or move this class.
 */
final class CacheSamples {

  enum Size {
    SMALL,
    LARGE {}
  }

  record Slot(String depot, int shelf, Size size) {}

  record Parcel(
      String owner,
      BigDecimal price,
      Optional<String> note,
      @Nullable String label,
      List<Size> boxes,
      Map<LocalDate, Long> counts,
      ZonedDateTime sent,
      Duration transit) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
  interface Payment {}

  record Card(String last4) implements Payment {}

  /** Has its own codec. */
  record Color(int argb) {}

  /** A bean whose property is not named like its field. */
  public static final class Carrier {
    private String label = "";

    public String getName() {
      return label;
    }

    public void setName(String name) {
      label = name;
    }
  }

  /** A value in a cache that is used through the cache manager. */
  record Entry(String cache, Object key, @Nullable Object value) {}

  private static final LocalDate DAY = LocalDate.of(2026, 2, 28);
  private static final ZonedDateTime SENT =
      ZonedDateTime.parse("2026-07-01T10:00+02:00[Europe/Berlin]");

  static final Slot SLOT = new Slot("west", 4, Size.LARGE);

  static final Parcel PARCEL =
      new Parcel(
          "Zoë \"Z\"",
          new BigDecimal("12.50"),
          Optional.empty(),
          null,
          List.of(Size.SMALL, Size.LARGE),
          Map.of(DAY, 3L),
          SENT,
          Duration.ofMinutes(90));

  private static final List<Object> KEYS =
      List.of(
          "a/b ü",
          "",
          "@text",
          true,
          'x',
          (byte) 7,
          (short) 7,
          7,
          7L,
          0.1f,
          -0.0,
          BigInteger.TEN,
          new BigDecimal("1.10"),
          new UUID(1, 2),
          Locale.UK,
          Currency.getInstance("EUR"),
          DAY,
          SENT,
          Instant.EPOCH,
          Duration.ofMinutes(90),
          DayOfWeek.MONDAY,
          Size.LARGE,
          SLOT,
          List.of("a", 1),
          Set.of("b", "a", "c"),
          Map.of("b", 2, "a", 1),
          Optional.of("a"),
          Optional.empty(),
          new int[] {1, 2},
          new String[] {"a"},
          SimpleKey.EMPTY,
          new SimpleKey("a", null, List.of(SLOT)));

  private CacheSamples() {}

  /** Returns an entry for each kind of key, and for each kind of value. */
  static List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    KEYS.forEach(key -> entries.add(new Entry("keys", key, entries.size())));
    var carrier = new Carrier();
    carrier.setName("north");
    entries.addAll(
        List.of(
            new Entry("text", "plain", "Zoë \"Z\""),
            new Entry("text", "empty", ""),
            new Entry("text", "null", null),
            new Entry("bytes", "plain", new byte[] {0, 1, -1}),
            new Entry("bytes", "escaped", new byte[] {-1}),
            new Entry("longs", "k", Long.MIN_VALUE),
            new Entry("doubles", "k", 0.1),
            new Entry("booleans", "k", true),
            new Entry("decimals", "k", new BigDecimal("100.00")),
            new Entry("ids", "k", new UUID(1, 2)),
            new Entry("instants", "k", Instant.ofEpochSecond(5, 123_456_789)),
            new Entry("sizes", "k", Size.LARGE),
            new Entry("parcels", "k", PARCEL),
            new Entry("carriers", "k", carrier),
            new Entry("payments", "k", new Card("1234")),
            new Entry("colors", "k", new Color(0xFF102030)),
            new Entry("near", "k", SLOT),
            new Entry("quorum", "k", SLOT),
            new Entry("odd/{name}%", "k", SLOT)));
    return entries;
  }

  static ApplicationContextRunner application(String redisUri) {
    List<String> properties = new ArrayList<>();
    for (Entry entry : entries()) {
      if (entry.value() != null) {
        Class<?> type =
            switch (entry.value()) {
              case Enum<?> constant -> constant.getDeclaringClass();
              case Payment payment -> Payment.class;
              default -> entry.value().getClass();
            };
        properties.add("trimaran.cache.caches[" + entry.cache() + "].type=" + type.getName());
      }
    }
    return Applications.runner()
        .withUserConfiguration(Methods.class, Codecs.class)
        .withPropertyValues(properties.toArray(String[]::new))
        .withPropertyValues(
            "trimaran.cluster.redis=" + redisUri,
            "trimaran.cluster.timeout=1m",
            "trimaran.cache.caches[near].near-cache.max-age=1m",
            "trimaran.cache.caches[quorum].quorum-reads=true",
            "trimaran.cache.caches[loaded].time-to-live=1h");
  }

  static class Codecs {
    @Bean
    Codec<Color> colors() {
      return Codec.of(
          color -> ByteBuffer.allocate(4).putInt(color.argb()).array(),
          bytes -> new Color(ByteBuffer.wrap(bytes).getInt()));
    }
  }

  /** Methods whose return types select the encoding. Each calls {@code onMiss} when it runs. */
  static class Methods {
    @Cacheable(value = "lists", key = "'k'")
    public List<Parcel> list(Runnable onMiss) {
      onMiss.run();
      return List.of(PARCEL);
    }

    @Cacheable(value = "maps", key = "'k'")
    public Map<Long, Set<Slot>> map(Runnable onMiss) {
      onMiss.run();
      return Map.of(7L, Set.of(SLOT));
    }

    @Cacheable(value = "optionals", key = "#isPresent")
    public Optional<Slot> optional(boolean isPresent, Runnable onMiss) {
      onMiss.run();
      return isPresent ? Optional.of(SLOT) : Optional.empty();
    }

    @Cacheable(value = "loaded", key = "'k'", sync = true)
    public Slot loaded(Runnable onMiss) {
      onMiss.run();
      return SLOT;
    }

    @Cacheable(value = "futures", key = "'k'", sync = true)
    public CompletableFuture<Slot> future(Runnable onMiss) {
      onMiss.run();
      return CompletableFuture.completedFuture(SLOT);
    }

    @Cacheable(value = "fluxes", key = "'k'", sync = true)
    public Flux<Slot> flux(Runnable onMiss) {
      onMiss.run();
      return Flux.just(SLOT, SLOT);
    }
  }
}
