package dev.trimaran.server;

import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.dashboard.Dashboard;
import dev.trimaran.server.node.CacheServer;
import dev.trimaran.server.node.EventServer;
import dev.trimaran.server.node.KvServer;
import dev.trimaran.server.node.RaftHost;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What runs in this process, by its roles. */
final class RunningRoles implements AutoCloseable {

  private @Nullable CacheServer cache;
  private @Nullable RaftHost host;
  private @Nullable EventServer events;
  private @Nullable KvServer store;

  private final Dashboard dashboard;

  private RunningRoles(ServerConfig config) {
    dashboard = new Dashboard(config);
  }

  /**
   * Starts all roles, or none.
   *
   * @throws IOException when files or ports cannot be had; the message says what to do
   */
  static RunningRoles start(ServerConfig config) throws IOException {
    RunningRoles running = new RunningRoles(config);
    try {
      running.startAll(config);
      running.dashboard.serve(new Dashboard.Systems(running.store, running.cache, running.events));
      return running;
    } catch (IOException | RuntimeException e) {
      running.close();
      throw e;
    }
  }

  private void startAll(ServerConfig config) throws IOException {
    List<Consumer<PrometheusRegistry>> metrics = new ArrayList<>();
    Map<String, Supplier<String>> checks = Map.of();
    // First, as it refuses a data directory that is the wrong one, and a cache makes files there.
    RaftHost opened = config.replicates() ? RaftHost.open(config, dashboard.instruments()) : null;
    host = opened;
    if (config.roles().contains(Role.CACHE)) {
      CacheServer started = CacheServer.start(config, opened, dashboard.instruments().faults());
      cache = started;
      metrics.add(started.metrics()::register);
      checks = started.checks();
      HostPort probes = config.client().metricsListen().orElse(null);
      if (probes != null && config.roles().size() == 1) {
        started.probes(probes);
      }
    }
    if (opened == null) {
      return;
    }
    if (config.roles().contains(Role.EVENTS)) {
      EventServer started = EventServer.start(opened, config, List.copyOf(metrics), checks);
      events = started;
      metrics.add(started.metrics()::register);
    }
    if (config.roles().contains(Role.KV)) {
      store = KvServer.start(opened, config, List.copyOf(metrics), checks);
    }
  }

  /** The key-value store, where it runs. */
  @Nullable KvServer store() {
    return store;
  }

  /** The cache, where it runs. */
  @Nullable CacheServer cache() {
    return cache;
  }

  /** The event store, where it runs. */
  @Nullable EventServer events() {
    return events;
  }

  /**
   * Completes when the stores serve and are known to the cluster; exceptionally when a part has
   * stopped before, as one that the cluster refuses does.
   */
  CompletableFuture<Void> ready() {
    CompletableFuture<Void> first =
        events == null ? CompletableFuture.completedFuture(null) : events.ready();
    CompletableFuture<Void> all =
        store == null ? first : CompletableFuture.allOf(first, store.publish());
    return all.thenRun(() -> {
      if (anyStopped().isDone()) {
        throw new IllegalStateException("the node stopped before it was ready");
      }
    });
  }

  /** Completes when anything has stopped; exceptionally when a fault stopped it. */
  CompletableFuture<Void> anyStopped() {
    CompletableFuture<Void> any = new CompletableFuture<>();
    for (CompletableFuture<Void> each : stops()) {
      var unused =
          each.whenComplete((_, failure) -> {
            if (failure == null) {
              any.complete(null);
            } else {
              any.completeExceptionally(failure);
            }
          });
    }
    return any;
  }

  /** Completes when all has stopped. */
  CompletableFuture<Void> allStopped() {
    return CompletableFuture.allOf(stops().toArray(CompletableFuture[]::new));
  }

  private List<CompletableFuture<Void>> stops() {
    List<CompletableFuture<Void>> stops = new ArrayList<>();
    if (store != null) {
      stops.add(store.stopped());
    }
    if (events != null) {
      stops.add(events.stopped());
    }
    if (cache != null) {
      stops.add(cache.stopped());
    }
    return stops;
  }

  /** Whether {@link #close} still gives away or writes what the cache holds. */
  boolean isSaving() {
    return cache != null && (cache.isLeaving() || cache.isSaving());
  }

  /**
   * Stops all. The cache gives its virtual nodes away while the stores stop, and ends last, for its
   * last snapshot may take longer than a leader may be away.
   */
  @Override
  public void close() {
    if (cache != null) {
      cache.leave();
    }
    if (events != null) {
      events.close();
    }
    if (store != null) {
      store.close();
    }
    if (cache != null) {
      cache.awaitLeft();
    }
    if (host != null) {
      host.close();
    }
    if (cache != null) {
      cache.close();
    }
    dashboard.close();
  }
}
