package dev.trimaran.examples.shop;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;

/** An order's state and rules. This file needs neither Spring nor a database. */
record Order(String customer, long cents, Status status) {

  enum Status {
    NEW,
    OPEN,
    PAID,
    CANCELED
  }

  sealed interface Command {}

  record Place(String order, String customer) implements Command {}

  record AddItem(String order, int cents) implements Command {}

  record Pay(String order) implements Command {}

  record Cancel(String order) implements Command {}

  sealed interface Event {
    String order();
  }

  record Placed(String order, String customer) implements Event {}

  record ItemAdded(String order, int cents) implements Event {}

  record Paid(String order, String customer, long cents) implements Event {}

  record Canceled(String order) implements Event {}

  static final class Rejected extends RuntimeException {
    Rejected(String reason) {
      super(reason);
    }
  }

  static final Decider<Command, Order, Event> DECIDER =
      Decider.of(new Order("", 0, Status.NEW), Order::decide, Order::evolve);

  private static List<Event> decide(Command command, Order order) {
    if (order.status != (command instanceof Place ? Status.NEW : Status.OPEN)) {
      throw new Rejected("the order's status is " + order.status);
    }
    return switch (command) {
      case Place(String id, String customer) -> List.of(new Placed(id, customer));
      case AddItem(String id, int cents) when cents > 0 -> List.of(new ItemAdded(id, cents));
      case AddItem free -> throw new Rejected("the price must be positive");
      case Pay(String id) -> List.of(new Paid(id, order.customer, order.cents));
      case Cancel(String id) -> List.of(new Canceled(id));
    };
  }

  private Order evolve(Event event) {
    return switch (event) {
      case Placed placed -> new Order(placed.customer(), 0, Status.OPEN);
      case ItemAdded item -> new Order(customer, cents + item.cents(), status);
      case Paid paid -> new Order(customer, cents, Status.PAID);
      case Canceled canceled -> new Order(customer, cents, Status.CANCELED);
    };
  }
}
