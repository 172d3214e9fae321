package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.IOException;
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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.example.shop.OrderEvent.Method;
import org.example.shop.OrderEvent.Packed;
import org.example.shop.OrderEvent.Paid;
import org.example.shop.OrderEvent.Placed;
import org.example.shop.OrderEvent.Priced;
import org.example.shop.OrderEvent.Scheduled;
import org.junit.jupiter.api.Test;

/** Golden files, earlier states, erasure and the controls of workers. */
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
  void aStreamHasEarlierStates() {
    try (var store = EventStore.over(new MemoryEventLog(), EVENTS)) {
      store.handle("order-1", PACKING, "crate");
      store.handle("order-1", PACKING, "box");
      assertEquals(1, store.stateAt("order-1", PACKING, 0));
    }
  }

  @Test
  void aCustomerIsErased() {
    record Moved(String customer, String street) {}
    var erased = new Moved("", "");
    JsonEvents events =
        JsonEvents.of(Moved.class)
            .subject(Moved.class, Moved::customer)
            .forgotten(Moved.class, _ -> erased);
    try (var store = EventStore.over(new MemoryEventLog(), events)) {
      store.append("customer-1", ExpectedRevision.ANY, List.of(new Moved("c1", "Elm Street")));
      assertTrue(store.forget("c1"));
      assertEquals(List.of(erased), store.read("customer-1"));
    }
  }

  @Test
  void aHandlerSkipsAFailedEvent() throws Exception {
    List<String> sent = new CopyOnWriteArrayList<>();
    var failed = new CountDownLatch(1);
    try (var store = EventStore.over(new MemoryEventLog(), EVENTS);
        HandlerWorker mail =
            store
                .handler("mail")
                .callTimeout(Duration.ofMinutes(1))
                .on(
                    Packed.class,
                    (event, call) -> {
                      if (event.parcels().contains("crate")) {
                        failed.countDown();
                        throw new IOException("too heavy");
                      }
                      sent.add(call.stream() + " " + event.parcels());
                    })
                .start()) {
      store.handle("order-1", PACKING, "crate");
      long position = store.handle("order-1", PACKING, "box").position();
      assertTrue(failed.await(1, TimeUnit.MINUTES));
      WorkerAdmin admin = WorkerAdmin.handlers(store.log());
      assertTimeoutPreemptively(
          Duration.ofMinutes(1),
          () -> {
            while (admin.status("mail").stuck().isEmpty()) {
              Thread.sleep(20);
            }
          });
      assertEquals("order-1", admin.skip("mail", "order-1").key());
      assertTrue(mail.await(position, Duration.ofMinutes(1)));
      assertEquals(List.of("order-1 [box]"), sent);
    }
  }
}
