package dev.trimaran.events.examples.order;

import dev.trimaran.events.examples.order.OrderCommand.Cancel;
import dev.trimaran.events.examples.order.OrderCommand.Pay;
import dev.trimaran.events.examples.order.OrderCommand.Place;
import dev.trimaran.events.examples.order.OrderCommand.Remind;
import dev.trimaran.events.examples.order.OrderEvent.Cancelled;
import dev.trimaran.events.examples.order.OrderEvent.Paid;
import dev.trimaran.events.examples.order.OrderEvent.Placed;
import dev.trimaran.events.examples.order.OrderEvent.Reminded;
import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;

/** The state of an order. */
public enum Order {
  NEW,
  OPEN,
  PAID,
  CANCELLED;

  /** The business rules for orders. */
  public static final Decider<OrderCommand, Order, OrderEvent> DECIDER =
      Decider.of(NEW, Order::decide, (order, event) -> stateAfter(event));

  private static List<OrderEvent> decide(OrderCommand command, Order order) {
    return switch (command) {
      case Place(String id, long cents) when order == NEW -> List.of(new Placed(id, cents));
      case Pay(String id) when order == OPEN -> List.of(new Paid(id));
      case Remind(String id) when order == OPEN -> List.of(new Reminded(id));
      case Cancel(String id, String reason) when order == OPEN ->
          List.of(new Cancelled(id, reason));
      case Remind _ -> List.of();
      case Cancel _ -> List.of(); // The order has already been paid or canceled.
      case Place _ -> throw new IllegalStateException("the order is " + order);
      case Pay _ -> throw new IllegalStateException("the order is " + order);
    };
  }

  private static Order stateAfter(OrderEvent event) {
    return switch (event) {
      case Placed _ -> OPEN;
      case Reminded _ -> OPEN;
      case Paid _ -> PAID;
      case Cancelled _ -> CANCELLED;
    };
  }
}
