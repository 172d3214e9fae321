package dev.trimaran.cache.node;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.core.notification.KeyListener;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.execution.ClusterLoop;
import dev.trimaran.cache.node.execution.EngineLoop;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.ClientLimits;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.listener.SocketLoop;
import dev.trimaran.cache.node.listener.TlsContexts;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheStats;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running cache: one event loop that owns the data and serves the sockets. */
public final class CacheNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CacheNode.class);
  private static final long STOP_SECONDS = 20;

  /** The dependencies of a node. Without a disk it keeps nothing. */
  public record Outside(Clock clock, Randomness randomness, @Nullable Disk disk) {}

  private final SocketLoop loop;
  private final EngineLoop execution;
  private final CacheListener listener;
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  private CacheNode(
      CacheConfig config,
      Outside outside,
      HeapShare heap,
      boolean daemon,
      @Nullable ClusterSetup setup)
      throws IOException {
    Transport transport = Transport.named(config.listeners().transport());
    if (!transport.obstacle().isEmpty()) {
      throw new IOException(
          "the transport %s cannot be used here: %s; omit the setting to use the best available one"
              .formatted(config.listeners().transport(), transport.obstacle()));
    }
    loop = transport.loop("cache-loop", daemon);
    try {
      execution =
          new EngineLoop(
              loop,
              config,
              new EngineLoop.ProcessContext(
                  outside.clock(), outside.randomness(), heap, this::failed, this::endLater),
              setup);
    } catch (RuntimeException | Error e) {
      stopLoop(loop);
      throw e;
    }
    listener = new CacheListener(loop, transport, heap, execution, this::failed);
    ClusterLoop cluster = execution.cluster();
    try {
      listener.limits(limits(config.listeners()));
      SslContext tls = tls(config);
      if (cluster != null) {
        cluster.listen();
      }
      onLoop(() -> execution.start(outside.disk(), listener));
      awaitLog();
      for (InetSocketAddress address : config.listeners().addresses()) {
        addresses.add(open(address, tls));
      }
      if (setup != null) {
        open(setup.clusterListen(), tls);
      }
    } catch (IOException | RuntimeException | Error e) {
      try {
        end(false); // Ports, files and the thread are free before the caller tries again.
      } catch (RuntimeException second) {
        e.addSuppressed(second);
      }
      throw e;
    }
  }

  private static void stopLoop(SocketLoop loop) {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /**
   * Starts a node; when this returns, it has read its files and serves clients.
   *
   * @throws IOException when its files or addresses cannot be used; the message has the remedy
   */
  public static CacheNode start(CacheConfig config, Outside outside) throws IOException {
    return new CacheNode(config, outside, HeapShare.whole(), false, null);
  }

  /**
   * Starts a node in a process that needs its heap for more than the cache.
   *
   * @param heapBytes that the cache may fill
   * @throws IOException as {@link #start(CacheConfig, Outside)}
   */
  public static CacheNode start(CacheConfig config, Outside outside, long heapBytes)
      throws IOException {
    return new CacheNode(config, outside, new HeapShare(heapBytes), false, null);
  }

  /**
   * Starts a node of a cluster; it has joined when {@link #ring} says so. If the cluster refuses
   * it, {@link #stopped} fails with a {@link RefusedByClusterException}.
   *
   * @throws IOException as {@link #start(CacheConfig, Outside)}
   */
  public static CacheNode start(
      CacheConfig config, Outside outside, long heapBytes, ClusterSetup cluster)
      throws IOException {
    return new CacheNode(config, outside, new HeapShare(heapBytes), false, cluster);
  }

  /** Starts a node that ends with its process, closed or not. */
  static CacheNode inside(CacheConfig config, Outside outside) throws IOException {
    return new CacheNode(config, outside, HeapShare.whole(), true, null);
  }

  private static @Nullable SslContext tls(CacheConfig config) throws IOException {
    CacheConfig.Tls tls = config.listeners().tls().orElse(null);
    return tls == null ? null : TlsContexts.of(tls);
  }

  private static ClientLimits limits(CacheConfig.Listeners config) {
    ClientLimits usual = ClientLimits.DEFAULT;
    return new ClientLimits(
        config.maxClients(),
        usual.request(),
        usual.queryBytes(),
        config.idleSeconds(),
        usual.keepAliveSeconds(),
        usual.frameSeconds(),
        usual.waitingBytes(),
        usual.stuckSeconds(),
        usual.normal(),
        usual.pubsub());
  }

  private InetSocketAddress open(InetSocketAddress address, @Nullable SslContext tls)
      throws IOException {
    try {
      return listener.open(address, tls);
    } catch (Exception e) {
      // Netty throws the system's error, whatever its type.
      throw new IOException(
          "cannot listen for cache clients on %s: %s; is another server running there?"
              .formatted(address, e.getMessage()),
          e);
    }
  }

  /** Waits until a log that begins with this start has its snapshot; no client is served before. */
  private void awaitLog() throws IOException {
    AtomicBoolean begins = new AtomicBoolean(true);
    while (begins.get()) {
      onLoop(() -> begins.set(execution.isLogBeginning()));
      if (begins.get()) {
        LockSupport.parkNanos(5_000_000);
      }
    }
  }

  /** A task for the loop that may fail. */
  private interface Work {
    void run() throws IOException;
  }

  private void onLoop(Work work) throws IOException {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.execute(() -> {
      try {
        work.run();
        done.complete(null);
      } catch (IOException | RuntimeException | Error e) {
        done.completeExceptionally(e);
      }
    });
    try {
      done.join();
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case IOException failed -> throw failed;
        case RuntimeException failed -> throw failed;
        case Error failed -> throw failed;
        case null, default -> throw e;
      }
    }
  }

  /** The addresses on which it listens, in the order of the configuration. */
  public List<InetSocketAddress> addresses() {
    return List.copyOf(addresses);
  }

  /** A client in this process, of database 0. */
  public Inside inside() {
    return inside(0);
  }

  /** A client in this process, of any database. */
  Inside inside(int database) {
    return execution.inside(database);
  }

  /** Sets the listener for changes of keys; it is called on the loop, and must not wait. */
  public void listen(KeyListener listener) {
    execution.listen(listener);
  }

  /** The figures of the node, at most a second old. */
  public CacheStats stats() {
    return execution.stats();
  }

  /** The numbers of {@code INFO} that monitoring wants, at most a second old. */
  public ServerFigures figures() {
    return execution.figures();
  }

  /** How the node stands in its cluster, a moment ago; empty for a node alone. */
  public Optional<RingStatus> ring() {
    return Optional.ofNullable(execution.cluster()).map(ClusterLoop::status);
  }

  /** Completes when the node has stopped; exceptionally when a fault stopped it. */
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  /** A client has sent {@code SHUTDOWN}. */
  private void endLater() {
    Thread.ofPlatform().name("cache-end").start(this::close);
  }

  /** Stops the node after a bug or a failure of the disk: its state may be wrong. */
  private void failed(Throwable cause) {
    if (stopped.completeExceptionally(cause)) {
      if (cause instanceof RefusedByClusterException) {
        LOG.error("the cache is stopping: {}", cause.getMessage());
      } else {
        LOG.error("the cache is stopping because of a fatal error", cause);
      }
      Thread.ofPlatform().name("cache-fault").start(() -> end(false));
    }
  }

  /**
   * In a cluster, first gives its virtual nodes to others. Closes all connections, then makes all
   * changes durable: by the log, or by a last snapshot if there are save points and no log. Blocks
   * for as long as that takes.
   */
  @Override
  public void close() {
    end(true);
    stopped.complete(null);
  }

  /** Whether {@link #close} writes a last snapshot now. */
  public boolean isSaving() {
    return execution.isSaving();
  }

  private void end(boolean sound) {
    try {
      if (!loop.isShuttingDown()) {
        stop(sound);
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("another thread has already stopped the cache", e);
    }
  }

  private void stop(boolean sound) {
    execution.ending();
    ClusterLoop cluster = execution.cluster();
    if (sound && cluster != null) {
      cluster.leave();
    }
    listener.close();
    CountDownLatch kept = new CountDownLatch(1);
    loop.execute(() -> execution.close(sound, kept::countDown));
    try {
      while (!kept.await(STOP_SECONDS, TimeUnit.SECONDS)) {
        if (!execution.isSaving()) {
          LOG.error("the append-only log could not be synced to disk within {} s", STOP_SECONDS);
          break;
        }
        LOG.info("the final snapshot is still being written");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    loop.execute(execution::release);
    stopLoop(loop);
  }
}
