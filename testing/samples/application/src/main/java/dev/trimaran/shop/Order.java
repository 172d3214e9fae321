package dev.trimaran.shop;

import dev.trimaran.events.toolkit.decider.Decider;
import java.util.List;

/** The rules of an order. They use nothing from Spring. */
final class Order {

  private Order() {}

  sealed interface Command {}

  record Place(String order, int cents) implements Command {}

  record Pay(String order) implements Command {}

  record Cancel(String order) implements Command {}

  sealed interface Event {
    String order();
  }

  record Placed(String order, int cents) implements Event {}

  record Paid(String order) implements Event {}

  record Cancelled(String order) implements Event {}

  enum Status {
    NEW,
    PLACED,
    PAID,
    CANCELLED
  }

  static final Decider<Command, Status, Event> DECIDER =
      Decider.of(Status.NEW, Order::decide, (status, event) -> statusAfter(event));

  private static List<Event> decide(Command command, Status status) {
    return switch (command) {
      case Place(String id, int cents) when status == Status.NEW -> List.of(new Placed(id, cents));
      case Pay(String id) when status == Status.PLACED -> List.of(new Paid(id));
      case Cancel(String id) when status == Status.PLACED -> List.of(new Cancelled(id));
      default -> throw new IllegalStateException("the order is " + status);
    };
  }

  static Status statusAfter(Event event) {
    return switch (event) {
      case Placed ignored -> Status.PLACED;
      case Paid ignored -> Status.PAID;
      case Cancelled ignored -> Status.CANCELLED;
    };
  }
}
