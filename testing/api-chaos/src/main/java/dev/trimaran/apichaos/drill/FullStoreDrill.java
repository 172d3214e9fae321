package dev.trimaran.apichaos.drill;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Concurrent writers cross the quota, where the store applies some writes that it reports as
 * failed.
 */
final class FullStoreDrill {
  static final int QUOTA_BYTES = 4 << 20;

  private static final int WRITERS = 32;
  private static final int VALUE_BYTES = 32 << 10;

  private FullStoreDrill() {}

  static String run(Stage stage) throws InterruptedException {
    try (Trimaran client = stage.client().build()) {
      var files = client.map("files", Integer.class, byte[].class);
      var next = new AtomicInteger();
      Map<Integer, TrimaranException> failures = new ConcurrentHashMap<>();
      stage.inParallel(
          WRITERS,
          writer -> {
            for (int key = next.getAndIncrement();
                key < 2 * QUOTA_BYTES / VALUE_BYTES;
                key = next.getAndIncrement()) {
              try {
                files.put(key, new byte[VALUE_BYTES]);
              } catch (TrimaranException e) {
                failures.put(key, e);
              }
            }
          });
      Set<Integer> applied = new TreeSet<>(files.asMap().keySet());
      applied.retainAll(failures.keySet());
      // The bug: the application assumes that a failed write had no effect.
      failures.forEach((key, failure) ->
          stage.check(
              !(applied.contains(key) && (failure.isDefinite() || stage.hasBug)),
              "a rejected write has had an effect"));
      stage.cluster.await(
          "no lock can be taken",
          () -> !Stage.succeeds(() -> client.lock("space").acquire(Stage.WAIT).close()));
      stage.check(!client.health().isHealthy(), "health() does not report the full store");
      return "%s writes failed, of which %s were applied"
          .formatted(failures.size(), applied.size());
    }
  }
}
