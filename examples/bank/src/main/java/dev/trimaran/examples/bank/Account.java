package dev.trimaran.examples.bank;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;

/** The state of an account, and the rules that turn commands into events. Amounts are in cents. */
record Account(boolean open, long balance) {

  sealed interface Command {}

  record Open(String owner) implements Command {}

  record Deposit(long cents) implements Command {}

  record Withdraw(long cents) implements Command {}

  sealed interface Event {}

  record Opened(String owner) implements Event {}

  record Deposited(long cents) implements Event {}

  record Withdrawn(long cents) implements Event {}

  /** A command broke a business rule. No event was stored. */
  static final class Rejected extends RuntimeException {
    Rejected(String reason) {
      super(reason);
    }
  }

  static final Account INITIAL = new Account(false, 0);

  static final Decider<Command, Account, Event> RULES =
      Decider.of(INITIAL, Account::decide, Account::evolve);

  static List<Event> decide(Command command, Account account) {
    return switch (command) {
      case Open(String owner) -> {
        require(!account.open, "the account is already open");
        yield List.of(new Opened(owner));
      }
      case Deposit(long cents) -> {
        require(account.open, "the account is not open");
        require(cents > 0, "the amount must be positive");
        require(cents <= Long.MAX_VALUE - account.balance, "the balance would be too large");
        yield List.of(new Deposited(cents));
      }
      case Withdraw(long cents) -> {
        require(account.open, "the account is not open");
        require(cents > 0, "the amount must be positive");
        require(cents <= account.balance, "insufficient funds: the balance is " + account.balance);
        yield List.of(new Withdrawn(cents));
      }
    };
  }

  static Account evolve(Account account, Event event) {
    return switch (event) {
      case Opened _ -> new Account(true, 0);
      case Deposited(long cents) -> new Account(account.open, account.balance + cents);
      case Withdrawn(long cents) -> new Account(account.open, account.balance - cents);
    };
  }

  private static void require(boolean rule, String reason) {
    if (!rule) {
      throw new Rejected(reason);
    }
  }
}
