package dev.trimaran.examples.billing;

import java.time.Instant;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** Stands for a slow price service. All instances share its results. */
@Service
class Prices {
  record Price(String product, int cents, Instant quotedAt) {}

  @Cacheable(value = "prices", sync = true)
  public Price quote(String product) {
    return new Price(product, 100 * product.length(), Instant.now());
  }
}
