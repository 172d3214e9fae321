package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import javax.sql.DataSource;

/** A read model of account balances, and the expected balances computed from the log. */
final class Bank {

  sealed interface Event {}

  record Opened(String account) implements Event {}

  /**
   * @param number the deposit's sequence number in its account, from 1, which reveals reordering
   */
  record Deposited(String account, long amount, long number) implements Event {}

  static final JsonEvents EVENTS = JsonEvents.of(Event.class);

  static final Projection BALANCES =
      Projection.named("balances")
          .schema(
              """
              CREATE TABLE {balances} (account VARCHAR(50) PRIMARY KEY, amount BIGINT NOT NULL,
                deposits BIGINT NOT NULL)\
              """,
              "CREATE INDEX {balances}_amount ON {balances} (amount)")
          .on(
              Opened.class,
              (event, db) -> db.update("INSERT INTO {balances} VALUES (?, 0, 0)", event.account()))
          .on(Deposited.class, Bank::deposit);

  /** The multiplication makes reordered or duplicate events produce a different balance. */
  static void deposit(Deposited event, ReadModel db) throws SQLException {
    db.update(
        "UPDATE {balances} SET amount = (amount * 3 + ?) % 1000003, deposits = ? WHERE account = ?",
        event.amount(), event.number(), event.account());
    db.effect("thank", event.account() + ":" + event.number());
  }

  final EventLog log = new MemoryEventLog();
  private final Map<String, Long> deposits = new TreeMap<>();

  /** Appends deposits to an account's stream, and returns the position of the last event. */
  synchronized long deposit(String account, long... amounts) {
    Event[] events = new Event[amounts.length + (deposits.containsKey(account) ? 0 : 1)];
    int next = 0;
    if (!deposits.containsKey(account)) {
      events[next++] = new Opened(account);
    }
    for (long amount : amounts) {
      events[next++] = new Deposited(account, amount, deposits.merge(account, 1L, Long::sum));
    }
    deposits.putIfAbsent(account, 0L);
    return append("account-" + account, events);
  }

  /** Returns the number of deposits in all accounts. */
  synchronized int deposits() {
    return (int) deposits.values().stream().mapToLong(Long::longValue).sum();
  }

  long append(String stream, Event... events) {
    List<ProposedEvent> proposed =
        Arrays.stream(events)
            .map(event -> EVENTS.write(UUID.randomUUID(), event, EventContext.NONE))
            .toList();
    return ((AppendResult.Written) log.append(Append.to(stream, ExpectedRevision.ANY, proposed)))
        .position();
  }

  /** Returns the balances that the read model must contain. */
  Map<String, Long> expected() {
    Map<String, Long> balances = new TreeMap<>();
    Page page;
    long from = 0;
    do {
      page = log.read(Read.matching(EventQuery.ALL).from(from));
      for (RecordedEvent event : page.events()) {
        switch ((Event) EVENTS.read(event).getFirst()) {
          case Opened(String account) -> balances.put(account, 0L);
          case Deposited(String account, long amount, var number) ->
              balances.compute(account, (key, now) -> (now * 3 + amount) % 1000003);
        }
      }
      from = page.next();
    } while (!page.end());
    return balances;
  }

  /** Returns the balances in the read model. */
  static Map<String, Long> shown(DataSource database) throws SQLException {
    try (Connection db = database.getConnection()) {
      return shown(db);
    }
  }

  static Map<String, Long> shown(Connection db) throws SQLException {
    Map<String, Long> balances = new TreeMap<>();
    Database.query(
        db,
        "SELECT account, amount FROM balances",
        row -> balances.put(row.getString(1), row.getLong(2)));
    return balances;
  }
}
