package dev.trimaran.operations.demo;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.time.Duration;
import java.util.List;

/** Keeps the stock of one product in a long stream with snapshots, for the dashboard to show. */
record DemoStock(EventLog log) {

  private static final Duration PAUSE = Duration.ofSeconds(4);
  private static final int DELIVERY = 12;
  private static final int EVENTS_PER_SNAPSHOT = 8;

  sealed interface Event {}

  record Delivered(int quantity) implements Event {}

  record Sold(int quantity) implements Event {}

  record Stock(int available, int sold) {

    static List<Event> sell(int quantity, Stock stock) {
      return quantity <= stock.available
          ? List.of(new Sold(quantity))
          : List.of(new Delivered(DELIVERY), new Sold(quantity));
    }

    Stock evolve(Event event) {
      return switch (event) {
        case Delivered(int quantity) -> new Stock(available + quantity, sold);
        case Sold(int quantity) -> new Stock(available - quantity, sold + quantity);
      };
    }
  }

  /** Works until the thread is interrupted. */
  void run() throws InterruptedException {
    var snapshots = Snapshots.of(Stock.class, SnapshotPolicy.everyEvents(EVENTS_PER_SNAPSHOT));
    var store = EventStore.over(log, JsonEvents.of(Event.class)).keeping(snapshots);
    Decider<Integer, Stock, Event> rules = Decider.of(new Stock(0, 0), Stock::sell, Stock::evolve);
    for (int sale = 0; ; sale++) {
      try {
        store.handle("stock-anchor", rules, Purchase.of(sale).quantity());
      } catch (EventLogException | ConflictException | SerializationException e) {
        // The cluster is unavailable, or the user has written to the stream in the dashboard.
      }
      if (sale >= EVENTS_PER_SNAPSHOT) { // The first snapshot exists before the page is opened.
        Thread.sleep(PAUSE);
      }
    }
  }
}
