package dev.trimaran.server.dashboard;

import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.server.dashboard.LoadHistory.Lookups;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.metrics.RequestCounts;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Records this node's {@link LoadHistory}. The sampler also runs while no browser is connected, so
 * that the charts of a newly opened dashboard are not empty.
 */
final class LoadSampler implements AutoCloseable {

  private static final long MICROS_PER_SECOND = TimeUnit.SECONDS.toMicros(1);

  private final LoadHistory history = new LoadHistory();
  private final Dashboard.Systems systems;
  private final Thread thread;
  private Lookups previousLookups = new Lookups(0, 0);

  LoadSampler(Dashboard.Systems systems) {
    this.systems = systems;
    this.thread = Thread.ofVirtual().name("dashboard-load").start(this::run);
  }

  LoadHistory history() {
    return history;
  }

  private void run() {
    Map<String, RequestCounts> previous = Map.of();
    long previousSecond = Long.MAX_VALUE;
    try {
      while (true) {
        long second = Instruments.micros() / MICROS_PER_SECOND;
        Map<String, RequestCounts> totals = totals();
        Map<String, RequestCounts> increases = new HashMap<>(totals);
        previous.forEach(
            (name, earlier) -> increases.computeIfPresent(name, (key, now) -> now.since(earlier)));
        long seconds = Math.max(0, second - previousSecond);
        history.add(new LoadHistory.Sample(second, increases, newLookups(), seconds));
        previousSecond = second;
        previous = totals;
        // Wake up in the middle of the next second, so that jitter cannot repeat a second.
        long wakeMicros = (second + 1) * MICROS_PER_SECOND + MICROS_PER_SECOND / 2;
        TimeUnit.MICROSECONDS.sleep(
            Math.clamp(wakeMicros - Instruments.micros(), 1, 2 * MICROS_PER_SECOND));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable Lookups newLookups() {
    if (systems.cache() == null || !systems.cache().isRunning()) {
      return null;
    }
    CacheStats stats = systems.cache().stats();
    Lookups earlier = previousLookups;
    previousLookups = new Lookups(stats.hits(), stats.misses());
    return previousLookups.since(earlier);
  }

  private Map<String, RequestCounts> totals() {
    Map<String, RequestCounts> totals = new HashMap<>();
    if (systems.store() != null) {
      totals.put("kv", systems.store().requests());
    }
    if (systems.cache() != null && systems.cache().isRunning()) {
      totals.put("cache", systems.cache().metrics().requests());
    }
    if (systems.events() != null) {
      totals.put("events", systems.events().appends());
    }
    return totals;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
