package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.testkit.DeciderFixture;
import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.example.shop.OrderEvent.Method;
import org.example.shop.OrderEvent.Packed;
import org.example.shop.OrderEvent.Paid;
import org.example.shop.OrderEvent.Placed;
import org.example.shop.OrderEvent.Priced;
import org.example.shop.OrderEvent.Scheduled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event-sourcing toolkit, its testkit and the embedded event store. */
class OrdersTest {

  static final JsonEvents EVENTS =
      JsonEvents.of(OrderEvent.class).changed("Priced", 1, data -> data.put("currency", "EUR"));

  /** Counts parcels. */
  static final Decider<String, Integer, Packed> PACKING =
      Decider.of(
          0,
          (parcel, _) -> List.of(new Packed(List.of(parcel))),
          (count, event) -> count + event.parcels().size());

  @Test
  void goldenFilesStillPass() {
    GoldenEvents.in(Path.of("src/test/resources/events"), EVENTS)
        .check(
            new Placed(
                new UUID(1, 2),
                Instant.parse("2026-03-01T10:15:30.120Z"),
                Map.of("tea", 2),
                Optional.empty()),
            new Priced(
                new BigDecimal("0.10"), new BigDecimal("100.00"), 2.5, Currency.getInstance("EUR")),
            new Paid(new Method.Card("1234"), Locale.UK),
            new Scheduled(
                LocalDate.of(2026, 7, 1),
                ZoneId.of("Asia/Tokyo"),
                ZonedDateTime.parse("2026-07-01T10:00+02:00[Europe/Berlin]"),
                Duration.ofMinutes(90)),
            new Packed(List.of("box")));
  }

  @Test
  void aDeciderIsTestedWithoutAStore() {
    DeciderFixture.of(PACKING).given().when("box").then(new Packed(List.of("box")));
  }

  @Test
  void aReadModelFollowsTheEmbeddedStore(@TempDir Path directory) throws Exception {
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("parcels.db"));
    var parcels =
        Projection.named("parcels")
            .schema("CREATE TABLE {parcels} (name VARCHAR(20) PRIMARY KEY)")
            .on(
                Packed.class,
                (event, db) ->
                    db.update("INSERT INTO {parcels} VALUES (?)", event.parcels().getFirst()));
    try (var store = EventStore.over(EmbeddedEvents.start(directory.resolve("events")), EVENTS);
        var running = Projector.of(store.log(), EVENTS, database).inline(parcels)) {
      store.handle("order-1", PACKING, "box");
      long position = store.handle("order-1", PACKING, "bag").position();
      assertEquals(2, store.state("order-1", PACKING));
      assertTrue(running.await(position, Duration.ofMinutes(1)));
    }
    try (var connection = database.getConnection();
        var rows = connection.createStatement().executeQuery("SELECT COUNT(*) FROM parcels")) {
      assertTrue(rows.next());
      assertEquals(2, rows.getInt(1));
    }
  }
}
