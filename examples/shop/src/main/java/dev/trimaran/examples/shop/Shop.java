package dev.trimaran.examples.shop;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Declares the events, the read models and a process manager. The starter runs them. */
@SpringBootApplication
public class Shop {

  public static void main(String[] args) {
    SpringApplication.run(Shop.class, args);
  }

  @Bean
  JsonEvents events() {
    return JsonEvents.of(Order.Event.class, Customer.Registered.class, Customer.Moved.class)
        .subject(Customer.Moved.class, Customer.Moved::customer);
  }

  @Bean
  Snapshots snapshots(@Value("${shop.snapshot-every}") int events) {
    return Snapshots.of(Order.class, SnapshotPolicy.everyEvents(events));
  }

  @Bean
  Projection orders() {
    return Projection.named("orders")
        .schema(
            "CREATE TABLE {orders} (id VARCHAR PRIMARY KEY, customer VARCHAR, cents BIGINT, status VARCHAR)",
            "CREATE INDEX {orders}_customer ON {orders} (customer)")
        .on(
            Order.Placed.class,
            (e, db) ->
                db.update("INSERT INTO {orders} VALUES (?, ?, 0, 'OPEN')", e.order(), e.customer()))
        .on(
            Order.ItemAdded.class,
            (e, db) ->
                db.update(
                    "UPDATE {orders} SET cents = cents + ? WHERE id = ?", e.cents(), e.order()))
        .on(
            Order.Paid.class,
            (e, db) -> db.update("UPDATE {orders} SET status = 'PAID' WHERE id = ?", e.order()))
        .on(
            Order.Canceled.class,
            (e, db) ->
                db.update("UPDATE {orders} SET status = 'CANCELED' WHERE id = ?", e.order()));
  }

  /** An erasure removes the customer's events from the log, and their rows from the read model. */
  @Bean
  Projection addresses() {
    return Projection.named("addresses")
        .schema("CREATE TABLE {addresses} (customer VARCHAR, address VARCHAR, since TIMESTAMPTZ)")
        .on(
            Customer.Moved.class,
            (e, db) ->
                db.update(
                    "INSERT INTO {addresses} VALUES (?, ?, ?)",
                    e.customer(),
                    e.address(),
                    db.event().created()))
        .onForgotten(
            (customer, db) -> db.update("DELETE FROM {addresses} WHERE customer = ?", customer));
  }

  /** Cancels an order that is not paid in time. */
  @Bean
  ProcessDefinition<Boolean, Order.Event> payment(
      @Value("${shop.payment-timeout}") Duration timeout) {
    Decider<Input<Order.Event>, Boolean, Action> stateless =
        Decider.of(true, (input, state) -> react(input, timeout), (state, action) -> state);
    return ProcessDefinition.of("payment", stateless)
        .follows(Order.Placed.class, Order.Placed::order)
        .follows(Order.Paid.class, Order.Paid::order)
        .follows(Order.Canceled.class, Order.Canceled::order)
        .commands(Order.Command.class, Order.DECIDER);
  }

  private static List<Action> react(Input<Order.Event> input, Duration timeout) {
    return switch (input) {
      case Input.Happened(Order.Placed placed) -> List.of(new Action.Remind("payment", timeout));
      case Input.Expired(String id, var deadline) ->
          List.of(new Action.Send("order-" + id, new Order.Cancel(id)));
      default -> List.of(new Action.End());
    };
  }
}
