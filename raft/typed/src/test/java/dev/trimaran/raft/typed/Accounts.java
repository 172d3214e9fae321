package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.TreeMap;

/** A machine with two indexes of the same objects. */
final class Accounts implements TypedMachine<Accounts.Command, Long> {
  sealed interface Command {}

  record Open(String name) implements Command {}

  record Deposit(String name, long cents) implements Command {}

  static final class Account {
    long cents;
  }

  final Map<String, Account> first = new TreeMap<>();
  final Map<String, Account> second = new TreeMap<>();

  @Override
  public Long apply(Command command) {
    return switch (command) {
      case Open(String name) -> {
        var account = new Account();
        first.put(name, account);
        second.put(name, account);
        yield 0L;
      }
      case Deposit(String name, long cents) -> requireNonNull(first.get(name)).cents += cents;
    };
  }

  /** Returns each account's balance in both indexes, as in {@code ann=5/5}. */
  String describe() {
    var text = new StringBuilder();
    first.forEach((name, account) ->
        text.append(
            " %s=%s/%s".formatted(name, account.cents, requireNonNull(second.get(name)).cents)));
    return text.toString().strip();
  }
}
