package dev.trimaran.examples.shop;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import java.util.List;
import java.util.Locale;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Registers customers, and answers queries from the tables. */
@RestController
class CustomerController {
  private final Customers customers;
  private final OrderSummaries orders;
  private final EventStore store;

  CustomerController(Customers customers, OrderSummaries orders, EventStore store) {
    this.customers = customers;
    this.orders = orders;
    this.store = store;
  }

  /** The row and the event commit together, so the table's constraint keeps addresses unique. */
  @PostMapping("/customers/{id}")
  @Transactional
  public void register(@PathVariable String id, @RequestParam String email) {
    var customer = new Customer();
    customer.id = id;
    customer.email = email.toLowerCase(Locale.ROOT);
    customers.saveAndFlush(customer);
    var registered = new Customer.Registered(id);
    store.append("customer-" + id, ExpectedRevision.ANY, List.of(registered));
  }

  @GetMapping("/customers/{id}")
  ResponseEntity<Customer> customer(@PathVariable String id) {
    return ResponseEntity.of(customers.findById(id));
  }

  @GetMapping("/customers/{id}/orders")
  List<OrderSummary> orders(@PathVariable String id) {
    return orders.findByCustomerOrderById(id);
  }

  @ExceptionHandler(DataIntegrityViolationException.class)
  ProblemDetail duplicate() {
    return ProblemDetail.forStatusAndDetail(
        HttpStatus.CONFLICT, "the ID or the email address is already registered");
  }
}
