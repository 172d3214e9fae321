package dev.trimaran.server;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.server.cache.CacheServer;
import dev.trimaran.server.cache.MemberPort;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.dashboard.Dashboard;
import dev.trimaran.server.events.EventServer;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.NodeMemory;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.host.Scrubs;
import dev.trimaran.server.identity.NodeRemovedException;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.metrics.LoopDelays;
import dev.trimaran.server.metrics.MemoryMetrics;
import dev.trimaran.server.tls.ServerTls;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The running roles of one server: key-value store, cache and event store. */
public final class RunningRoles implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger("trimaran");

  /** Null until the cache has loaded its data, while the stores may already be serving. */
  private volatile @Nullable CacheServer cache;

  private @Nullable CompletableFuture<CacheServer> cacheLoad;
  private @Nullable RaftHost host;
  private @Nullable EventServer events;
  private @Nullable KvServer store;
  private @Nullable MemberPort memberPort;

  private CompletableFuture<Void> membershipEnded = new CompletableFuture<>();

  private final Dashboard dashboard;
  private final ServerTls tls;
  private final LoopDelays delays = new LoopDelays(System::nanoTime);
  private @Nullable Consumer<KvServer> afterStore;
  private Consumer<RunningRoles> whileCacheLoads = _ -> {};

  private RunningRoles(ServerConfig config, ServerTls tls) {
    this.tls = tls;
    dashboard = new Dashboard(config);
  }

  /**
   * Starts all configured roles. The stores serve their clients while the cache still loads its
   * data, but this method waits for the cache too. If one role fails to start, the roles that have
   * already started are stopped.
   *
   * @throws IOException if a file cannot be opened or a TCP port cannot be bound; the message
   *     suggests a remedy
   */
  static RunningRoles start(ServerConfig config, ServerTls tls) throws IOException {
    return start(config, tls, null);
  }

  /**
   * If {@code afterStore} is given, the store starts first, and everything else when that callback
   * returns.
   */
  static RunningRoles start(
      ServerConfig config, ServerTls tls, @Nullable Consumer<KvServer> afterStore)
      throws IOException {
    RunningRoles running = new RunningRoles(config, tls);
    running.afterStore = afterStore;
    return start(running, config, running.dashboard.instruments());
  }

  /**
   * Passes the roles to {@code onStoresServing} before it waits for the cache to load. From then
   * on, a process that is about to exit may {@link #close} them.
   */
  static RunningRoles startProcess(
      ServerConfig config, ServerTls tls, Consumer<RunningRoles> onStoresServing)
      throws IOException {
    RunningRoles running = new RunningRoles(config, tls);
    running.whileCacheLoads = onStoresServing;
    return start(running, config, running.dashboard.instruments());
  }

  /**
   * Starts the roles inside another program, with that program's fault injection hooks instead of
   * the dashboard's. Unlike {@link Main}, this method changes no setting of the JVM.
   */
  public static RunningRoles start(ServerConfig config, Instruments instruments)
      throws IOException {
    return start(new RunningRoles(config, ServerTls.load(config)), config, instruments);
  }

  private static RunningRoles start(
      RunningRoles running, ServerConfig config, Instruments instruments) throws IOException {
    try {
      MemoryAccount memory = running.startAll(config, instruments);
      running.dashboard.serve(
          new Dashboard.Systems(running.store, running.cache, running.events),
          running.host == null ? null : running.host.members(),
          running.tls,
          memory);
      return running;
    } catch (IOException | RuntimeException | Error e) {
      // If the node was stopped during its start, the exception is only a symptom of that.
      Optional<Throwable> cause = Optional.ofNullable(running.host).flatMap(RaftHost::failure);
      if (running.cacheLoad != null) {
        // A load cannot be canceled, and the cache must release its ports and files.
        running.cacheLoad.handle((started, failure) -> true).join();
      }
      running.close();
      if (running.isRemoved()) {
        throw new NodeRemovedException();
      }
      if (cause.isPresent()) {
        throw new IOException(cause.get());
      }
      throw e;
    }
  }

  private MemoryAccount startAll(ServerConfig config, Instruments instruments) throws IOException {
    List<MultiCollector> metrics = new ArrayList<>();
    metrics.add(tls::metrics);
    metrics.add(delays);
    delays.start();
    Map<String, Supplier<String>> checks = Map.of();
    // Open the Raft host first. It detects a data directory that belongs to another node, and this
    // must happen before the cache creates files there.
    RaftHost opened = config.runsRaftGroup() ? RaftHost.open(config, tls, instruments) : null;
    host = opened;
    MemoryAccount memory = opened == null ? NodeMemory.account(config) : opened.memory();
    NodeMemory.warning(config.roles(), memory.plan().heapBytes()).ifPresent(LOG::warn);
    metrics.add(new MemoryMetrics(memory));
    if (opened != null) {
      membershipEnded = opened.ended();
      opened.awaitAgreement();
      if (afterStore != null) {
        store = new KvServer(opened, config);
        afterStore.accept(store);
      }
      metrics.add(Scrubs.metrics(opened));
    }
    if (config.roles().contains(Role.CACHE)) {
      cacheLoad =
          CacheServer.startInBackground(config, tls, opened, instruments, memory)
              .whenComplete((started, failure) -> cache = started);
      metrics.add(() ->
          cache instanceof CacheServer loaded ? loaded.metrics().collect() : MetricSnapshots.of());
      checks =
          Map.of(
              "cache",
              () ->
                  cache instanceof CacheServer loaded
                      ? loaded.notReadyReason()
                      : "the cache is loading its data");
    }
    if (opened != null) {
      startStores(opened, config, metrics, checks);
    }
    whileCacheLoads.accept(this);
    if (cacheLoad != null) {
      CacheServer started = CacheServer.await(cacheLoad);
      started.watchLoops(delays);
      HostPort probes = config.client().metricsListen().orElse(null);
      if (probes != null && config.roles().size() == 1) {
        started.openProbePort(probes, List.copyOf(metrics), memory);
      }
    }
    return memory;
  }

  private void startStores(
      RaftHost opened,
      ServerConfig config,
      List<MultiCollector> metrics,
      Map<String, Supplier<String>> checks)
      throws IOException {
    Scrubs.includeClusterFile(opened);
    if (config.roles().contains(Role.EVENTS)) {
      EventServer started = EventServer.start(opened, config, List.copyOf(metrics), checks);
      events = started;
      checks = started.checks();
      metrics.add(started.metrics());
      started.watchLoops(delays);
    }
    if (config.roles().contains(Role.KV)) {
      store = store == null ? new KvServer(opened, config) : store;
      store.listen(List.copyOf(metrics), checks);
      store.watchLoops(delays);
    }
    if (store == null && events == null && config.client().isListenGiven()) {
      memberPort = MemberPort.open(opened, config);
    }
  }

  /** Returns the host of the Raft groups, or null if this node runs none. */
  public @Nullable RaftHost host() {
    return host;
  }

  /** Returns the key-value store, or null if this node does not have that role. */
  @Nullable KvServer store() {
    return store;
  }

  /** Returns the cache, or null if this node does not have that role. */
  public @Nullable CacheServer cache() {
    return cache;
  }

  /** Returns the event store, or null if this node does not have that role. */
  public @Nullable EventServer events() {
    return events;
  }

  /**
   * Returns a future that completes when the key-value store and the event store, if enabled, are
   * serving requests and this member has published its addresses to the cluster. The future fails
   * if a role has already stopped, for example because the cluster rejected the node.
   */
  public CompletableFuture<Void> ready() {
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

  /**
   * Returns a future that completes when any role stops or this node is removed from its cluster.
   * It completes exceptionally if the role stopped because of a fatal error.
   */
  public CompletableFuture<Void> anyStopped() {
    CompletableFuture<Void> any = new CompletableFuture<>();
    List<CompletableFuture<Void>> causes = new ArrayList<>(stopFutures());
    causes.add(membershipEnded);
    for (CompletableFuture<Void> each : causes) {
      var _ =
          each.whenComplete((result, failure) -> {
            if (failure == null) {
              any.complete(null);
            } else {
              any.completeExceptionally(failure);
            }
          });
    }
    return any;
  }

  /** Returns whether this node has learned that it was removed from its cluster. */
  boolean isRemoved() {
    return host != null && host.members().removed().state() == Future.State.SUCCESS;
  }

  /** Returns a future that completes when all roles have stopped. */
  CompletableFuture<Void> allStopped() {
    return CompletableFuture.allOf(stopFutures().toArray(CompletableFuture[]::new));
  }

  private List<CompletableFuture<Void>> stopFutures() {
    List<CompletableFuture<Void>> stopFutures = new ArrayList<>();
    if (store != null) {
      stopFutures.add(store.stopped());
    }
    if (events != null) {
      stopFutures.add(events.stopped());
    }
    if (cache != null) {
      stopFutures.add(cache.stopped());
    }
    return stopFutures;
  }

  /** Returns whether {@link #close} is still handing over the cache's data or saving it to disk. */
  boolean isSaving() {
    return cache != null && (cache.isLeaving() || cache.isSaving());
  }

  /** Stops all roles as a crash would, without any handover, and releases their resources. */
  public void abort() {
    if (host != null) {
      host.abort();
    }
    if (cache != null) {
      cache.abort();
    }
    close();
  }

  /**
   * Stops all roles. The cache starts handing its shards over to other nodes, and the event store
   * and the key-value store are stopped in the meantime. The cache is closed last, because writing
   * its final snapshot can take a long time and must not delay the transfer of Raft leadership.
   */
  @Override
  public void close() {
    delays.close();
    if (cache != null) {
      cache.leave();
    }
    finishCalls();
    if (host != null) {
      host.beginClose();
    }
    if (events != null) {
      events.close();
    }
    if (store != null) {
      store.close();
    }
    if (cache != null) {
      cache.awaitHandover();
    }
    if (host != null) {
      host.close();
    }
    if (cache != null) {
      cache.close();
    }
    dashboard.close();
  }

  /** Calls may need every Raft group, so no group stops before all ports have finished theirs. */
  private void finishCalls() {
    if (events != null) {
      events.drain();
    }
    if (store != null) {
      store.drain();
      store.awaitCalls();
    }
    if (events != null) {
      events.awaitCalls();
    }
    if (memberPort != null) {
      memberPort.close();
    }
  }
}
