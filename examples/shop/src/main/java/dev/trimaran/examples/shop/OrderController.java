package dev.trimaran.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.history.HistoryPage;
import dev.trimaran.events.toolkit.history.Paging;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.spring.events.RunningProjections;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Sends commands to orders. The revision of an order's stream is its ETag. */
@RestController
record OrderController(EventStore store, RunningProjections projections, Customers customers) {

  @GetMapping("/orders/{id}")
  ResponseEntity<Order> get(@PathVariable String id) {
    var order = store.load("order-" + id, Order.DECIDER);
    return order.revision() < 0
        ? ResponseEntity.notFound().build()
        : ResponseEntity.ok().eTag(Long.toString(order.revision())).body(order.state());
  }

  @GetMapping("/orders/{id}/history")
  HistoryPage history(@PathVariable String id, @RequestParam Optional<Long> from) {
    Paging newest = Paging.backward(20);
    return store.history("order-" + id, from.map(newest::from).orElse(newest));
  }

  @PostMapping("/orders/{id}")
  ResponseEntity<Void> place(
      @PathVariable String id, @RequestParam String customer, @RequestHeader HttpHeaders headers)
      throws InterruptedException {
    if (!customers.existsById(customer)) {
      throw new Order.Rejected("the customer is not registered");
    }
    return handle(id, new Order.Place(id, customer), headers);
  }

  @PostMapping("/orders/{id}/items")
  ResponseEntity<Void> addItem(
      @PathVariable String id, @RequestParam int cents, @RequestHeader HttpHeaders headers)
      throws InterruptedException {
    return handle(id, new Order.AddItem(id, cents), headers);
  }

  @PostMapping("/orders/{id}/payment")
  ResponseEntity<Void> pay(@PathVariable String id, @RequestHeader HttpHeaders headers)
      throws InterruptedException {
    return handle(id, new Order.Pay(id), headers);
  }

  /** Waits for the read model, so that the client's next query sees its own write. */
  private ResponseEntity<Void> handle(String id, Order.Command command, HttpHeaders headers)
      throws InterruptedException {
    var decision =
        store.handle("order-" + id, expected(headers), Order.DECIDER, command, commandId(headers));
    boolean isVisible =
        projections.get("orders").await(decision.position(), Duration.ofSeconds(30));
    return ResponseEntity.status(isVisible ? HttpStatus.NO_CONTENT : HttpStatus.ACCEPTED)
        .eTag(Long.toString(decision.revision()))
        .build();
  }

  private static ExpectedRevision expected(HttpHeaders headers) {
    String tag = headers.getFirst(HttpHeaders.IF_MATCH);
    if (tag == null) {
      return ExpectedRevision.ANY;
    }
    if (!tag.matches("\"\\d{1,18}\"")) {
      throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "If-Match must be one ETag");
    }
    return ExpectedRevision.exactly(Long.parseLong(tag.replace("\"", "")));
  }

  /** A client that repeats a request with the same key gets no second effect. */
  private static UUID commandId(HttpHeaders headers) {
    String key = headers.getFirst("Idempotency-Key");
    return key == null ? UUID.randomUUID() : UUID.nameUUIDFromBytes(key.getBytes(UTF_8));
  }

  @ExceptionHandler
  ProblemDetail rejected(Order.Rejected reason) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, reason.getMessage());
  }

  @ExceptionHandler
  ProblemDetail outdated(WrongExpectedRevisionException reason) {
    return ProblemDetail.forStatusAndDetail(HttpStatus.PRECONDITION_FAILED, reason.getMessage());
  }
}
