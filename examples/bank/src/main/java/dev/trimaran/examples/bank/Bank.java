package dev.trimaran.examples.bank;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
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
      bank.openAccount();
      bank.resolveConflict();
      bank.loadFromSnapshot();
      bank.replay();
      bank.queryReadModel(database);
      bank.sendNotifications();
    }
  }

  private void openAccount() {
    heading("1. Commands append events, or are rejected");
    send("Ann", new Open("Ann"), ExpectedRevision.NO_STREAM);
    send("Ann", new Deposit(100), ExpectedRevision.ANY);
    send("Ann", new Withdraw(200), ExpectedRevision.ANY);
  }

  /**
   * Two writers see the same balance, which covers only one of their withdrawals. Each command
   * names the revision that its writer has seen, so the store rejects the later command.
   */
  private void resolveConflict() {
    heading("2. Optimistic locking detects a conflict between two writers");
    var seenByFirst = read("writer 1");
    var seenBySecond = read("writer 2");
    send("writer 2", new Withdraw(80), seenBySecond);
    send("writer 1", new Withdraw(70), seenByFirst);

    heading("3. Writer 1 resolves the conflict: it reads the account again, and decides again");
    seenByFirst = read("writer 1");
    send("writer 1", new Withdraw(70), seenByFirst);
    send("writer 1", new Withdraw(15), seenByFirst);
  }

  /** Loads the account, and returns the expectation that it is still at the same revision. */
  private ExpectedRevision read(String writer) {
    var seen = store.load(account, Account.RULES);
    print(
        writer, "reads the balance " + seen.state().balance() + " at revision " + seen.revision());
    return ExpectedRevision.exactly(seen.revision());
  }

  private void send(String writer, Command command, ExpectedRevision expected) {
    String result;
    try {
      var decision = store.handle(account, expected, Account.RULES, command);
      position = decision.position();
      result = "appended " + decision.events() + " at revision " + decision.revision();
    } catch (Rejected e) {
      result = "rejected, " + e.getMessage();
    } catch (WrongExpectedRevisionException e) {
      result = "conflict, the account is now at revision " + e.actual();
    }
    String condition =
        expected instanceof ExpectedRevision.Exactly(long revision)
            ? " expecting revision " + revision
            : "";
    print(writer, command + condition + ": " + result);
  }

  /** Saves a snapshot before the policy would, and shows that only later events are applied. */
  private void loadFromSnapshot() {
    heading("4. A snapshot shortens the replay");
    print("snapshot", store.snapshot(account, Account.RULES) ? "saved" : "not saved");
    send("Ann", new Deposit(5), ExpectedRevision.ANY);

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
    heading("5. A replay gives every past state");
    Account state = Account.INITIAL;
    long revision = 0;
    for (Object event : store.read(account)) {
      state = Account.evolve(state, (Event) event);
      print("revision " + revision, "balance " + state.balance() + " after " + event);
      revision++;
    }
  }

  /** The table is updated in the background, so the query first waits for the last event. */
  private void queryReadModel(DataSource database) throws InterruptedException, SQLException {
    heading("6. A projection builds a read model");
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
   * The handler continues from its checkpoint in the log, so it receives this run's withdrawals but
   * not the earlier ones. A service would keep the handler running, and would pass {@code
   * call.idempotencyKey()} to its mail provider, because a crash can repeat a call.
   */
  private void sendNotifications() throws InterruptedException {
    heading("7. A handler reacts to each withdrawal");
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

  private static void heading(String text) {
    IO.println("\n" + text);
  }

  private static void print(String step, Object result) {
    System.out.printf("   %-11s %s%n", step, result);
  }
}
