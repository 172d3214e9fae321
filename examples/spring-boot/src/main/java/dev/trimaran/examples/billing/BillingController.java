package dev.trimaran.examples.billing;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.DistributedMap;
import java.time.Duration;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Gives the same answers on every instance. */
@RestController
class BillingController {
  private final Trimaran trimaran;
  private final Prices prices;
  private final Reports reports;
  private final DistributedMap<Long, Prices.Price> invoices;

  BillingController(Trimaran trimaran, Prices prices, Reports reports) {
    this.trimaran = trimaran;
    this.prices = prices;
    this.reports = reports;
    invoices = trimaran.map("invoices", Long.class, Prices.Price.class);
  }

  @GetMapping("/leader")
  ResponseEntity<String> leader() {
    return ResponseEntity.of(trimaran.election("billing-leader").leader());
  }

  @GetMapping("/prices/{product}")
  Prices.Price price(@PathVariable String product) {
    return prices.quote(product);
  }

  /**
   * Numbers invoices without gaps. Fencing rejects the write of an instance that has lost the lock.
   */
  @PostMapping("/invoices")
  long create(@RequestParam String product) {
    Prices.Price price = prices.quote(product);
    try (var lock = trimaran.lock("billing").acquire(Duration.ofSeconds(15))) {
      long number = invoices.size() + 1;
      invoices.fencedBy(lock).put(number, price);
      return number;
    }
  }

  @GetMapping("/invoices/{number}")
  ResponseEntity<Prices.Price> invoice(@PathVariable long number) {
    return ResponseEntity.of(invoices.get(number));
  }

  @GetMapping("/report")
  ResponseEntity<Reports.Report> report() {
    return ResponseEntity.of(reports.latest());
  }
}
