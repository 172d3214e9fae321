package dev.trimaran.examples.statemachine;

import dev.trimaran.raft.typed.TypedMachine;
import java.util.Map;
import java.util.TreeMap;

/** The state machine. Its fields are the replicated state. */
final class Bank implements TypedMachine<Bank.Command, Bank.Result> {
  sealed interface Command {}

  record Deposit(String account, int amount) implements Command {}

  record Withdraw(String account, int amount) implements Command {}

  sealed interface Result {}

  record Accepted(long balance) implements Result {}

  record Rejected(String reason) implements Result {}

  private final Map<String, Long> balances = new TreeMap<>();

  @Override
  public Result apply(Command command) {
    return switch (command) {
      case Deposit(String account, int amount) -> add(account, amount);
      case Withdraw(String account, int amount) -> add(account, -amount);
    };
  }

  private Result add(String account, long amount) {
    return balance(account) + amount < 0
        ? new Rejected("insufficient funds: the balance is " + balance(account))
        : new Accepted(balances.merge(account, amount, Long::sum));
  }

  long balance(String account) {
    return balances.getOrDefault(account, 0L);
  }
}
