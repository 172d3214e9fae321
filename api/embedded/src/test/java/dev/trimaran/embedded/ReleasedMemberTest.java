package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens the directory of an embedded member of release 0.4.0. The member ran on the default ports,
 * stored the values below through the Java API, and its JVM then halted without closing the member.
 *
 * <p>On other ports, the member runs without its cache, which would connect to the default port in
 * its stored ownership table. {@code .ci/check-released-cluster} reserves the default ports, and
 * repeats this test with all systems.
 */
@Tag("slow")
class ReleasedMemberTest {

  private static final Path ARCHIVE = Path.of("src/test/resources/released/0bab055.zip");
  private static final LocalDate DAY = LocalDate.of(2026, 2, 28);

  private static EmbeddedMember member;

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

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    unpack(directory);
    MemberBuilder builder =
        EmbeddedMember.builder()
            .directory(directory.resolve("member"))
            .client(client -> client.timeout(Await.TIMEOUT));
    if (!Boolean.getBoolean("released.defaultPorts")) {
      // The member keeps its identity, which depends on the default peer address.
      builder
          .members("local=127.0.0.1:" + FreePorts.pick())
          .setting("cluster.initial", "local=127.0.0.1:2380")
          .setting("peer.listen", "127.0.0.1:" + FreePorts.pick())
          .setting("events.listen", "127.0.0.1:" + FreePorts.pick())
          .setting("server.roles", "kv,events");
    }
    member = builder.start();
  }

  @AfterAll
  static void stop() {
    if (member != null) {
      member.close();
    }
  }

  @Test
  void findsMapEntriesUnderTheSameKeys() {
    var parcel =
        new Parcel(
            "Zoë",
            new BigDecimal("12.50"),
            Optional.empty(),
            List.of(Size.LARGE),
            Map.of("tea", 3L),
            DAY.atStartOfDay(ZoneId.of("Europe/Berlin")));
    var carrier = new Carrier();
    carrier.setName("north");
    assertOnlyEntry("text", String.class, "a/b ü", Parcel.class, parcel);
    assertOnlyEntry("numbers", Long.class, -7L, Double.class, 0.1);
    assertOnlyEntry("ids", UUID.class, new UUID(1, 2), Size.class, Size.SMALL);
    assertOnlyEntry(
        "days", LocalDate.class, DAY, Instant.class, Instant.ofEpochSecond(5, 123_456_789));
    assertOnlyEntry(
        "stamps",
        Timestamp.class,
        new Timestamp(1_000_123),
        BigDecimal.class,
        new BigDecimal("1.10"));
    assertOnlyEntry("slots", Slot.class, new Slot("west", 4, DAY), Carrier.class, carrier);
    assertOnlyEntry("carriers", Carrier.class, carrier, String.class, "x");
  }

  @Test
  void continuesACounter() {
    assertThat(member.client().counter("parcels").incrementAndGet()).isEqualTo(4);
  }

  @Test
  void aHandlerContinuesFromItsCheckpoint() throws InterruptedException {
    var store = EventStore.over(member.client().events(), JsonEvents.of(Shipped.class));
    assertThat(store.read("parcel-first")).containsExactly(new Shipped("first"));
    var written =
        (AppendResult.Written)
            store.append("parcel-second", ExpectedRevision.ANY, List.of(new Shipped("second")));
    List<String> handled = new CopyOnWriteArrayList<>();
    HandlerFunction<Shipped> send = (event, call) -> handled.add(event.parcel());
    try (var mail = store.handler("mail").on(Shipped.class, send).start()) {
      assertThat(mail.await(written.position(), Await.TIMEOUT)).isTrue();
    }
    assertThat(handled).containsExactly("second");
  }

  private static <K, V> void assertOnlyEntry(
      String name, Class<K> keys, K key, Class<V> values, V value) {
    var map = member.client().map(name, keys, values);
    assertThat(map.get(key)).as(name).contains(value);
    assertThat(map.iterator()).toIterable().as(name).containsExactly(Map.entry(key, value));
  }

  private static void unpack(Path directory) throws IOException {
    try (var zip = new ZipInputStream(Files.newInputStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(directory.resolve(entry.getName()));
        } else {
          Files.copy(zip, directory.resolve(entry.getName()));
        }
      }
    }
  }
}
