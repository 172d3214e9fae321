package org.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.raft.typed.NodeOptions;
import dev.trimaran.raft.typed.TypedMachine;
import dev.trimaran.raft.typed.TypedNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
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
import org.example.shop.OrderEvent.Shipped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.PropertyNamingStrategies;

/** Golden files, plain classes with the application's mapper, and a backup of a typed node. */
class OrdersTest {

  /** A state that is not a record. */
  static final class Progress {
    private final int parcels;

    Progress(int parcels) {
      this.parcels = parcels;
    }
  }

  static final class Stock implements TypedMachine<Integer, Integer> {
    private int items;

    @Override
    public Integer apply(Integer delivered) {
      items += delivered;
      return items;
    }
  }

  static final JsonEvents EVENTS =
      JsonEvents.of(OrderEvent.class).changed("Priced", 1, data -> data.put("currency", "EUR"));

  static final Decider<Integer, Progress, Shipped> SHIPPING =
      Decider.of(
          new Progress(0),
          (parcels, _) -> List.of(new Shipped("post", parcels)),
          (progress, event) -> new Progress(progress.parcels + event.getParcels()));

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
            new Packed(List.of("box")),
            new Shipped("post", 2));
  }

  @Test
  void aSnapshotOfAPlainClassReplacesTruncatedEvents() {
    var mapper =
        EVENTS
            .mapper()
            .rebuild()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
            .build();
    var snapshots = Snapshots.of(Progress.class, SnapshotPolicy.everyEvents(100));
    try (var log = new MemoryEventLog()) {
      var store = EventStore.over(log, EVENTS.with(mapper)).keeping(snapshots);
      store.handle("order-1", SHIPPING, 2);
      store.handle("order-1", SHIPPING, 3);
      assertTrue(store.snapshot("order-1", SHIPPING));
      log.truncate("order-1", 1);

      var restarted = EventStore.over(log, EVENTS.with(mapper)).keeping(snapshots);
      assertEquals(List.of(new Shipped("post", 3)), restarted.read("order-1"));
      assertEquals(5, restarted.state("order-1", SHIPPING).parcels);
    }
  }

  @Test
  void aTypedNodeIsRestoredFromItsBackup(@TempDir Path directory) throws IOException {
    Path backup = directory.resolve("stock.backup");
    var options = NodeOptions.of(1, List.of(freeAddress()), directory.resolve("first"));
    try (var node = TypedNode.start(Stock.class, options)) {
      node.execute(7);
      node.backup(backup);
    }
    Path restored = directory.resolve("restored");
    List<String> founders =
        TypedNode.restore(Stock.class, backup, NodeOptions.of(1, List.of(freeAddress()), restored));
    try (var node = TypedNode.start(Stock.class, NodeOptions.of(1, founders, restored))) {
      assertEquals(8, node.execute(1));
    }
  }

  private static String freeAddress() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }
}
