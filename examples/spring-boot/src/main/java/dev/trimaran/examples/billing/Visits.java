package dev.trimaran.examples.billing;

import dev.trimaran.client.Trimaran;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Counts the visits to all instances. */
@RestController
record Visits(Trimaran trimaran) {
  @PostMapping("/visits")
  long visit() {
    return trimaran.counter("visits").incrementAndGet();
  }
}
