package dev.trimaran.apichaos.drill;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.run.ReportLines;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** All nodes are unresponsive for longer than the cache's timeout. */
final class CacheOutageDrill {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int CALLS = 5;

  private CacheOutageDrill() {}

  static String run(Stage stage) throws InterruptedException {
    String nodes =
        stage.cluster.layout().founders().stream()
            .map(node -> stage.cluster.layout().address(node, Port.CACHE))
            .collect(Collectors.joining(","));
    TrimaranBuilder settings = stage.client().redis(nodes).cacheTimeout(TIMEOUT);
    try (Trimaran client = settings.build()) {
      var cache = prices(client);
      stage.cluster.await(
          "the cache accepts a write", () -> Stage.succeeds(() -> cache.put("tea", 1)));
      List<Duration> latencies = new ArrayList<>();
      List<String> rejected = new ArrayList<>();
      stage.cluster.members().forEach(node -> node.process().pause());
      try {
        stage.check(!Stage.succeeds(() -> cache.get("tea")), "a paused cache has answered");
        for (int i = 0; i < CALLS; i++) {
          long start = System.nanoTime();
          // The bug: each call has a new client, which does not know about the outage.
          try (Trimaran fresh = stage.hasBug ? settings.build() : null) {
            (fresh == null ? cache : prices(fresh)).put("new" + i, i);
          } catch (TrimaranException e) {
            if (e.isDefinite()) {
              rejected.add("new" + i);
            }
          }
          latencies.add(Duration.ofNanos(System.nanoTime() - start));
        }
        stage.check(!client.health().isHealthy(), "health() does not report the outage");
      } finally {
        stage.cluster.members().forEach(node -> node.process().resume());
      }
      long resumed = System.nanoTime();
      Duration median = Objects.requireNonNull(ReportLines.median(latencies));
      stage.check(
          median.compareTo(TIMEOUT) < 0, "calls still waited for the timeout in a known outage");
      stage.cluster.await(
          "the cache serves again",
          () ->
              Stage.succeeds(() ->
                  stage.check(
                      cache.getAll(rejected).isEmpty(), "a rejected write has had an effect")));
      return "%s writes rejected in a median of %s ms, reads resumed after %s ms"
          .formatted(
              rejected.size(),
              median.toMillis(),
              Duration.ofNanos(System.nanoTime() - resumed).toMillis());
    }
  }

  private static DistributedCache<String, Integer> prices(Trimaran client) {
    return client.cache("prices", String.class, Integer.class);
  }
}
