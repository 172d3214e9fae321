package dev.trimaran.events.examples.order;

/** The commands that can be sent to an order. */
public sealed interface OrderCommand {

  record Place(String order, long cents) implements OrderCommand {}

  record Pay(String order) implements OrderCommand {}

  record Remind(String order) implements OrderCommand {}

  record Cancel(String order, String reason) implements OrderCommand {}
}
