package dev.trimaran.spring;

import static dev.trimaran.spring.CacheSamples.SLOT;

import dev.trimaran.spring.CacheSamples.Card;
import dev.trimaran.spring.CacheSamples.Color;
import dev.trimaran.spring.CacheSamples.Entry;
import dev.trimaran.spring.CacheSamples.Size;
import dev.trimaran.spring.CacheSamples.Slot;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.SliceImpl;
import org.springframework.data.domain.Sort;
import org.springframework.http.ResponseEntity;

/**
 * The keys and values that distributed caches accept since release 0.5.0, in addition to the {@link
 * CacheSamples}. The entries contain the names and fields of these classes, so do not change them.
 * Every collection has the same order in each JVM, so that the stored bytes can be compared.
 *
 * <p>If an upgrade of Spring changes the fields of its pages or responses, those entries become
 * misses by design. Then write the file again, with the jars of the release and the new Spring
 * version.
 */
final class TypedCacheSamples {

  /** An entity whose {@code equals} compares only the ID. */
  static class Customer {
    final long id;
    final String name;
    final List<Customer> partners = new ArrayList<>();

    Customer(long id, String name) {
      this.id = id;
      this.name = name;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
      return other instanceof Customer customer && id == customer.id;
    }

    @Override
    public final int hashCode() {
      return Long.hashCode(id);
    }
  }

  static final class Reseller extends Customer {
    final double discount;

    Reseller(long id, String name, double discount) {
      super(id, name);
      this.discount = discount;
    }
  }

  sealed interface Delivery {}

  record Pickup(Slot slot) implements Delivery {}

  /** Mentions the classes of the values, because a reader accepts only declared classes. */
  record Declared(
      Card card,
      Reseller reseller,
      Delivery delivery,
      ResponseEntity<Page<Slot>> response,
      Slice<Slot> slice,
      int[][] matrix,
      Slot[] slots) {}

  /** Declares several types for one cache. The methods are never called. */
  static class Methods {
    @Cacheable("mixed")
    public Optional<Declared> declared() {
      return Optional.empty();
    }

    @Cacheable("mixed")
    public Optional<Color> color() {
      return Optional.empty();
    }

    @Cacheable("mixed")
    public Optional<Object> any() {
      return Optional.empty();
    }
  }

  private static final ZonedDateTime TIME =
      ZonedDateTime.parse("2026-07-01T10:00:05.123456789+02:00[Europe/Berlin]");
  private static final String UNPAIRED_SURROGATE = "a" + Character.MIN_HIGH_SURROGATE;
  private static final PageRequest PAGE = PageRequest.of(1, 1, Sort.by("depot").descending());

  private TypedCacheSamples() {}

  static List<Entry> entries() {
    List<Entry> entries = new ArrayList<>();
    keys().forEach(key -> entries.add(new Entry("keys", key, entries.size())));
    entries.add(new Entry("text", "surrogate", UNPAIRED_SURROGATE));
    entries.add(new Entry("undeclared", "k", SLOT));
    addValues(entries, "scalar", scalars());
    addValues(entries, "time", times());
    addValues(entries, "collection", collections());
    addValues(entries, "object", objects());
    return entries;
  }

  private static void addValues(List<Entry> entries, String kind, List<Object> values) {
    for (int i = 0; i < values.size(); i++) {
      entries.add(new Entry("mixed", kind + i, values.get(i)));
    }
  }

  private static List<Object> keys() {
    return List.of(
        UNPAIRED_SURROGATE,
        new Customer(7, "Ada"),
        new SimpleKey(new Customer(7, "Ada"), PAGE),
        Pageable.unpaged(),
        URI.create("urn:parcel:7"),
        Date.from(TIME.toInstant()),
        Timestamp.from(TIME.toInstant()),
        OptionalInt.of(7),
        Map.entry("a", 1),
        String.class);
  }

  private static List<Object> scalars() {
    return List.of(
        "Zoë",
        true,
        'ü',
        Byte.MIN_VALUE,
        Short.MIN_VALUE,
        -7,
        Long.MAX_VALUE,
        1.1f,
        -0.0,
        new byte[] {0, -1},
        BigInteger.TEN.pow(30),
        new BigDecimal("1.0E+3"),
        MathContext.DECIMAL32,
        new UUID(1, 2),
        URI.create("urn:parcel:7"),
        Currency.getInstance("EUR"),
        Locale.CANADA_FRENCH,
        StandardCharsets.UTF_8,
        BitSet.valueOf(new long[] {5}),
        new AtomicLong(7),
        Optional.of("a"),
        OptionalInt.empty(),
        OptionalLong.of(-1),
        OptionalDouble.of(0.5),
        Size.LARGE,
        Slot.class);
  }

  private static List<Object> times() {
    return List.of(
        TIME,
        TIME.toInstant(),
        TIME.toLocalDate(),
        TIME.toLocalTime(),
        TIME.toLocalDateTime(),
        TIME.toOffsetDateTime(),
        OffsetTime.from(TIME),
        TIME.getZone(),
        TIME.getOffset(),
        Year.from(TIME),
        YearMonth.from(TIME),
        MonthDay.from(TIME),
        Duration.ofMillis(90_001),
        Period.of(1, 2, 3),
        Date.from(TIME.toInstant()),
        Timestamp.from(TIME.toInstant()),
        new java.sql.Date(86_400_000),
        new Time(1000),
        GregorianCalendar.from(TIME));
  }

  private static List<Object> collections() {
    List<String> letters = List.of("b", "a", "C");
    var descending = new TreeSet<String>(Comparator.reverseOrder());
    descending.addAll(letters);
    var ignoringCase = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
    letters.forEach(letter -> ignoringCase.put(letter, letters.indexOf(letter)));
    return List.of(
        letters,
        Set.of(1L),
        Map.of(SLOT, List.of(1, 2L)),
        Arrays.asList("a", null),
        new ArrayList<>(letters),
        new ArrayDeque<>(letters),
        new CopyOnWriteArrayList<>(letters),
        new PriorityQueue<>(letters),
        new HashSet<>(Set.of("a")),
        new LinkedHashSet<>(letters),
        descending,
        EnumSet.allOf(Size.class),
        new HashMap<>(Map.of(1, "a")),
        new LinkedHashMap<>(ignoringCase),
        new ConcurrentHashMap<>(Map.of(1, "a")),
        new EnumMap<>(Map.of(Size.SMALL, 1)),
        ignoringCase,
        Collections.unmodifiableSortedMap(ignoringCase),
        Collections.synchronizedList(new ArrayList<>(letters)),
        new int[][] {{1, 2}, {}},
        new Slot[] {SLOT, SLOT});
  }

  private static List<Object> objects() {
    var cyclic = new Customer(7, "Ada");
    var reseller = new Reseller(8, "Bo", 0.25);
    cyclic.partners.add(reseller);
    reseller.partners.add(cyclic);
    return List.of(
        cyclic,
        new Pickup(SLOT),
        new Color(0xFF102030),
        new PageImpl<>(List.of(SLOT), PAGE, 9),
        new SliceImpl<>(List.of(SLOT)),
        ResponseEntity.accepted().header("X-Depot", "west").body(SLOT));
  }
}
