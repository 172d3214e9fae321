package dev.trimaran.events.examples.bank;

/** The events that record changes to a bank account. Amounts are in cents. */
public sealed interface AccountEvent {

  record Opened(String owner) implements AccountEvent {}

  record Deposited(long cents) implements AccountEvent {}

  record Withdrawn(long cents) implements AccountEvent {}

  /** Money has left this account for another one. */
  record TransferSent(String transfer, String from, String to, long cents)
      implements AccountEvent {}

  record TransferReceived(String transfer, long cents) implements AccountEvent {}

  /** The receiving account rejected the transfer, and the money was refunded. */
  record TransferReturned(String transfer, long cents, String reason) implements AccountEvent {}
}
