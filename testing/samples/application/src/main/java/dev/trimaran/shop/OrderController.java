package dev.trimaran.shop;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.spring.events.RunningProjections;
import java.time.Duration;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Sends commands to the event store, and answers queries from the read model. */
@RestController
class OrderController {

  record Row(String id, int cents, String status) {}

  private final EventStore store;
  private final RunningProjections projections;
  private final Catalog catalog;
  private final JdbcClient database;

  OrderController(
      EventStore store, RunningProjections projections, Catalog catalog, JdbcClient database) {
    this.store = store;
    this.projections = projections;
    this.catalog = catalog;
    this.database = database;
  }

  @GetMapping("/orders")
  List<Row> list() {
    return database.sql("SELECT * FROM orders ORDER BY id").query(Row.class).list();
  }

  @PostMapping("/orders/{id}")
  void place(@PathVariable String id, @RequestParam String product) throws InterruptedException {
    Catalog.Product found =
        catalog.find(product).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    handle(id, new Order.Place(id, found.cents()));
  }

  @PostMapping("/orders/{id}/payment")
  void pay(@PathVariable String id) throws InterruptedException {
    handle(id, new Order.Pay(id));
  }

  /** Waits for the read model, so that the client's next query sees its own write. */
  private void handle(String id, Order.Command command) throws InterruptedException {
    long position = store.handle("order-" + id, Order.DECIDER, command).position();
    projections.get("orders").await(position, Duration.ofSeconds(10));
  }

  @ExceptionHandler
  ProblemDetail rejected(IllegalStateException reason) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, reason.getMessage());
  }
}
