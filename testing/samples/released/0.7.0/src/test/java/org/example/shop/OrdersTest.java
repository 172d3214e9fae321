package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.StreamState;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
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

/** Golden files, optimistic locking, an event that changes in two deployments, and named events. */
class OrdersTest {

  interface Next {
    record Packed(List<String> boxes) {}
  }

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
  void aCommandWithAnOutdatedRevisionIsRejected() {
    try (var store = EventStore.over(new MemoryEventLog(), EVENTS)) {
      store.handle("order-1", ExpectedRevision.NO_STREAM, PACKING, "box");
      StreamState<Integer> seen = store.load("order-1", PACKING);
      ExpectedRevision expected = ExpectedRevision.exactly(seen.revision());
      assertEquals(1, store.handle("order-1", expected, PACKING, "bag").revision());
      assertThrows(
          WrongExpectedRevisionException.class,
          () -> store.handle("order-1", expected, PACKING, "tube"));
    }
  }

  @Test
  void thePreviousDeploymentReadsAnEventThatIsStillWrittenInItsOldForm() {
    JsonEvents next =
        JsonEvents.of(Next.Packed.class)
            .changed("Packed", 1, data -> data.set("boxes", data.remove("parcels")))
            .stillWriting("Packed", 1, data -> data.set("parcels", data.remove("boxes")));
    try (var store = EventStore.over(new MemoryEventLog(), next)) {
      store.append("order-1", ExpectedRevision.ANY, List.of(new Next.Packed(List.of("box"))));
      assertEquals(List.of(new Next.Packed(List.of("box"))), store.read("order-1"));
      assertEquals(
          List.of(new Packed(List.of("box"))),
          EventStore.over(store.log(), EVENTS).read("order-1"));
    }
  }

  @Test
  void twoEventsHaveTheSameSimpleName() {
    JsonEvents both =
        JsonEvents.of(Packed.class, Next.Packed.class).named(Next.Packed.class, "Boxed");
    List<Object> events = List.of(new Packed(List.of("bag")), new Next.Packed(List.of("box")));
    try (var store = EventStore.over(new MemoryEventLog(), both)) {
      store.append("order-1", ExpectedRevision.ANY, events);
      assertEquals(events, store.read("order-1"));
    }
  }
}
