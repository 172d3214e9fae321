package dev.trimaran.events.examples.bank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.examples.bank.Account.Active;
import dev.trimaran.events.examples.bank.AccountCommand.Deposit;
import dev.trimaran.events.examples.bank.AccountCommand.Open;
import dev.trimaran.events.examples.bank.AccountCommand.Receive;
import dev.trimaran.events.examples.bank.AccountCommand.TakeBack;
import dev.trimaran.events.examples.bank.AccountCommand.Transfer;
import dev.trimaran.events.examples.bank.AccountCommand.Withdraw;
import dev.trimaran.events.examples.bank.AccountEvent.Deposited;
import dev.trimaran.events.examples.bank.AccountEvent.Opened;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReceived;
import dev.trimaran.events.examples.bank.AccountEvent.TransferReturned;
import dev.trimaran.events.examples.bank.AccountEvent.TransferSent;
import dev.trimaran.events.examples.bank.AccountEvent.Withdrawn;
import dev.trimaran.events.testkit.DeciderFixture;
import dev.trimaran.events.testkit.GoldenEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a bank, from the rules of one account to transfers between accounts. */
class BankTest {

  private static final JsonEvents EVENTS = JsonEvents.of(AccountEvent.class);

  private final DeciderFixture<AccountCommand, Account, AccountEvent> ada =
      DeciderFixture.of(Account.DECIDER).given(new Opened("ada"), new Deposited(100));

  private final EventStore store =
      EventStore.over(new MemoryEventLog(), EVENTS)
          .keeping(Snapshots.of(Account.class, SnapshotPolicy.everyEvents(100)));

  // ---- the rules, without a store

  @Test
  void rejectsOverdraftsAndUnknownAccounts() {
    ada.when(new Withdraw(100)).then(new Withdrawn(100)).thenState(new Active("ada", 0));
    ada.when(new Withdraw(101)).thenRefused("insufficient funds: the balance is 100 cents");
    DeciderFixture.of(Account.DECIDER).when(new Deposit(1)).thenRefused("no such account");
  }

  @Test
  void concurrentWithdrawalsCannotOverdrawAnAccount() {
    ada.whenConcurrently(new Withdraw(60), new Withdraw(60))
        .then(new Withdrawn(60))
        .thenSecondRefused("insufficient funds: the balance is 40 cents");
  }

  @Test
  void aTransferIsCreditedOrRefunded() {
    var sent = new Happened<AccountEvent>(new TransferSent("t1", "account-a", "account-b", 5));
    var receive = new Receive("t1", "account-a", 5);
    var transfer = DeciderFixture.of(Transfers.DECIDER);

    transfer.when(sent).then(new Send("account-b", receive));
    transfer
        .when(new Refused<>(receive, "closed"))
        .then(new Send("account-a", new TakeBack("t1", 5, "closed")));
    transfer.when(new Happened<>(new TransferReceived("t1", 5))).then(new End());
  }

  // ---- with a store

  @Test
  void transfersPreserveTheTotalBalance() throws Exception {
    store.handle("account-a", Account.DECIDER, new Open("ada"));
    store.handle("account-a", Account.DECIDER, new Deposit(100));
    store.handle("account-b", Account.DECIDER, new Open("bob"));

    try (var transfers = store.worker(Transfers.PROCESS)) {
      transfer("t1", "account-b", 30);
      transfer("t2", "account-nobody", 50);
      while (transfers.runOnce(Duration.ZERO)) {
        assertThat(transfers.stuck()).isEmpty();
      }
    }

    assertThat(store.state("account-a", Account.DECIDER)).isEqualTo(new Active("ada", 70));
    assertThat(store.state("account-b", Account.DECIDER)).isEqualTo(new Active("bob", 30));
    assertThat(store.read("account-a"))
        .endsWith(new TransferReturned("t2", 50, "there is no such account"));
  }

  private void transfer(String id, String to, long cents) {
    store.handle("account-a", Account.DECIDER, new Transfer(id, "account-a", to, cents));
  }

  @Test
  void storesSnapshotsOfAnAccountWithManyEvents() {
    store.handle("account-a", Account.DECIDER, new Open("ada"));
    for (int day = 0; day < 250; day++) {
      store.handle("account-a", Account.DECIDER, new Deposit(1));
    }
    assertThat(store.state("account-a", Account.DECIDER)).isEqualTo(new Active("ada", 250));
    var snapshots = new EventQuery(List.of(new EventQuery.Item(List.of("Snapshot"), List.of())));
    assertThat(store.log().read(Read.matching(snapshots)).events()).hasSizeGreaterThan(1);
  }

  @Test
  void projectsStatementsIntoATable(@TempDir Path directory) throws Exception {
    store.handle("account-a", Account.DECIDER, new Open("ada"));
    store.handle("account-a", Account.DECIDER, new Deposit(100));
    long position = store.handle("account-a", Account.DECIDER, new Withdraw(30)).position();

    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("bank.db"));
    var projector = Projector.of(store.log(), store.events(), database);
    try (var statements = projector.async(Statements.PROJECTION)) {
      assertThat(statements.await(position, Await.TIMEOUT)).isTrue();
    }

    List<String> lines = new ArrayList<>();
    try (var connection = database.getConnection();
        var rows =
            connection
                .createStatement()
                .executeQuery("SELECT text, cents FROM statements ORDER BY account, line")) {
      while (rows.next()) {
        lines.add(rows.getString(1) + " " + rows.getLong(2));
      }
    }
    assertThat(lines).containsExactly("opened by ada 0", "paid in 100", "taken out -30");
  }

  // ---- compatibility with stored events

  @Test
  void allStoredEventVersionsRemainReadable() {
    GoldenEvents.in(Path.of("src/test/resources/events/bank"), EVENTS)
        .check(
            new Opened("ada"),
            new Deposited(100),
            new Withdrawn(30),
            new TransferSent("t1", "account-a", "account-b", 5),
            new TransferReceived("t1", 5),
            new TransferReturned("t1", 5, "closed"));
  }
}
