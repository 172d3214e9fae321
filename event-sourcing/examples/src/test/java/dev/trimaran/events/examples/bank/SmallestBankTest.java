package dev.trimaran.events.examples.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.trimaran.events.testkit.DeciderFixture;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A bank account: domain, wiring and test. */
class SmallestBankTest {

  sealed interface Event permits Deposited, Withdrawn {}

  record Deposited(int amount) implements Event {}

  record Withdrawn(int amount) implements Event {}

  sealed interface Command permits Deposit, Withdraw {}

  record Deposit(int amount) implements Command {}

  record Withdraw(int amount) implements Command {}

  static List<Event> decide(Command command, int balance) {
    return switch (command) {
      case Deposit(int amount) -> List.of(new Deposited(amount));
      case Withdraw(int amount) when amount <= balance -> List.of(new Withdrawn(amount));
      case Withdraw _ ->
          throw new IllegalStateException("insufficient funds: the balance is " + balance);
    };
  }

  static int evolve(int balance, Event event) {
    return switch (event) {
      case Deposited(int amount) -> balance + amount;
      case Withdrawn(int amount) -> balance - amount;
    };
  }

  static final Decider<Command, Integer, Event> ACCOUNT =
      Decider.of(0, SmallestBankTest::decide, SmallestBankTest::evolve);

  @Test
  void rejectsAnOverdraft() {
    var account = DeciderFixture.of(ACCOUNT).given(new Deposited(100));
    account.when(new Withdraw(30)).then(new Withdrawn(30));
    account.when(new Withdraw(101)).thenRefused("insufficient funds: the balance is 100");
  }

  @Test
  void storesEvents() {
    var store = EventStore.over(new MemoryEventLog(), JsonEvents.of(Event.class));
    store.handle("account-7", ACCOUNT, new Deposit(100));
    assertEquals(70, store.handle("account-7", ACCOUNT, new Withdraw(30)).state());
  }
}
