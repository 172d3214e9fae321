package dev.trimaran.server.dashboard;

import java.util.concurrent.atomic.AtomicBoolean;
import dev.trimaran.server.node.CacheServer;
import dev.trimaran.server.node.EventServer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import java.util.concurrent.TimeUnit;

/** The figures of this node. They are gathered once a second, and only while somebody asks. */
final class NodeReport {

  private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Dashboard.Systems systems;
  private final @Nullable CacheRoutes keys;
  private final @Nullable StreamRoutes streams;
  private final AtomicBoolean isGathering = new AtomicBoolean();
  private volatile Map<String, Object> figures = Map.of();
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

  /** The latest figures; never waits, since a node that is slow to answer is shown as silent. */
  Map<String, Object> figures() {
    if (System.nanoTime() - gatheredNanos >= FRESH_NANOS && !isGathering.getAndSet(true)) {
      Thread.startVirtualThread(this::gather);
    }
    return figures;
  }

  private void gather() {
    try {
      Map<String, Object> next = new HashMap<>();
      addCache(next);
      addEvents(next);
      figures = next;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      gatheredNanos = System.nanoTime();
      isGathering.set(false);
    }
  }

  private void addCache(Map<String, Object> next) {
    CacheServer cache = systems.cache();
    if (cache != null) {
      next.put("cache", cache.stats());
    }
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
      next.put("groups", streams.groups());
      next.put("projections", server.parts().projections().all());
    }
  }
}
