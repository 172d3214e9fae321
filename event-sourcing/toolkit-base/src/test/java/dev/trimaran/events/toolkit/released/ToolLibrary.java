package dev.trimaran.events.toolkit.released;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * The application whose database of release 0.4.0 is in {@code postgres.sql.gz}. Stored data
 * depends on its names.
 */
final class ToolLibrary {

  sealed interface Event {}

  record Lent(String tool, String member) implements Event {}

  record Charged(int cents) implements Event {}

  record Charge(int cents) {}

  record Dues(int cents) {}

  record Borrower(String member) {}

  /** The command ID of the first event in {@code dues-m1}. */
  static final UUID FIRST_CHARGE = UUID.fromString("00000000-0000-4000-8000-000000000001");

  static final JsonEvents EVENTS =
      JsonEvents.of(Event.class)
          .tagged(Lent.class, lent -> List.of("tool:" + lent.tool(), "member:" + lent.member()));

  static final Decider<Charge, Dues, Charged> DUES = dues(() -> {});

  /** Charges 50 cents for each loan immediately, and 900 cents after 30,000 days. */
  static final ProcessDefinition<Borrower, Record> FEES =
      ProcessDefinition.<Borrower, Record>of(
              "fees", Decider.of(new Borrower(""), ToolLibrary::fees, ToolLibrary::remember))
          .follows(Lent.class, Lent::tool)
          .remembers(Borrower.class)
          .commands(Charge.class, DUES);

  private static final Decider<Lent, Integer, Lent> ONE_LOAN =
      Decider.of(
          0, (loan, loans) -> loans == 0 ? List.of(loan) : List.of(), (loans, lent) -> loans + 1);

  private ToolLibrary() {}

  static EventStore store(EventLog log) {
    return EventStore.over(log, EVENTS).keeping(Snapshots.of(Dues.class, SnapshotPolicy.EXPLICIT));
  }

  static Decider<Charge, Dues, Charged> dues(Runnable onEvent) {
    return Decider.of(
        new Dues(0),
        (charge, dues) -> List.of(new Charged(charge.cents())),
        (dues, charged) -> {
          onEvent.run();
          return new Dues(dues.cents() + charged.cents());
        });
  }

  static Projection loans(List<String> projected) {
    return Projection.named("loans")
        .schema("CREATE TABLE {loans} (tool TEXT PRIMARY KEY, member TEXT)")
        .on(
            Lent.class,
            (lent, db) -> {
              projected.add(lent.tool());
              db.update("INSERT INTO {loans} VALUES (?, ?)", lent.tool(), lent.member());
            });
  }

  /** Lends a tool unless an event already has the tool's tag, and returns the log position. */
  static long lend(EventStore store, String tool, String member) {
    return store.decide(Query.tagged("tool:" + tool), ONE_LOAN, new Lent(tool, member)).position();
  }

  private static List<Action> fees(Input<Record> input, Borrower borrower) {
    return switch (input) {
      case Input.Happened(Lent lent) ->
          List.of(
              new Action.Remember(new Borrower(lent.member())),
              new Action.Send("fees-" + lent.member(), new Charge(50)),
              new Action.Remind("due", Duration.ofDays(30_000)));
      case Input.Happened<Record> returned -> List.of(new Action.End());
      case Input.Expired<Record> expired ->
          List.of(new Action.Send("fees-" + borrower.member(), new Charge(900)), new Action.End());
      case Input.Refused<Record> refused -> throw new IllegalStateException(refused.toString());
    };
  }

  private static Borrower remember(Borrower borrower, Action action) {
    return action instanceof Action.Remember(Borrower fact) ? fact : borrower;
  }
}
