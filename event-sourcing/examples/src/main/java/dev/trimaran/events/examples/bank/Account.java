package dev.trimaran.events.examples.bank;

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
import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;

/** The state of a bank account, limited to the data needed to handle commands. */
public sealed interface Account {

  /** The account does not exist. */
  record Missing() implements Account {}

  record Active(String owner, long balance) implements Account {}

  /** The business rules for accounts. */
  Decider<AccountCommand, Account, AccountEvent> DECIDER =
      Decider.of(new Missing(), Account::decide, Account::evolve);

  private static List<AccountEvent> decide(AccountCommand command, Account account) {
    if (account instanceof Active(var unused, long balance)) {
      return List.of(decide(command, balance));
    }
    if (command instanceof Open(String owner)) {
      return List.of(new Opened(owner));
    }
    throw new IllegalStateException("there is no such account");
  }

  private static AccountEvent decide(AccountCommand command, long balance) {
    return switch (command) {
      case Open ignored -> throw new IllegalStateException("the account is already open");
      case Deposit(long cents) -> new Deposited(cents);
      case Withdraw(long cents) -> new Withdrawn(requireFunds(cents, balance));
      case Transfer(String transfer, String from, String to, long cents) ->
          new TransferSent(transfer, from, to, requireFunds(cents, balance));
      case Receive(String transfer, var from, long cents) -> new TransferReceived(transfer, cents);
      case TakeBack(String transfer, long cents, String reason) ->
          new TransferReturned(transfer, cents, reason);
    };
  }

  private static long requireFunds(long cents, long balance) {
    if (cents > balance) {
      throw new IllegalStateException("insufficient funds: the balance is " + balance + " cents");
    }
    return cents;
  }

  private static Account evolve(Account account, AccountEvent event) {
    return switch (event) {
      case Opened(String owner) -> new Active(owner, 0);
      case Deposited(long cents) -> adjustBalance(account, cents);
      case Withdrawn(long cents) -> adjustBalance(account, -cents);
      case TransferSent(var transfer, var from, var to, long cents) ->
          adjustBalance(account, -cents);
      case TransferReceived(var transfer, long cents) -> adjustBalance(account, cents);
      case TransferReturned(var transfer, long cents, var reason) -> adjustBalance(account, cents);
    };
  }

  private static Account adjustBalance(Account account, long cents) {
    return switch (account) {
      case Missing missing -> missing;
      case Active(String owner, long balance) -> new Active(owner, balance + cents);
    };
  }
}
