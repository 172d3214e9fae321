package dev.trimaran.events.examples.order;

/** The events that record changes to an order. */
public sealed interface OrderEvent {

  String order();

  record Placed(String order, long cents) implements OrderEvent {}

  record Paid(String order) implements OrderEvent {}

  record Reminded(String order) implements OrderEvent {}

  record Cancelled(String order, String reason) implements OrderEvent {}
}
