package dev.trimaran.testcluster.engine;

import dev.trimaran.base.port.LinkFault;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.testcluster.model.FailureMode;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import dev.trimaran.testcluster.spi.Engine;
import dev.trimaran.testcluster.spi.Interceptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs all servers of a test cluster in this JVM. */
public final class LocalEngine implements Engine {

  /**
   * Another process can take a free port before a server binds it, so a first start is repeated.
   */
  private static final int START_ATTEMPTS = 3;

  private final ClusterPlan plan;
  private final Interceptor interceptor;
  private final List<Node> nodes;
  private final Delays delays = new Delays();
  private volatile Map<Service, ServerSet> systems = Map.of();
  private volatile int redisPort;
  private volatile long logPosition;
  private @Nullable Relay redisRelay;
  private boolean hasPublishedPorts;

  /** Creates an engine whose servers have not started. */
  public LocalEngine(ClusterPlan plan, Interceptor interceptor) {
    this.plan = plan;
    this.interceptor = interceptor;
    this.nodes = IntStream.range(0, plan.nodes()).mapToObj(Node::new).toList();
  }

  private Deadline deadline() {
    return new Deadline(plan.timeout());
  }

  @Override
  public synchronized void start() {
    QuietLibraries.prepare();

    logPosition = MemoryLog.position();
    for (int attempt = 1; ; attempt++) {
      try {
        startOnce();
        hasPublishedPorts = true;
        return;
      } catch (RuntimeException e) {
        try {
          stop();
        } catch (RuntimeException stopFailure) {
          e.addSuppressed(stopFailure);
        }
        boolean isPortTaken =
            Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .anyMatch(BindException.class::isInstance);
        if (!isPortTaken || hasPublishedPorts || attempt == START_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private void startOnce() {
    Deadline deadline = deadline();
    try {
      if (!hasPublishedPorts) {
        choosePorts();
      }
      nodes.forEach(Node::heal);
      deadline.await(
          "the nodes to start",
          ServerSet.all(systems.values().stream().map(ServerSet::startEmpty).toList()));
      systems.values().forEach(system -> system.awaitRecovery(deadline));
      if (plan.hasSentinel()) {
        sentinel().orElseThrow().open();
      }
      if (systems.containsKey(Service.CACHE)) {
        redisRelay = new Relay(redisPort, cache()::serveAnywhere);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void choosePorts() throws IOException {
    Map<Service, ServerSet> chosen = new EnumMap<>(Service.class);
    for (Map.Entry<Service, List<String>> system : plan.services().entrySet()) {
      Service service = system.getKey();
      var layout = new Layout(service, plan.nodes(), system.getValue(), plan.hasSentinel());
      chosen.put(
          service,
          switch (service) {
            case CACHE ->
                layout.hasSentinel
                    ? new SentinelServers(layout, nodes, interceptor, delays)
                    : new CacheServers(layout, nodes, interceptor, delays);
            case KEY_VALUE_STORE ->
                new KeyValueServers(layout, nodes, new GrpcFaults(service, interceptor, delays));
            case EVENT_STORE ->
                new EventServers(layout, nodes, new GrpcFaults(service, interceptor, delays));
          });
    }
    systems = chosen;
    redisPort = FreePorts.pick();
  }

  @Override
  public synchronized void stop() {
    if (redisRelay != null) {
      redisRelay.close();
    }
    sentinel().ifPresent(SentinelServers::close);
    delays.dropAll();
    try {
      kill(nodes);
    } finally {
      systems.values().forEach(ServerSet::deleteFiles);
    }
  }

  private void kill(List<Node> victims) {
    victims.forEach(node -> node.isKilled = true);
    systems.values().forEach(system -> system.disconnect(victims));
    victims.forEach(node -> node.gate.setClosed(false));
    deadline()
        .await(
            "the servers to stop",
            ServerSet.all(systems.values().stream().map(system -> system.abort(victims)).toList()));
  }

  private ServerSet system(Service service) {
    return Objects.requireNonNull(systems.get(service));
  }

  private CacheServers cache() {
    return (CacheServers) system(Service.CACHE);
  }

  private Optional<SentinelServers> sentinel() {
    return systems.get(Service.CACHE) instanceof SentinelServers servers
        ? Optional.of(servers)
        : Optional.empty();
  }

  private KeyValueServers store() {
    return (KeyValueServers) system(Service.KEY_VALUE_STORE);
  }

  @Override
  public int port(int node, Service service) {
    return system(service).layout.port(node, Layout.Port.RELAY);
  }

  @Override
  public int redisClusterPort(int node) {
    if (!cache().layout.isCacheCluster()) {
      throw new IllegalStateException(
          plan.hasSentinel()
              ? "redisWithSentinel() does not serve Redis Cluster clients; use shardedCache() instead"
              : "a standalone cache does not serve Redis Cluster clients; use nodes(3) or shardedCache()");
    }
    return cache().layout.port(node, Layout.Port.CLUSTER_RELAY);
  }

  @Override
  public int redisPort() {
    return redisPort;
  }

  @Override
  public int sentinelPort() {
    return sentinel().orElseThrow().sentinelPorts().getFirst();
  }

  @Override
  public boolean failOverCache() {
    return sentinel().orElseThrow().failOver();
  }

  @Override
  public boolean replicate() {
    return sentinel().orElseThrow().replicate();
  }

  @Override
  public boolean isRunning(int node) {
    return nodes.get(node).isRunning();
  }

  @Override
  public synchronized void kill(int index) {
    Node node = nodes.get(index);
    if (!node.isKilled) {
      MemoryLog.add("FAULT kill " + node.name());
      kill(List.of(node));
      sentinel().ifPresent(SentinelServers::reconcile);
    }
  }

  @Override
  public synchronized void resume(int index) {
    Node node = nodes.get(index);
    if (systems.values().stream().anyMatch(system -> system.hasStopped(node))) {
      kill(index);
    }
    if (!node.isRunning()) {
      MemoryLog.add("FAULT resume " + node.name());
    }
    node.gate.setClosed(false);
    if (node.isKilled) {
      try {
        deadline()
            .await(
                node.name() + " to start",
                ServerSet.all(
                    systems.values().stream().map(system -> system.start(node)).toList()));
      } catch (RuntimeException e) {
        kill(List.of(node));
        throw e;
      }
      node.isKilled = false;
    }
    sentinel().ifPresent(SentinelServers::reconcile);
  }

  @Override
  public synchronized void pause(int index) {
    Node node = nodes.get(index);
    if (node.isKilled) {
      throw new IllegalStateException(node.name() + " has been killed; resume() it before pause()");
    }
    MemoryLog.add("FAULT pause " + node.name());
    node.gate.setClosed(true);
    sentinel().ifPresent(SentinelServers::reconcile);
  }

  @Override
  public void setLink(int from, int to, int lossPercent, long delayMs) {
    nodes.get(from).setLink(to, new LinkFault(lossPercent, delayMs));
    sentinel().ifPresent(SentinelServers::reconcile);
  }

  @Override
  public void awaitRecovery() {
    Deadline deadline = deadline();
    systems.values().forEach(system -> system.awaitRecovery(deadline));
  }

  @Override
  public void dropDelayedRequests() {
    delays.dropAll();
  }

  @Override
  public synchronized void clear() {
    Deadline deadline = deadline();
    systems.values().forEach(system -> system.clear(deadline));
  }

  @Override
  public synchronized Data capture() {
    return ClusterData.capture(List.copyOf(systems.values()), deadline());
  }

  @Override
  public synchronized void restore(Data data) {
    ((ClusterData) data).restore(deadline());
  }

  @Override
  public long eventCount() {
    return ((EventServers) system(Service.EVENT_STORE)).eventCount(deadline());
  }

  @Override
  public int leader(Service store) {
    return ((StoreServers) system(store)).leader(deadline()).node.index;
  }

  @Override
  public int cachePrimary(String key) {
    return cache().primary(deadline(), key).node.index;
  }

  @Override
  public boolean mayReturn(String command, FailureMode error) {
    List<Server> servers = cache().available();
    return servers.isEmpty()
        || new RedisRequests(servers.getFirst().port(Layout.Port.CLIENT)).mayReturn(command, error);
  }

  @Override
  public boolean evict(String key) {
    return cache().evict(deadline(), key);
  }

  @Override
  public List<Long> leases() {
    return store().leases(deadline());
  }

  @Override
  public boolean expireLease(long id) {
    return store().revoke(deadline(), id);
  }

  @Override
  public void compactUnderWatches(Runnable meanwhile) {
    store()
        .faults
        .whileSubscriptionsWait(() -> {
          if (store().dropSubscriptions() == 0) {
            throw new IllegalStateException(
                "cannot compact under a watch, because no client has one");
          }
          meanwhile.run();
          store().compactPastAllWatches(deadline());
        });
  }

  @Override
  public int dropSubscriptions() {
    return systems.values().stream().mapToInt(ServerSet::dropSubscriptions).sum();
  }

  @Override
  public List<String> logs() {
    String lines = String.join("\n", MemoryLog.since(logPosition));
    for (ServerSet system : systems.values()) {
      lines = system.layout.nameNodes(lines);
    }
    // Each Raft group of a killed node reports the kill as an error.
    return lines.lines().filter(line -> !line.endsWith(RaftHost.ABORTED)).toList();
  }
}
