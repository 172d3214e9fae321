package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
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
import java.util.concurrent.CopyOnWriteArrayList;
import org.example.shop.OrderEvent.Method;
import org.example.shop.OrderEvent.Packed;
import org.example.shop.OrderEvent.Paid;
import org.example.shop.OrderEvent.Placed;
import org.example.shop.OrderEvent.Priced;
import org.example.shop.OrderEvent.Scheduled;
import org.junit.jupiter.api.Test;

/** Golden files, metadata, parallel workers and deadlines at an instant. */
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
  void aParallelHandlerReceivesTheMetadata() throws Exception {
    List<String> tenants = new CopyOnWriteArrayList<>();
    try (var store = EventStore.over(new MemoryEventLog(), EVENTS);
        HandlerWorker mail =
            store
                .handler("mail")
                .concurrency(4)
                .on(Packed.class, (_, _) -> tenants.add(Metadata.current().get("tenant").get()))
                .start()) {
      Metadata acme = Metadata.NONE.with("tenant", "acme");
      long position = acme.call(() -> store.handle("order-1", PACKING, "box")).position();
      assertTrue(mail.await(position, Duration.ofMinutes(1)));
      assertEquals(List.of("acme"), tenants);
    }
  }

  @Test
  void aDeadlineAtAnInstantIsListed() throws Exception {
    Instant due = Instant.parse("2200-01-31T09:30:00Z");
    Decider<Input<Packed>, Integer, Action> pickup =
        Decider.of(0, (_, _) -> List.of(Action.Remind.at("late", due)), (state, _) -> state);
    var definition =
        ProcessDefinition.of("pickup", pickup)
            .follows(Packed.class, event -> event.parcels().getFirst())
            .concurrency(2);
    try (var store = EventStore.over(new MemoryEventLog(), EVENTS);
        var worker = store.worker(definition)) {
      store.handle("order-1", PACKING, "box");
      while (worker.runOnce(Duration.ZERO)) {
        assertEquals(List.of(), worker.stuck());
      }
      WorkerAdmin admin = WorkerAdmin.processes(store.log());
      assertEquals(due, admin.deadlines("pickup", "box").getFirst().due());
    }
  }
}
