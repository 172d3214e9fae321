package dev.trimaran.operations.demo;

import static dev.trimaran.operations.demo.Purchase.json;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.Registration;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;

/**
 * An instance of the demo's application, which uses the Java API. The instances register
 * themselves, and take turns at holding a lock.
 */
record DemoWorker(String name, Trimaran trimaran) {

  private static final Duration TURN = Duration.ofSeconds(5);
  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** Works until the thread is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      try (Registration _ =
          map("workers").register(name, json("host", name + ".example.com", "port", 8080))) {
        map("config").putIfAbsent("checkout", json("currency", "EUR", "freeShippingFrom", 100));
        map("config").putIfAbsent("features", json("giftCards", true, "newSearch", false));
        while (true) {
          takeTurn();
        }
      } catch (TrimaranException e) {
        Thread.sleep(RETRY_PAUSE); // The cluster is unavailable, or the lock was lost.
      }
    }
  }

  private void takeTurn() throws InterruptedException {
    try (LockHandle lock = trimaran.lock("shop/locks/invoicing").acquire(LOCK_TIMEOUT)) {
      map("last-run").fencedBy(lock).put("invoicing", json("holder", name, "token", lock.token()));
      Thread.sleep(TURN);
    }
  }

  private DistributedMap<String, String> map(String mapName) {
    return trimaran.map(mapName, String.class, String.class);
  }
}
