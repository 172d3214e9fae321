package dev.trimaran.embedded;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ImmutableInvoice;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The application whose members are in {@code src/test/resources/released}. Stored data depends on
 * its names and values, so add a new list for a new release.
 */
final class MemberSamples {

  enum Size {
    SMALL,
    LARGE
  }

  record Slot(String depot, int shelf, LocalDate day) {}

  record Parcel(
      String owner,
      BigDecimal price,
      Optional<String> note,
      List<Size> boxes,
      Map<String, Long> counts,
      ZonedDateTime sent) {}

  record Shipped(String parcel) {}

  /** A bean whose property is not named like its field. */
  public static final class Carrier {
    private String label = "";

    public String getName() {
      return label;
    }

    public void setName(String name) {
      label = name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Carrier carrier && label.equals(carrier.label);
    }

    @Override
    public int hashCode() {
      return label.hashCode();
    }
  }

  sealed interface Payment {}

  record Card(String last4) implements Payment {}

  record Cash() implements Payment {}

  record Split(List<Payment> parts) implements Payment {}

  record Box<T>(T content) {}

  record Order(
      Box<Slot> slot, Optional<Payment> payment, OptionalLong weight, @Nullable String label) {}

  record Stock(
      Set<Size> sizes,
      Map<LocalDate, List<Long>> sold,
      Map<Size, Slot> slots,
      Map<String, Object> extras) {}

  record Labels(SortedSet<String> names, SortedMap<Integer, String> ranks) {}

  record Load(List<Integer> weights) {
    public int getTotal() {
      return weights.stream().mapToInt(Integer::intValue).sum();
    }
  }

  /** A map with one entry. */
  record Sample<K, V>(String name, Function<Trimaran, DistributedMap<K, V>> open, K key, V value) {
    void write(Trimaran client) {
      open.apply(client).put(key, value);
    }
  }

  private static final LocalDate DAY = LocalDate.of(2026, 2, 28);
  private static final ZonedDateTime SENT = DAY.atStartOfDay(ZoneId.of("Europe/Berlin"));
  private static final Instant INSTANT = Instant.ofEpochSecond(5, 123_456_789);
  private static final Slot SLOT = new Slot("west", 4, DAY);
  private static final Parcel PARCEL =
      new Parcel(
          "Zoë",
          new BigDecimal("12.50"),
          Optional.empty(),
          List.of(Size.LARGE),
          Map.of("tea", 3L),
          SENT);
  private static final Stock STOCK =
      new Stock(
          Set.of(Size.SMALL),
          Map.of(DAY, List.of(1L, 2L)),
          Map.of(Size.LARGE, SLOT),
          Map.of("mixed", List.of(1, "a", true)));
  private static final Codec<Integer> BINARY =
      Codec.of(
          number -> ByteBuffer.allocate(4).putInt(number).array(),
          bytes -> ByteBuffer.wrap(bytes).getInt());

  static final List<Sample<?, ?>> SINCE_0_4 =
      List.of(
          map("text", String.class, "a/b ü", Parcel.class, PARCEL),
          map("numbers", Long.class, -7L, Double.class, 0.1),
          map("ids", UUID.class, new UUID(1, 2), Size.class, Size.SMALL),
          map("days", LocalDate.class, DAY, Instant.class, INSTANT),
          map(
              "stamps",
              Timestamp.class,
              new Timestamp(1_000_123),
              BigDecimal.class,
              new BigDecimal("1.10")),
          map("slots", Slot.class, SLOT, Carrier.class, carrier()),
          map("carriers", Carrier.class, carrier(), String.class, "x"));

  static final List<Sample<?, ?>> SINCE_0_5 =
      List.of(
          map("odd/{name}%", String.class, "", String.class, ""),
          map("stock", String.class, "%2F", Stock.class, STOCK),
          new Sample<Integer, Integer>(
              "codecs", client -> client.map("codecs", BINARY, BINARY), -2, 0),
          keyAndValue(String.class, "\"Zoë\"\n\0⛵" + Character.toString(0x1F30A)),
          keyAndValue(byte[].class, new byte[] {0, '/', -1}),
          keyAndValue(Boolean.class, true),
          keyAndValue(Character.class, 'ü'),
          keyAndValue(Byte.class, Byte.MIN_VALUE),
          keyAndValue(Short.class, Short.MIN_VALUE),
          keyAndValue(Integer.class, Integer.MIN_VALUE),
          keyAndValue(Long.class, Long.MAX_VALUE),
          keyAndValue(Float.class, 1.1f),
          keyAndValue(Double.class, Double.NEGATIVE_INFINITY),
          keyAndValue(BigInteger.class, BigInteger.TEN.pow(30)),
          keyAndValue(BigDecimal.class, new BigDecimal("1.0E+3")),
          keyAndValue(UUID.class, new UUID(-1, 2)),
          keyAndValue(Size.class, Size.LARGE),
          keyAndValue(URI.class, URI.create("urn:parcel:7")),
          keyAndValue(Locale.class, Locale.UK),
          keyAndValue(Currency.class, Currency.getInstance("EUR")),
          keyAndValue(Date.class, Date.from(INSTANT)),
          keyAndValue(Instant.class, INSTANT),
          keyAndValue(LocalTime.class, LocalTime.NOON),
          keyAndValue(LocalDateTime.class, DAY.atTime(LocalTime.MAX)),
          keyAndValue(OffsetDateTime.class, SENT.toOffsetDateTime()),
          keyAndValue(ZonedDateTime.class, SENT),
          keyAndValue(ZoneId.class, SENT.getZone()),
          keyAndValue(YearMonth.class, YearMonth.from(DAY)),
          keyAndValue(Duration.class, Duration.ofMillis(90_001)),
          keyAndValue(Period.class, Period.of(1, 2, 3)),
          keyAndValue(long[].class, new long[] {1, Long.MIN_VALUE}),
          keyAndValue(Slot[].class, new Slot[] {SLOT}),
          keyAndValue(Card.class, new Card("1234")),
          keyAndValue(Payment.class, new Split(List.of(new Card("1234"), new Cash()))),
          keyAndValue(
              Order.class,
              new Order(new Box<>(SLOT), Optional.of(new Cash()), OptionalLong.of(5), null)),
          keyAndValue(
              Labels.class,
              new Labels(new TreeSet<>(Set.of("b", "a")), new TreeMap<>(Map.of(10, "x", 9, "y")))));

  /** Only the reads of these entries are tested, because a later release may reject the writes. */
  static final List<Sample<?, ?>> SINCE_0_8 =
      List.of(
          keyAndValue(Load.class, new Load(List.of(2, 3))),
          keyAndValue(ImmutableInvoice.class, new ImmutableInvoice("R1", 171, List.of("tea"))));

  private MemberSamples() {}

  /**
   * Writes a member into a directory with the release that is on the class path, and exits like a
   * crashed application. The member has a snapshot and later log entries.
   */
  public static void main(String[] directory) throws Exception {
    EmbeddedMember member =
        EmbeddedMember.builder()
            .directory(Path.of(directory[0], "member"))
            .setting("raft.snapshot-count", "30")
            .client(client -> client.timeout(Await.TIMEOUT))
            .start();
    member.awaitReady(Await.TIMEOUT);
    Trimaran client = member.client();
    SINCE_0_4.forEach(sample -> sample.write(client));
    SINCE_0_5.forEach(sample -> sample.write(client));
    SINCE_0_8.forEach(sample -> sample.write(client));
    client.counter("parcels").addAndGet(3);
    var store = EventStore.over(client.events(), JsonEvents.of(Shipped.class));
    var written =
        (AppendResult.Written)
            store.append("parcel-first", ExpectedRevision.ANY, List.of(new Shipped("first")));
    try (var mail = store.handler("mail").on(Shipped.class, (event, call) -> {}).start()) {
      mail.await(written.position(), Await.TIMEOUT);
    }
    Runtime.getRuntime().halt(0);
  }

  private static <K, V> Sample<K, V> map(
      String name, Class<K> keys, K key, Class<V> values, V value) {
    return new Sample<>(name, client -> client.map(name, keys, values), key, value);
  }

  private static <T> Sample<T, T> keyAndValue(Class<T> type, T value) {
    return map(type.getSimpleName(), type, value, type, value);
  }

  private static Carrier carrier() {
    var carrier = new Carrier();
    carrier.setName("north");
    return carrier;
  }
}
