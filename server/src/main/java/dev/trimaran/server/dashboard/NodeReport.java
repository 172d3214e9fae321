package dev.trimaran.server.dashboard;

import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.server.node.CacheServer;
import dev.trimaran.server.node.EventServer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The figures of this node. They are gathered once a second, and only while somebody asks. */
final class NodeReport {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Figures that take time to gather, and when the gathering began. */
  private record Sample(Map<String, Object> figures, long nanos) {}

  private final Dashboard.Systems systems;
  private final @Nullable CacheRoutes keys;
  private final @Nullable StreamRoutes streams;
  private final AtomicBoolean isGathering = new AtomicBoolean();
  private volatile Sample latest = new Sample(Map.of(), System.nanoTime());
  private volatile long gatheredNanos = System.nanoTime() - FRESH_NANOS;

  /**
   * Gathers nothing yet.
   *
   * @param keys null where no name of a key may be shown
   * @param streams the same for events
   */
  NodeReport(
      Dashboard.Systems systems, @Nullable CacheRoutes keys, @Nullable StreamRoutes streams) {
    this.systems = systems;
    this.keys = keys;
    this.streams = streams;
  }

  /**
   * The latest figures, with their age as {@code ageMs}. A figure that is not known is absent. This
   * never waits, since a node that is slow to answer is shown as silent.
   */
  Map<String, Object> figures() {
    if (System.nanoTime() - gatheredNanos >= FRESH_NANOS && !isGathering.getAndSet(true)) {
      Thread.startVirtualThread(this::gather);
    }
    Sample sample = latest;
    Map<String, Object> figures = new HashMap<>(sample.figures());
    figures.put("ageMs", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sample.nanos()));
    CacheServer cache = systems.cache();
    if (cache != null && cache.isRunning() && !cache.stats().equals(CacheStats.NONE)) {
      figures.put("cache", cache.stats());
      cache.ringNodesAlive().ifPresent(alive -> figures.put("ringNodesAlive", alive));
    }
    return figures;
  }

  private void gather() {
    try {
      long began = System.nanoTime();
      Map<String, Object> next = new HashMap<>();
      addCache(next);
      addEvents(next);
      latest = new Sample(next, began);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      gatheredNanos = System.nanoTime();
      isGathering.set(false);
    }
  }

  private void addCache(Map<String, Object> next) {
    try {
      if (keys != null) {
        next.put("hot", keys.ask("HOTKEYS", "5"));
        next.put("big", keys.ask("BIGKEYS", "5"));
      }
    } catch (Refusal e) {
      next.put("cacheTrouble", String.valueOf(e.getMessage()));
    }
  }

  private void addEvents(Map<String, Object> next) throws InterruptedException {
    EventServer server = systems.events();
    if (server == null || !server.parts().reader().isReady()) {
      return;
    }
    next.put("events", server.parts().reader().nextPosition());
    next.put("streams", server.parts().heads().streams());
    if (streams != null) {
      streams.groups().ifPresent(groups -> next.put("groups", groups));
      next.put("projections", server.parts().projections().all());
    }
  }
}
