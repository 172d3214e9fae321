package dev.trimaran.server.node;

import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.node.CacheNode;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.io.SystemClock;
import dev.trimaran.io.SystemRandomness;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoutes;
import dev.trimaran.server.metrics.CacheMetrics;
import dev.trimaran.server.metrics.Exposition;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cache of a server: its node, its files, the group of its table, and probes of its own where
 * it is alone.
 */
public final class CacheServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CacheServer.class);

  /** Beside other roles the cache may fill two of so many parts of the heap. */
  private static final int PARTS = 3;

  /** How often the node is looked at while it joins or leaves its cluster. */
  private static final long POLL_MS = 20;

  /** A node that is not ready says why after so many looks: every ten seconds. */
  private static final int POLLS_TO_REPORT = 500;

  private final FileDisk disk;
  private final CacheNode node;
  private final @Nullable RaftTable table;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private @Nullable EventLoopGroup probeLoop;
  private @Nullable Thread closing;
  private volatile boolean isLeaving;

  private CacheServer(FileDisk disk, CacheNode node, @Nullable RaftTable table, boolean alone) {
    this.disk = disk;
    this.node = node;
    this.table = table;
    var unusedNode = node.stopped().whenComplete((_, fault) -> ended(fault, alone));
    if (table != null) {
      var unusedTable =
          table
              .stopped()
              .whenComplete((_, fault) -> {
                if (fault != null) {
                  stopped.completeExceptionally(fault);
                }
              });
    }
  }

  private void ended(@Nullable Throwable fault, boolean alone) {
    if (fault == null) {
      stopped.complete(null);
    } else if (alone || fault instanceof RefusedByClusterException) {
      stopped.completeExceptionally(fault);
    } else {
      LOG.error(
          "the cache stopped because of a fatal error, but the other roles of this process keep"
              + " running; check the cache's disk and restart the process: {}",
          fault.toString());
      if (table != null) {
        table.shutdown(); // As the group's leader it would replace no dead node.
      }
    }
  }

  /**
   * Starts the cache. Alone it serves when this returns; in a cluster when it is {@link #ready}.
   *
   * @param host null where the process has no Raft; a voter of a cluster needs it
   * @throws IOException when its files or ports cannot be had; the message says what to do
   */
  public static CacheServer start(ServerConfig config, @Nullable RaftHost host, LinkFaults faults)
      throws IOException {
    boolean alone = config.roles().equals(Set.of(ServerConfig.Role.CACHE));
    if (alone) {
      CacheHeap.follow();
    }
    long heap = Runtime.getRuntime().maxMemory();
    long share = alone ? heap : heap / PARTS * 2;
    ServerConfig.Ring ring = config.cache().ring().orElse(null);
    FileDisk disk = FileDisk.open(config.cache().directory(), "cache");
    try {
      var outside = new CacheNode.Outside(new SystemClock(), new SystemRandomness(), disk);
      if (ring == null) {
        return new CacheServer(
            disk, CacheNode.start(config.cache().config(), outside, share), null, alone);
      }
      RaftTable table = host == null ? null : new RaftTable(host, ring.node().rules());
      ClusterSetup setup =
          new ClusterSetup(
              ring.node(),
              ring.clusterListen().resolve(),
              ring.busListen().resolve(),
              ring.secret().value(),
              table,
              faults);
      return new CacheServer(
          disk, CacheNode.start(config.cache().config(), outside, share, setup), table, alone);
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  /** Opens a port for probes and metrics, for a server that is nothing but a cache. */
  public void probes(HostPort address) throws IOException {
    EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    probeLoop = loop;
    Exposition metrics = new Exposition(metrics()::register);
    HttpRoutes routes =
        new HttpRoutes(
            Map.of(
                "/livez", _ -> CompletableFuture.completedFuture(alive()),
                "/readyz", _ -> CompletableFuture.completedFuture(readiness()),
                "/metrics", _ -> CompletableFuture.completedFuture(metrics.scrape())));
    Ports.openMetrics(loop, NioServerSocketChannel.class, address, routes);
  }

  private HttpReply alive() {
    boolean running = isRunning();
    return HttpReply.text(running ? 200 : 503, running ? "ok\n" : "the cache has stopped\n");
  }

  private HttpReply readiness() {
    String obstacle = obstacle();
    return obstacle.isEmpty() ? HttpReply.text(200, "ok\n") : HttpReply.text(503, obstacle + "\n");
  }

  /** Why the cache is not ready; empty where it is. */
  private String obstacle() {
    if (node.stopped().isDone()) {
      return "the cache has stopped";
    }
    return isLeaving ? "the cache is stopping" : node.ring().map(RingStatus::obstacle).orElse("");
  }

  /** What it adds to {@code /readyz} of the other roles; a cache that is alone adds nothing. */
  public Map<String, Supplier<String>> checks() {
    return node.ring().isPresent() ? Map.of("cache", this::obstacle) : Map.of();
  }

  /**
   * Completes when all keys have a primary and this node has its share; never if it stops first.
   */
  public CompletableFuture<Void> ready() {
    CompletableFuture<Void> ready = new CompletableFuture<>();
    look(ready, 1);
    return ready;
  }

  private void look(CompletableFuture<Void> ready, long polls) {
    String obstacle = obstacle();
    if (obstacle.isEmpty()) {
      ready.complete(null);
    } else if (!node.stopped().isDone()) {
      if (polls % POLLS_TO_REPORT == 0) {
        LOG.warn("not ready yet: {}", obstacle);
      }
      CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS)
          .execute(() -> look(ready, polls + 1));
    }
  }

  /** The numbers to expose. */
  public CacheMetrics metrics() {
    return new CacheMetrics(node);
  }

  /** The figures of this node. */
  public CacheStats stats() {
    return node.stats();
  }

  /** False once the cache has stopped, even if the other roles of the process go on. */
  public boolean isRunning() {
    return !node.stopped().isDone();
  }

  /** How many nodes of its cluster this node considers alive, including itself. */
  public Optional<Long> ringNodesAlive() {
    return node.ring().map(ring -> ring.numbers().get("ring_nodes_alive"));
  }

  /** Where Redis clients connect to. */
  public List<InetSocketAddress> addresses() {
    return node.addresses();
  }

  /**
   * Completes when the cache has stopped; exceptionally when a fault stopped it and nothing else
   * runs in this process. Where other roles do, they go on without it, unless its cluster has
   * refused it or the table's group has failed.
   */
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  /** Whether {@link #close} writes a last snapshot now, which takes as long as there is data. */
  public boolean isSaving() {
    return node.isSaving();
  }

  /** Whether it gives its virtual nodes away now, which ends by a limit of its own. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /** In a cluster, begins to give the virtual nodes to others and then to close; does not wait. */
  public synchronized void leave() {
    if (closing == null && node.ring().isPresent()) {
      isLeaving = true;
      closing = Thread.ofPlatform().name("cache-close").start(node::close);
    }
  }

  /**
   * Waits until the virtual nodes are given away, which needs the table, and then closes the
   * table's group: during a long last snapshot this node must not lead it.
   */
  public synchronized void awaitLeft() {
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
    awaitLeft();
    try {
      if (closing == null) {
        node.close();
      } else {
        closing.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    EventLoopGroup loop = probeLoop;
    if (loop != null) {
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
    disk.close();
    stopped.complete(null);
  }
}
