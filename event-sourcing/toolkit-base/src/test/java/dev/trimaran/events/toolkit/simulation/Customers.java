package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
    String order = world.pick(world.random.nextInt(8) == 0 ? orders : open);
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
            case 0 -> new Shop.Billed(order, events);
            case 1 -> new Shop.Paid(order, events, release.amount(events));
            default -> new Shop.Waived(order, events);
          };
    }
    append(event, release);
  }

  /** Cancels a deadline that is due soon, if there is one. */
  void payUrgentBill() {
    for (String order : open) {
      if (isDueWithin(order, Shop.LEASE_MS / 2) && !isDueWithin(order, Instance.MAX_AHEAD_MS)) {
        events++;
        append(new Shop.Paid(order, events, events), Release.FIRST);
        return;
      }
    }
  }

  private void append(Shop.Event event, Release release) {
    EventStore.over(world.log.direct, release.events())
        .append("order-" + event.order(), ExpectedRevision.ANY, List.of(event));
  }

  /** Opens another order in place of one whose process ends. */
  void replace(String order) {
    if (open.contains(order)) {
      orders.add("o" + orders.size());
      open.set(open.indexOf(order), orders.getLast());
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
        .mapToLong(
            event -> Duration.between(world.wall(), event.created()).toMillis() + Shop.PAYMENT_MS)
        .anyMatch(remainingMs -> remainingMs > 0 && remainingMs <= durationMs);
  }
}
