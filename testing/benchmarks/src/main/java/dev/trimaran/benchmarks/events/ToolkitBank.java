package dev.trimaran.benchmarks.events;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.sql.Connection;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The application on the toolkit. Its projections are asynchronous. */
final class ToolkitBank implements Bank {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  sealed interface Event {}

  record Deposited(String account, int amount) implements Event {}

  record Withdrawn(String account, int amount) implements Event {}

  private static final Decider<List<Event>, Integer, Event> ACCOUNT =
      Decider.of(
          0,
          (events, _) -> events,
          (balance, event) ->
              switch (event) {
                case Deposited deposit -> balance + deposit.amount;
                case Withdrawn withdrawal -> balance - withdrawal.amount;
              });

  private final EventLog log;
  private final EventStore store;
  private final Projector projector;
  private long lastFilled;
  private int readModels;
  private @Nullable RunningProjection balances;

  ToolkitBank(EventLog log, DataSource pool) {
    this.log = log;
    store = EventStore.over(log, JsonEvents.of(Event.class));
    projector = Projector.of(log, store.events(), pool);
  }

  @Override
  public void fill(int accounts) {
    for (int i = 0; i < accounts; i++) {
      String account = "filled-" + i;
      List<Event> deposits = Collections.nCopies(ACCOUNT_EVENTS, new Deposited(account, 1));
      lastFilled = store.handle(account, ACCOUNT, deposits).position();
    }
  }

  @Override
  public void withdraw(String account) {
    withdraw(store, account);
  }

  @Override
  public void withdraw(Connection transaction, String account) {
    withdraw(store.withLog(((PostgresEventLog) log).inTransaction(transaction)), account);
  }

  private static void withdraw(EventStore in, String account) {
    in.handle(account, ACCOUNT, List.of(new Withdrawn(account, 1)), UUID.randomUUID());
  }

  private RunningProjection project(String name) {
    String table = "{" + name + "}";
    String upsert = JdbcBank.UPSERT.formatted(table);
    return projector.async(
        Projection.named(name)
            .schema(JdbcBank.BALANCES.formatted(table))
            .on(Deposited.class, (event, db) -> db.update(upsert, event.account, event.amount)));
  }

  @Override
  public void catchUp() throws InterruptedException {
    readModels++;
    try (RunningProjection running = project("copy" + readModels)) {
      await(running, lastFilled);
    }
  }

  @Override
  public Runnable startBalances() throws InterruptedException {
    RunningProjection running = project("balances");
    balances = running;
    depositVisibly("first");
    return running::close;
  }

  @Override
  public void depositVisibly(String account) throws InterruptedException {
    long position = store.handle(account, ACCOUNT, List.of(new Deposited(account, 1))).position();
    await(Objects.requireNonNull(balances), position);
  }

  private static void await(RunningProjection running, long position) throws InterruptedException {
    if (!running.await(position, TIMEOUT)) {
      throw new IllegalStateException("the projection has stopped", running.failure().orElse(null));
    }
  }
}
