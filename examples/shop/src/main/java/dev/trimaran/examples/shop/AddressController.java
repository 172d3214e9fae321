package dev.trimaran.examples.shop;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Records a customer's addresses as events, and erases them on request. */
@RestController
@RequestMapping("/customers/{id}/addresses")
record AddressController(EventStore store, JdbcTemplate database) {

  @PostMapping
  void add(@PathVariable String id, @RequestParam String address) {
    store.append("customer-" + id, ExpectedRevision.ANY, List.of(new Customer.Moved(id, address)));
  }

  @GetMapping
  List<String> list(@PathVariable String id) {
    return database.query(
        "SELECT address FROM addresses WHERE customer = ? ORDER BY since",
        (row, _) -> row.getString(1),
        id);
  }

  @DeleteMapping
  void erase(@PathVariable String id) {
    store.forget(id);
  }
}
