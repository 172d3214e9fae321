package dev.trimaran.examples.bank;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.examples.bank.Account.Command;
import dev.trimaran.examples.bank.Account.Deposit;
import dev.trimaran.examples.bank.Account.Event;
import dev.trimaran.examples.bank.Account.Open;
import dev.trimaran.examples.bank.Account.Rejected;
import dev.trimaran.examples.bank.Account.Withdraw;
import dev.trimaran.examples.bank.Account.Withdrawn;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/** Takes one account through the features of the toolkit. The code is the same for every log. */
final class Bank {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final EventStore store;

  /** The account's stream. Each run opens a new account, because earlier events stay in the log. */
  private final String account = "account-" + UUID.randomUUID();

  /** The log position of the account's last event. */
  private long position;

  private Bank(EventStore store) {
    this.store = store;
  }

  static void run(EventLog log, DataSource database) throws InterruptedException, SQLException {
    var snapshots = Snapshots.of(Account.class, SnapshotPolicy.everyEvents(100));
    try (var store = EventStore.over(log, JsonEvents.of(Event.class)).keeping(snapshots)) {
      var bank = new Bank(store);
      bank.send("open", Account.RULES, new Open("Ann"));
      bank.send("deposit", Account.RULES, new Deposit(100));
      bank.send("overdraft", Account.RULES, new Withdraw(200));
      bank.withdrawConcurrently();
      bank.loadFromSnapshot();
      bank.replay();
      bank.queryReadModel(database);
      bank.sendNotifications();
    }
  }

  private void send(String step, Decider<Command, Account, Event> rules, Command command) {
    try {
      var decision = store.handle(account, rules, command);
      position = decision.position();
      print(step, command + " stored " + decision.events());
    } catch (Rejected e) {
      print(step, command + " rejected, " + e.getMessage());
    }
  }

  /**
   * Forces a race: writer 2 withdraws after writer 1 has read the account, but before writer 1
   * appends. The store detects the conflict, and lets writer 1 decide again on the new balance.
   */
  private void withdrawConcurrently() {
    var firstAttempt = new AtomicBoolean(true);
    Runnable otherWriter = () -> send("writer 2", Account.RULES, new Withdraw(80));
    Decider<Command, Account, Event> slowRules =
        Decider.of(
            Account.INITIAL,
            (command, state) -> {
              print("writer 1", "reads the balance " + state.balance());
              if (firstAttempt.getAndSet(false)) {
                CompletableFuture.runAsync(otherWriter).join();
              }
              return Account.decide(command, state);
            },
            Account::evolve);
    send("writer 1", slowRules, new Withdraw(70));
  }

  /** Saves a snapshot before the policy would, and shows that only later events are applied. */
  private void loadFromSnapshot() {
    print("snapshot", store.snapshot(account, Account.RULES) ? "saved" : "not saved");
    send("deposit", Account.RULES, new Deposit(5));

    var applied = new ArrayList<Event>();
    Decider<Command, Account, Event> recordingRules =
        Decider.of(
            Account.INITIAL,
            Account::decide,
            (state, event) -> {
              applied.add(event);
              return Account.evolve(state, event);
            });
    long balance = store.state(account, recordingRules).balance();
    print("load", "balance " + balance + " from the snapshot and " + applied);
  }

  /** Computes every past state from the events alone. */
  private void replay() {
    Account state = Account.INITIAL;
    for (Object event : store.read(account)) {
      state = Account.evolve(state, (Event) event);
      print("replay", "balance " + state.balance() + " after " + event);
    }
  }

  /** The table is updated in the background, so the query first waits for the last event. */
  private void queryReadModel(DataSource database) throws InterruptedException, SQLException {
    var projector = Projector.of(store.log(), store.events(), database);
    try (var projection = projector.async(Balances.PROJECTION)) {
      if (!projection.await(position, TIMEOUT)) {
        throw new IllegalStateException(
            "the projection timed out", projection.failure().orElse(null));
      }
      print("read model", Balances.find(database, account).orElseThrow());
    }
  }

  /**
   * The handler continues from its checkpoint in the log, so it receives this run's withdrawal but
   * not the earlier ones. A service would keep the handler running, and would pass {@code
   * call.idempotencyKey()} to its mail provider, because a crash can repeat a call.
   */
  private void sendNotifications() throws InterruptedException {
    try (var handler =
        store
            .handler("notifications")
            .on(Withdrawn.class, (event, call) -> print("handler", "notification of " + event))
            .start()) {
      if (!handler.await(position, TIMEOUT)) {
        throw new IllegalStateException("the handler timed out", handler.failure().orElse(null));
      }
    }
  }

  private static void print(String step, Object result) {
    System.out.printf("%-11s %s%n", step + ":", result);
  }
}
