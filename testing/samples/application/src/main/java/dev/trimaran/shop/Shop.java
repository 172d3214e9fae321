package dev.trimaran.shop;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;

/** Declares the events, a read model and a process. The starter runs them. */
@SpringBootApplication
@EnableCaching
public class Shop {

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean
  JsonEvents events() {
    return JsonEvents.of(Order.Event.class);
  }

  @Bean
  Projection orders() {
    return Projection.named("orders")
        .schema("CREATE TABLE {orders} (id VARCHAR PRIMARY KEY, cents INT, status VARCHAR)")
        .on(
            Order.Placed.class,
            (event, db) ->
                db.update(
                    "INSERT INTO {orders} VALUES (?, ?, 'PLACED')", event.order(), event.cents()))
        .on(
            Order.Event.class,
            (event, db) ->
                db.update(
                    "UPDATE {orders} SET status = ? WHERE id = ?",
                    Order.statusAfter(event),
                    event.order()));
  }

  /** Cancels an order that is not paid in time. */
  @Bean
  ProcessDefinition<Boolean, Order.Event> payment(
      @Value("${shop.payment-timeout}") Duration timeout) {
    Decider<Input<Order.Event>, Boolean, Action> stateless =
        Decider.of(true, (input, state) -> react(input, timeout), (state, action) -> state);
    return ProcessDefinition.of("payment", stateless)
        .follows(Order.Event.class, Order.Event::order)
        .commands(Order.Command.class, Order.DECIDER);
  }

  private static List<Action> react(Input<Order.Event> input, Duration timeout) {
    return switch (input) {
      case Input.Happened(Order.Placed ignored) -> List.of(new Action.Remind("payment", timeout));
      case Input.Expired(String id, var deadline) ->
          List.of(new Action.Send("order-" + id, new Order.Cancel(id)));
      default -> List.of(new Action.End());
    };
  }
}
