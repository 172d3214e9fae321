package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the events of four orders at a time, and changes the streams that commands decide on. */
final class Customers {
  final List<String> orders = new ArrayList<>(List.of("a", "b", "c", "d"));
  private final List<String> open = new ArrayList<>(orders);
  private final Simulation world;
  private int events;

  Customers(Simulation world) {
    this.world = world;
  }

  void write() {
    write(world.pick(world.random.nextInt(8) == 0 ? orders : open));
  }

  /** Writes to more orders than a worker can call at once, and several times to some of them. */
  void writeBurst() {
    while (orders.size() <= Simulation.MAX_CONCURRENCY) {
      newOrder();
    }
    for (int i = 4 + world.random.nextInt(12); i > 0; i--) {
      write(world.pick(world.random.nextBoolean() ? orders : open));
    }
  }

  /** Writes the first event of an order, and returns the order. */
  String billNewOrder(Instant due) {
    String order = newOrder();
    events++;
    append(new Shop.Billed(order, events, due), Release.FIRST);
    return order;
  }

  private String newOrder() {
    orders.add("o" + orders.size());
    return orders.getLast();
  }

  /** Returns a past instant, an instant that may be several failovers away, or null. */
  private @Nullable Instant anyInstant() {
    return switch (world.random.nextInt(6)) {
      case 0 -> world.wall().minusSeconds(60);
      case 1, 2 ->
          world
              .wall()
              .plusMillis(
                  world.random.nextLong(
                      Math.max(0, Simulation.FAULTS_MS - world.nowMs) + Shop.PAYMENT_MS));
      default -> null;
    };
  }

  private void write(String order) {
    if (isDueWithin(order, Instance.MAX_AHEAD_MS)) {
      return;
    }
    // A newer version needs no upgraded worker, but an added type does.
    Release release = world.injects(Fault.UPCASTER, 3) ? world.latest : Release.FIRST;
    events++;
    Shop.Event event;
    if (world.random.nextInt(15) == 0) {
      event = new Shop.Closed(order, events);
      world.processes.endings.add("" + events);
      replace(order);
    } else if (world.injects(Fault.FORGET, 5) && !world.erasures.isForgotten(order)) {
      event = new Shop.Signed(order, events, Erasures.email(order));
    } else {
      event =
          switch (world.random.nextInt(world.upgraded.containsAll(world.kinds) ? 3 : 2)) {
            case 0 -> new Shop.Billed(order, events, anyInstant());
            case 1 -> new Shop.Paid(order, events, release.amount(events));
            default -> new Shop.Waived(order, events);
          };
    }
    append(event, release);
  }

  /** Returns an order whose last event has set a deadline that is due soon, or null. */
  @Nullable String urgentOrder() {
    return orders.stream()
        .filter(order ->
            isDueWithin(order, Shop.LEASE_MS / 2) && !isDueWithin(order, Instance.MAX_AHEAD_MS))
        .filter(order -> world.log.written("order-" + order).getLast().type().equals("Billed"))
        .findFirst()
        .orElse(null);
  }

  void pay(String order) {
    events++;
    append(new Shop.Paid(order, events, events), Release.FIRST);
  }

  private void append(Shop.Event event, Release release) {
    EventStore.over(world.log.direct, release.events())
        .withMetadata(() -> Shop.metadata("" + event.number()))
        .append("order-" + event.order(), ExpectedRevision.ANY, List.of(event));
  }

  /** Opens another order in place of one whose process ends. */
  void replace(String order) {
    if (open.contains(order)) {
      open.set(open.indexOf(order), newOrder());
    }
  }

  void forget() {
    String order = world.pick(orders);
    world.erasures.forget(order);
    if (world.random.nextBoolean()) {
      replace(order);
    }
  }

  /** Adds a note, which changes the outcome of the next command, and may truncate the stream. */
  void addNote() {
    String order = world.pick(orders);
    String stream = "notes-" + order;
    EventStore store =
        EventStore.over(world.log.direct, world.anyRelease().events())
            .keeping(Billing.snapshots(world));
    events++;
    store.handle(stream, Billing.NOTES, new Billing.Note(order, "clerk" + events, 0, ""));
    if (world.injects(Fault.TRUNCATION, 2) && store.snapshot(stream, Billing.NOTES)) {
      world.log.truncateBeforeLast(stream);
    }
  }

  private boolean isDueWithin(String order, long durationMs) {
    return world.log.written("order-" + order).stream()
        .filter(event -> event.type().equals("Billed"))
        .map(event -> ((Shop.Billed) Release.decode(event)).due(event.created()))
        .mapToLong(due -> Duration.between(world.wall(), due).toMillis())
        .anyMatch(remainingMs -> remainingMs > 0 && remainingMs <= durationMs);
  }
}
