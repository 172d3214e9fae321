package dev.trimaran.events.examples.order;

import dev.trimaran.events.examples.order.OrderEvent.Cancelled;
import dev.trimaran.events.examples.order.OrderEvent.Paid;
import dev.trimaran.events.examples.order.OrderEvent.Placed;
import dev.trimaran.events.examples.order.OrderEvent.Reminded;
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

/**
 * A process manager that waits for an order to be paid. It sends a reminder after three days and
 * cancels the order after a week.
 */
public final class Payment {

  private static final String REMINDER_DEADLINE = "friendly reminder";
  private static final String CANCELLATION_DEADLINE = "last day";

  /** The business rules for payments. */
  public static final Decider<Input<OrderEvent>, Payment, Action> DECIDER =
      Decider.of(new Payment(), (input, payment) -> react(input), (state, action) -> state);

  /** The process definition. Run it with {@code store.worker(Payment.PROCESS).start()}. */
  public static final ProcessDefinition<Payment, OrderEvent> PROCESS =
      ProcessDefinition.of("payment", DECIDER)
          .follows(OrderEvent.class, OrderEvent::order)
          .commands(OrderCommand.class, Order.DECIDER);

  private Payment() {}

  private static List<Action> react(Input<OrderEvent> input) {
    return switch (input) {
      case Happened(Placed _) ->
          List.of(
              new Remind(REMINDER_DEADLINE, Duration.ofDays(3)),
              new Remind(CANCELLATION_DEADLINE, Duration.ofDays(7)));
      case Expired(String order, String deadline) when deadline.equals(REMINDER_DEADLINE) ->
          List.of(new Send("order-" + order, new OrderCommand.Remind(order)));
      case Expired(String order, var deadline) ->
          List.of(new Send("order-" + order, new OrderCommand.Cancel(order, "not paid")));
      case Happened(Paid _) -> List.of(new End());
      case Happened(Cancelled _) -> List.of(new End());
      case Happened(Reminded _) -> List.of();
      case Refused(Object command, String reason) ->
          throw new IllegalStateException(command + " was rejected: " + reason);
    };
  }
}
