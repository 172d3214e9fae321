package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Cancelled;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Paid;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Placed;
import dev.trimaran.events.toolkit.OrderProcess.OrderEvent.Shipped;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Action.End;
import dev.trimaran.events.toolkit.process.Action.Remind;
import dev.trimaran.events.toolkit.process.Action.Send;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.Input.Expired;
import dev.trimaran.events.toolkit.process.Input.Happened;
import dev.trimaran.events.toolkit.process.Input.Refused;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import java.time.Duration;
import java.util.List;

/** Ships an order when it is paid, and cancels it if it is not paid within a day. */
final class OrderProcess {

  static final String TOO_HEAVY = "heavy";
  static final String POISON = "poison";

  sealed interface OrderEvent {
    String order();

    record Placed(String order) implements OrderEvent {}

    record Paid(String order) implements OrderEvent {}

    record Shipped(String order) implements OrderEvent {}

    record Cancelled(String order) implements OrderEvent {}
  }

  sealed interface Order {
    record Place(String order) implements Order {}

    record Pay(String order) implements Order {}

    record Ship(String order) implements Order {}

    record Cancel(String order) implements Order {}
  }

  static final Decider<Order, Integer, OrderEvent> ORDER =
      Decider.of(
          0,
          (command, _) ->
              switch (command) {
                case Order.Place(String order) -> List.of(new Placed(order));
                case Order.Pay(String order) -> List.of(new Paid(order));
                case Order.Ship(String order) -> {
                  if (order.equals(TOO_HEAVY)) {
                    throw new IllegalStateException("nobody can carry it");
                  }
                  yield List.of(new Shipped(order));
                }
                case Order.Cancel(String order) -> List.of(new Cancelled(order));
              },
          (events, event) -> events + 1);

  static final ProcessDefinition<Integer, OrderEvent> PAYMENT = payment("payment", "");

  /** A version of the payment process that fails on the order {@link #POISON}. */
  static final ProcessDefinition<Integer, OrderEvent> BROKEN = payment("payment", POISON);

  static final ProcessDefinition<Integer, OrderEvent> RENAMED =
      payment("money", "").renamedDeadline("payment", "money");

  /** Responds to every input, including a rejection, with a command that will be rejected. */
  static final ProcessDefinition<Integer, OrderEvent> STUBBORN =
      definition(
          Decider.of(
              0,
              (input, _) -> List.of(new Send("order-1", new Order.Ship(TOO_HEAVY))),
              (s, action) -> s));

  /** Tries to ship an order as soon as it is placed. Shipping an unpaid order is rejected. */
  static final ProcessDefinition<Integer, OrderEvent> HASTY =
      ProcessDefinition.<Integer, OrderEvent>of(
              "payment",
              Decider.of(
                  0,
                  (input, _) ->
                      input instanceof Happened<OrderEvent>(Placed(String order))
                          ? List.of(new Send("order-" + order, new Order.Ship(order)))
                          : List.of(),
                  (actions, action) -> actions + 1))
          .follows(Placed.class, Placed::order)
          .commands(
              Order.class,
              Decider.of(
                  0,
                  (command, events) -> {
                    if (command instanceof Order.Ship && events < 2) {
                      throw new IllegalStateException("it is not paid");
                    }
                    return ORDER.decide(command, events);
                  },
                  ORDER::evolve));

  private OrderProcess() {}

  private static ProcessDefinition<Integer, OrderEvent> payment(String deadline, String broken) {
    return definition(
        Decider.of(
            0,
            (input, _) -> {
              if (input.equals(new Happened<OrderEvent>(new Placed(broken)))) {
                throw new IllegalStateException("cannot do that");
              }
              return react(input, deadline);
            },
            (actions, action) -> actions + 1));
  }

  private static ProcessDefinition<Integer, OrderEvent> definition(
      Decider<Input<OrderEvent>, Integer, Action> decider) {
    return ProcessDefinition.of("payment", decider)
        .follows(OrderEvent.class, OrderEvent::order)
        .commands(Order.class, ORDER);
  }

  private static List<Action> react(Input<OrderEvent> input, String deadline) {
    return switch (input) {
      case Happened(Placed _) -> List.of(new Remind(deadline, Duration.ofDays(1)));
      case Happened(Paid(String order)) ->
          List.of(new Send("order-" + order, new Order.Ship(order)));
      case Happened(Shipped _) -> List.of(new End());
      case Happened(Cancelled _) -> List.of(new End());
      case Expired(String order, String name) when name.equals(deadline) ->
          List.of(new Send("order-" + order, new Order.Cancel(order)), new End());
      case Expired(var process, String name) ->
          throw new IllegalStateException("nobody knows " + name);
      case Refused(Order.Ship(String order), var reason) ->
          List.of(new Send("order-" + order, new Order.Cancel(order)), new End());
      case Refused(Object command, String reason) ->
          throw new IllegalStateException(command + ": " + reason);
    };
  }
}
