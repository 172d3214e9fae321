package dev.trimaran.events.examples.bank;

/** The commands that can be sent to a bank account. Amounts are in cents. */
public sealed interface AccountCommand {

  record Open(String owner) implements AccountCommand {}

  record Deposit(long cents) implements AccountCommand {}

  record Withdraw(long cents) implements AccountCommand {}

  /** Starts a transfer, which {@link Transfers} completes. */
  record Transfer(String transfer, String from, String to, long cents) implements AccountCommand {}

  record Receive(String transfer, String from, long cents) implements AccountCommand {}

  record TakeBack(String transfer, long cents, String reason) implements AccountCommand {}
}
