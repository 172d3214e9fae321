package dev.trimaran.server.cache;

import dev.trimaran.base.hosting.Hosting;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.http.HttpPort;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.http.PortTls;
import dev.trimaran.server.metrics.CacheMetrics;
import dev.trimaran.server.metrics.Exposition;
import dev.trimaran.server.metrics.LoopDelays;
import dev.trimaran.server.port.Ports;
import dev.trimaran.server.tls.ServerTls;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the cache within a server process. This class owns the cache node and its files. If the
 * cache is the server's only role, it also serves the health probes.
 *
 * <p>In a cache cluster, the <em>cluster table</em> records which nodes store which shards. The
 * table is replicated by a Raft group, whose members are called <em>voters</em>. On a voter, this
 * class also runs that group.
 */
public final class CacheServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CacheServer.class);

  /** The polling interval while the node joins or leaves its cluster. */
  private static final long POLL_MS = 20;

  /**
   * The number of polls between two log messages that explain why the node is not ready. This
   * corresponds to ten seconds.
   */
  private static final int POLLS_PER_WARNING = 500;

  private final FileDisk disk;
  private final ServerTls tls;
  private final CacheNode node;
  private final @Nullable RaftTable table;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private @Nullable HttpPort probePort;
  private @Nullable Thread closing;
  private volatile boolean isLeaving;

  private CacheServer(
      FileDisk disk, ServerTls tls, CacheNode node, @Nullable RaftTable table, boolean isOnlyRole) {
    this.disk = disk;
    this.tls = tls;
    this.node = node;
    this.table = table;
    var _ = node.stopped().whenComplete((result, fault) -> onNodeStopped(fault, isOnlyRole));
    if (table != null) {
      var _ =
          table
              .stopped()
              .whenComplete((result, fault) -> {
                if (fault != null) {
                  stopped.completeExceptionally(fault);
                }
              });
    }
  }

  private void onNodeStopped(@Nullable Throwable fault, boolean isOnlyRole) {
    if (fault == null) {
      // A leaving member keeps running without its cache, because the Raft groups still have to
      // remove it.
      if (table == null || !table.isDeparting()) {
        stopped.complete(null);
      }
    } else if (isOnlyRole || Hosting.isGuest() || fault instanceof RefusedByClusterException) {
      stopped.completeExceptionally(fault);
    } else {
      LOG.error(
          "the cache stopped because of a fatal error, but the other roles of this process keep"
              + " running; check the cache's disk and restart the process: {}",
          fault.toString());
      if (table != null) {
        // Stop taking part in the Raft group that manages the cluster table. If this node remained
        // its leader without a running cache, failed nodes would never be replaced.
        table.shutdown();
      }
    }
  }

  /**
   * Starts the cache. A standalone cache is serving clients when this method returns. A cluster
   * node serves clients once {@link #ready} completes.
   *
   * @param host the Raft host, or null if the process runs no Raft group; it must not be null on a
   *     voter
   * @throws IOException if a file cannot be opened or a TCP port cannot be bound; the message
   *     suggests a remedy
   */
  public static CacheServer start(
      ServerConfig config,
      ServerTls tls,
      @Nullable RaftHost host,
      Instruments instruments,
      MemoryAccount memory)
      throws IOException {
    return await(startInBackground(config, tls, host, instruments, memory));
  }

  /** Waits for the result of {@link #startInBackground}, and throws its failure. */
  public static CacheServer await(CompletableFuture<CacheServer> started) throws IOException {
    try {
      return started.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw e;
      }
    }
  }

  /**
   * Like {@link #start}, but loads the data on another thread. The other roles may open their ports
   * as soon as this method returns.
   */
  public static CompletableFuture<CacheServer> startInBackground(
      ServerConfig config,
      ServerTls tls,
      @Nullable RaftHost host,
      Instruments instruments,
      MemoryAccount memory)
      throws IOException {
    boolean isOnlyRole = config.roles().equals(Set.of(ServerConfig.Role.CACHE));

    ServerConfig.Ring ring = config.cache().ring().orElse(null);
    var encryption = new CacheNode.Encryption(tls.cache().orElse(null), busTls(tls));
    UnreadCacheFiles.warnings(config.member().dataDir(), config.cache().directory())
        .forEach(LOG::warn);
    FileDisk disk = FileDisk.open(config.cache().directory(), "cache");
    try {
      var outside =
          new CacheNode.Outside(
              new SystemClock(), new SystemRandomness(), instruments.disks().apply(disk));
      var started = new CompletableFuture<CacheServer>();
      if (host != null) {
        connectToMembers(host, started, ring != null);
      }
      RaftTable table =
          host == null || ring == null ? null : new RaftTable(host, ring.node().rules());
      ClusterSetup setup =
          ring == null
              ? null
              : new ClusterSetup(
                  table == null ? ring.node() : ring.node().withFounders(table.voters()),
                  ring.clusterListen().resolve(),
                  ring.busListen().resolve(),
                  ring.secret().value(),
                  table,
                  instruments.faults());
      Supplier<CacheServer> load =
          () -> {
            try {
              CacheNode node =
                  CacheNode.start(config.cache().config(), outside, memory, setup, encryption);
              return new CacheServer(disk, tls, node, table, isOnlyRole);
            } catch (IOException e) {
              throw new CompletionException(e);
            }
          };
      return started
          .completeAsync(load, Thread.ofPlatform().name("cache-start")::start)
          .whenComplete((server, failure) -> {
            if (failure != null) {
              disk.close();
            }
          });
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  /** Members can change while the cache loads, so these rules must hold before it has started. */
  private static void connectToMembers(
      RaftHost host, CompletableFuture<CacheServer> started, boolean isClustered) {
    // The files that are being loaded may define users.
    host.memberService()
        .access()
        .useCache(() -> !isLoaded(started) || started.resultNow().node.restrictsAccess());
    if (isClustered) {
      // The gate must exist as soon as the group runs, or a member could leave with its data.
      host.members()
          .addGate(member ->
              isLoaded(started) ? started.resultNow().waitsFor(member) : "cache: starting");
      host.memberService().onLost(name -> started.thenCompose(server -> server.declareLost(name)));
    }
  }

  private static boolean isLoaded(Future<CacheServer> started) {
    return started.state() == Future.State.SUCCESS;
  }

  private static @Nullable ListenerTls busTls(ServerTls tls) {
    return tls.peers()
        .map(peers ->
            new ListenerTls(
                peers,
                ClientAuth.REQUIRED,
                peers.mode() == TlsMode.OPTIONAL,
                tls.clearConnections(ServerTls.Port.PEER)))
        .orElse(null);
  }

  /**
   * A joining member waits for its share of the data, and a leaving member for its data to move.
   */
  private @Nullable String waitsFor(ClusterMember member) {
    if (table != null && !member.isActive()) {
      return table.departureWaitsFor(member.name());
    }
    String reason = notReadyReason();
    return reason.isEmpty() ? null : "cache: " + reason;
  }

  /**
   * Declares lost the data of which the named member has the only replica, so that a member that
   * will never return can be removed. Has no effect on a standalone cache.
   */
  public CompletableFuture<Void> declareLost(String name) {
    return table == null ? CompletableFuture.completedFuture(null) : table.declareLost(name);
  }

  /** Opens a TCP port for health probes and metrics, for a server whose only role is the cache. */
  public void openProbePort(HostPort address, List<MultiCollector> collectors, MemoryAccount memory)
      throws IOException {

    Exposition metrics = new Exposition(List.of(), collectors);
    HttpRoutes routes =
        new HttpRoutes(
            Map.of(
                "/livez", query -> CompletableFuture.completedFuture(liveness()),
                "/readyz", query -> CompletableFuture.completedFuture(readiness()),
                "/metrics", query -> CompletableFuture.completedFuture(metrics.scrape())));
    var port = new Ports.Address(address, new PortTls(tls.metrics(address)));
    probePort = Ports.openMetrics(port, routes, memory);
  }

  private HttpReply liveness() {
    boolean running = isRunning();
    return HttpReply.text(running ? 200 : 503, running ? "ok\n" : "the cache has stopped\n");
  }

  private HttpReply readiness() {
    String expired = tls.expiryProblem(Instant.now());
    String notReadyReason = expired.isEmpty() ? notReadyReason() : expired;
    return notReadyReason.isEmpty()
        ? HttpReply.text(200, "ok\n")
        : HttpReply.text(503, notReadyReason + "\n");
  }

  /** Returns the reason why the cache is not ready, or an empty string if it is ready. */
  public String notReadyReason() {
    if (node.stopped().isDone()) {
      return "the cache has stopped";
    }
    if (isLeaving) {
      return "the cache is stopping";
    }
    String diskProblem = node.diskProblem();
    return diskProblem.isEmpty() ? node.ring().map(RingStatus::obstacle).orElse("") : diskProblem;
  }

  /** Returns the checks that the cache adds to the {@code /readyz} endpoints of the other roles. */
  public Map<String, Supplier<String>> checks() {
    return Map.of("cache", this::notReadyReason);
  }

  /**
   * Returns a future that completes when every key has a primary and this node has received its
   * share of the data. The future never completes if the cache stops first.
   */
  public CompletableFuture<Void> ready() {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    pollReadiness(ready, 1);
    return ready;
  }

  private void pollReadiness(CompletableFuture<Void> ready, long polls) {
    String notReadyReason = notReadyReason();
    if (notReadyReason.isEmpty()) {
      ready.complete(null);
    } else if (!node.stopped().isDone()) {
      if (polls % POLLS_PER_WARNING == 0) {
        LOG.warn("not ready yet: {}", notReadyReason);
      }
      CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS)
          .execute(() -> pollReadiness(ready, polls + 1));
    }
  }

  /** Returns the cache's Prometheus metrics. */
  public CacheMetrics metrics() {
    return new CacheMetrics(node);
  }

  /** Reports the delay of the cache's event loop. */
  public void watchLoops(LoopDelays delays) {
    delays.watchSockets(ServerConfig.Role.CACHE, node.eventLoop());
  }

  /** Returns this node's statistics. */
  public CacheStats stats() {
    return node.stats();
  }

  /**
   * Returns whether the cache is running. The cache can stop while the other roles of the process
   * keep running.
   */
  public boolean isRunning() {
    return !node.stopped().isDone();
  }

  /** Returns the number of cluster nodes that this node considers alive, including itself. */
  public Optional<Long> ringNodesAlive() {
    return node.ring().map(ring -> ring.numbers().get("ring_nodes_alive"));
  }

  /** Returns the state of the cache cluster as this node sees it, or empty if it is standalone. */
  public Optional<RingStatus> ring() {
    return node.ring();
  }

  /**
   * Stops the cache as a crash would, without a handover or a snapshot. Call {@link #close} next.
   */
  public void abort() {
    node.abort();
  }

  /** Returns the addresses that Redis clients connect to. */
  public List<InetSocketAddress> addresses() {
    return node.addresses();
  }

  /**
   * Connects to the cache as an ordinary client, but without TLS.
   *
   * @throws IOException if the cache has not accepted the connection within the timeout
   */
  public Socket connectLocally(Duration timeout) throws IOException {
    return node.connectLocally(timeout);
  }

  /**
   * Returns a future that completes when the cache has stopped. In the following cases, the future
   * completes exceptionally and the process exits:
   *
   * <ul>
   *   <li>The cache has a fatal error and is the server's only role, or the server is a guest.
   *   <li>The cluster rejects this node.
   *   <li>The Raft group of the cluster table fails.
   * </ul>
   *
   * <p>After any other fatal error in the cache, the other roles keep running.
   */
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  /**
   * Returns whether {@link #close} is writing the final snapshot. The time that this takes depends
   * on the amount of data.
   */
  public boolean isSaving() {
    return node.isSaving();
  }

  /** Returns whether this node is handing its shards over to other nodes as part of a shutdown. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /**
   * Starts a background thread that hands the shards over to other nodes and then closes this node.
   * Does nothing for a standalone cache.
   */
  public synchronized void leave() {
    if (closing == null && node.ring().isPresent()) {
      isLeaving = true;
      closing = Thread.ofPlatform().name("cache-close").start(node::close);
    }
  }

  /**
   * Waits until this node has handed over its shards, and then closes the cluster table's Raft
   * group. The group must stay open during the handover, because the handover updates the table.
   * This method does not wait for the cache's final snapshot, which can take a long time. Closing
   * the group first lets another node become its leader in the meantime.
   */
  public synchronized void awaitHandover() {
    leave();
    try {
      while (closing != null && closing.isAlive() && !node.isSaving()) {
        closing.join(POLL_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    isLeaving = false;
    if (table != null) {
      table.close();
    }
  }

  @Override
  public synchronized void close() {
    awaitHandover();
    try {
      if (closing == null) {
        node.close();
      } else {
        closing.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (probePort != null) {
      probePort.close();
    }
    disk.close();
    stopped.complete(null);
  }
}
