package dev.trimaran.events.toolkit.released;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.Remember;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The application that wrote the data of earlier releases. Do not change its behavior. */
final class History {

  record Opened(String owner) {}

  record Billed(BigDecimal amount) {}

  record Bill(BigDecimal amount) {}

  /** A state that earlier releases stored exactly in snapshots. */
  record Count(int events, Optional<String> last) {}

  /** A state whose decimal scale changed in the snapshots of earlier releases. */
  record Purse(BigDecimal total) {}

  static final String LATE = "late";

  static final Decider<Bill, Count, Billed> COUNT =
      Decider.of(
          new Count(0, Optional.empty()),
          (bill, count) -> List.of(new Billed(bill.amount())),
          (count, event) ->
              new Count(count.events() + 1, Optional.of(event.amount().toPlainString())));

  static final Decider<Bill, Purse, Billed> PURSE =
      Decider.of(
          new Purse(BigDecimal.ZERO),
          (bill, purse) -> List.of(new Billed(bill.amount())),
          (purse, event) -> new Purse(purse.total().add(event.amount())));

  /** Bills an account a day after it was opened. */
  static final ProcessDefinition<Integer, Opened> DUNNING =
      ProcessDefinition.<Integer, Opened>of(
              "dunning",
              Decider.<Input<Opened>, Integer, Action>of(
                  0,
                  (input, _) ->
                      switch (input) {
                        case Happened(Opened opened) ->
                            List.of(new Remember(opened), new Remind(LATE, Duration.ofDays(1)));
                        case Expired(String owner, String deadline) ->
                            List.of(new Send("bill-" + owner, new Bill(new BigDecimal("4.90"))));
                        case Input.Refused<Opened> _ -> List.of();
                      },
                  (actions, action) -> actions + 1))
          .follows(Opened.class, Opened::owner)
          .remembers(Opened.class)
          .commands(Bill.class, PURSE);

  static final Projection BILLS =
      Projection.named("bills")
          .schema(
              "CREATE TABLE {bills} (place BIGINT PRIMARY KEY, amount VARCHAR(20) NOT NULL)",
              "CREATE INDEX {bills}_amount ON {bills} (amount)")
          .on(
              Billed.class,
              (event, db) -> {
                if (event.amount().signum() < 0) {
                  throw new IllegalStateException("a bill is not negative");
                }
                db.update(
                    "INSERT INTO {bills} VALUES (?, ?)",
                    db.event().position(),
                    event.amount().toPlainString());
                db.effect("bill", event.amount().toPlainString());
              });

  private History() {}

  static EventStore store(EventLog log) {
    return EventStore.over(log, JsonEvents.of(Opened.class, Billed.class))
        .keeping(
            Snapshots.of(Count.class, SnapshotPolicy.EXPLICIT)
                .and(Purse.class, SnapshotPolicy.EXPLICIT, 1));
  }

  /** Fills an empty log. */
  static void happen(EventLog log) throws InterruptedException {
    var samples = EventStore.over(log, JsonEvents.of(Samples.Event.class));
    samples.append("samples", ExpectedRevision.NO_STREAM, Samples.ALL);

    EventStore store = store(log);
    for (String amount : List.of("0.123456789012345678", "4.90", "1.00")) {
      store.handle("count", COUNT, new Bill(new BigDecimal(amount)));
      store.handle("purse", PURSE, new Bill(new BigDecimal(amount)));
    }
    store.snapshot("count", COUNT);
    store.snapshot("purse", PURSE);
    store.append(
        "bill-negative", ExpectedRevision.ANY, List.of(new Billed(BigDecimal.TEN.negate())));

    store.append("account", ExpectedRevision.ANY, List.of(new Opened("ada")));
    try (var worker = store.worker(DUNNING, InstantSource.fixed(Instant.EPOCH))) {
      worker.runOnce(Duration.ZERO);
    }
  }
}
