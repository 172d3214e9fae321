package dev.trimaran.usage.applications;

import static dev.trimaran.testcluster.model.FailureMode.OUTAGE;
import static dev.trimaran.usage.applications.Retries.eventually;
import static dev.trimaran.usage.applications.Retries.retry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testcluster.EveryCallFails;
import dev.trimaran.testcluster.TrimaranCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A bank on the CQRS toolkit debits the sender, and its process manager credits the recipient. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ToolkitTest {

  sealed interface Command {}

  record Deposit(int cents) implements Command {}

  record Transfer(UUID id, String to, int cents) implements Command {}

  sealed interface Event {}

  record Deposited(int cents) implements Event {}

  record Sent(UUID transfer, String to, int cents) implements Event {}

  private static final Decider<Command, Integer, Event> ACCOUNT =
      Decider.of(0, ToolkitTest::decide, ToolkitTest::evolve);
  private static final Decider<Input<Event>, Integer, Action> TRANSFERS =
      Decider.of(0, (input, state) -> react(input), (state, action) -> state);

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().eventStore().build();

  private EventStore store;
  private ProcessWorker<Integer, Event> worker;

  @BeforeAll
  void start() {
    var nodes = RemoteConfig.of(String.join(",", cluster.eventStoreEndpoints()));
    var log = RemoteEventLog.connect(nodes.withTimeout(Duration.ofSeconds(3)));
    store = EventStore.over(log, JsonEvents.of(Event.class));
    var opening = UUID.randomUUID();
    retry(() -> store.handle("account-ann", ACCOUNT, new Deposit(100), opening));
    var process =
        ProcessDefinition.of("transfer", TRANSFERS)
            .follows(Sent.class, sent -> sent.transfer().toString())
            .commands(Command.class, ACCOUNT);
    worker = store.worker(process).start();
  }

  /** A restore restarts the store, and reconnecting must not use up the short timeout of a call. */
  @BeforeEach
  void reconnect() {
    assertThat(balance("account-ann")).isEqualTo(100);
  }

  @AfterAll
  void stop() {
    worker.close();
    store.close();
  }

  @EveryCallFails
  void transfersOnce() {
    var transfer = new Transfer(UUID.randomUUID(), "account-bob", 30);

    retry(() -> send(store, transfer));

    eventually().until(() -> balance("account-bob") > 0);
    cluster.withoutFaults(this::assertOneTransfer);
  }

  @EveryCallFails(modes = OUTAGE, commands = "Append", outageMillis = 60_000)
  void transfersOnceIfTheCustomerRetriesAfterAnOutage() {
    var transfer = new Transfer(UUID.randomUUID(), "account-bob", 30);

    try {
      send(store, transfer);
    } catch (EventLogException e) {
      cluster.withoutFaults(() -> retry(() -> send(store, transfer)));
    }

    cluster.withoutFaults(this::assertOneTransfer);
  }

  private void assertOneTransfer() {
    assertThat(balance("account-ann")).isEqualTo(70);
    eventually().untilAsserted(() -> assertThat(balance("account-bob")).isEqualTo(30));
  }

  private int balance(String account) {
    return retry(() -> store.state(account, ACCOUNT));
  }

  void send(EventStore bank, Transfer transfer) {
    bank.handle("account-ann", ACCOUNT, transfer, transfer.id());
  }

  /**
   * The command has no ID. The toolkit's own retries hide this bug, unless an outage outlasts them.
   */
  static class WithBug extends ToolkitTest {
    @Override
    void send(EventStore bank, Transfer transfer) {
      bank.handle("account-ann", ACCOUNT, transfer);
    }
  }

  private static List<Event> decide(Command command, int balance) {
    return switch (command) {
      case Deposit(int cents) -> List.of(new Deposited(cents));
      case Transfer(UUID id, String to, int cents) when cents <= balance ->
          List.of(new Sent(id, to, cents));
      case Transfer _ ->
          throw new IllegalStateException("insufficient funds: the balance is " + balance);
    };
  }

  private static int evolve(int balance, Event event) {
    return switch (event) {
      case Deposited deposited -> balance + deposited.cents();
      case Sent sent -> balance - sent.cents();
    };
  }

  private static List<Action> react(Input<Event> input) {
    if (input instanceof Input.Happened(Sent sent)) {
      return List.of(new Action.Send(sent.to(), new Deposit(sent.cents())), new Action.End());
    }
    throw new IllegalStateException("a transfer does not expect " + input);
  }
}
