package dev.trimaran.apichaos.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.sqlite.SQLiteDataSource;

/** Commands, and a handler, a process manager and a projection that follow their events. */
final class WorkerLoad implements Workload, AutoCloseable {
  sealed interface Event {}

  record Ordered(String order) implements Event {}

  record Shipped(String order) implements Event {}

  record Ship(String order) {}

  record Stock(int events) {}

  private static final Decider<String, Stock, Event> ORDERS = decider(Ordered::new);
  private static final Decider<Ship, Stock, Event> SHIPMENTS =
      decider(ship -> new Shipped(ship.order()));

  private static final ProcessDefinition<Stock, Event> SHIPPING =
      ProcessDefinition.of(
              "shipping", Decider.of(new Stock(0), WorkerLoad::decide, (state, action) -> state))
          .follows(Ordered.class, Ordered::order)
          .follows(Shipped.class, Shipped::order)
          .commands(Ship.class, SHIPMENTS);

  private static final Projection OPEN_ORDERS =
      Projection.named("orders")
          .schema("CREATE TABLE {orders} (id VARCHAR(100) PRIMARY KEY)")
          .on(
              Ordered.class,
              (event, db) -> db.update("INSERT INTO {orders} VALUES (?)", event.order()))
          .on(
              Shipped.class,
              (event, db) -> db.update("DELETE FROM {orders} WHERE id = ?", event.order()));

  private final EventStore store;
  private final RunningProjection projection;
  private final AtomicLong ordered = new AtomicLong();
  private final AtomicLong shipped = new AtomicLong();
  private long position;

  WorkerLoad(EventLog log, Path directory) {
    store =
        EventStore.over(log, JsonEvents.of(Event.class))
            .keeping(Snapshots.of(Stock.class, SnapshotPolicy.everyEvents(5)));
    var database = new SQLiteDataSource();
    database.setUrl("jdbc:sqlite:" + directory.resolve("orders.db") + "?busy_timeout=60000");
    projection = Projector.of(log, store.events(), database).async(OPEN_ORDERS);
    store.worker(SHIPPING).start();
    store
        .handler("mail")
        .fromStart()
        .on(Shipped.class, (event, call) -> shipped.incrementAndGet())
        .start();
  }

  private static <C> Decider<C, Stock, Event> decider(Function<C, Event> event) {
    return Decider.of(
        new Stock(0),
        (command, stock) -> List.of(event.apply(command)),
        (stock, _) -> new Stock(stock.events() + 1));
  }

  private static List<Action> decide(Input<Event> input, Stock state) {
    return switch (input) {
      case Input.Happened(Ordered event) -> List.of(new Action.Remind("due", Duration.ofMillis(1)));
      case Input.Expired(String order, String deadline) ->
          List.of(new Action.Send("shipments", new Ship(order)));
      default -> List.of(new Action.End());
    };
  }

  @Override
  public void run(long id) {
    position = store.handle("orders", ORDERS, "order-" + id).position();
    ordered.incrementAndGet();
  }

  /** Waits until the workers have handled every order. */
  void awaitIdle() throws InterruptedException {
    Await.until("all orders are shipped", () -> shipped.get() >= ordered.get());
    assertThat(projection.await(position, Await.TIMEOUT)).isTrue();
  }

  @Override
  public void close() {
    projection.close();
    store.close();
  }
}
