package dev.trimaran.cache.node;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.reflect.NettyVersion;
import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.core.notification.KeyListener;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.ClientLimits;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.cache.node.shell.DirectCommands;
import dev.trimaran.cache.node.shell.EngineLoop;
import dev.trimaran.cache.node.shell.TcpBusPort;
import dev.trimaran.io.tls.TlsAcceptor;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running cache node. One event loop owns the data and serves the sockets.
 *
 * @hidden for Trimaran's own modules
 */
public final class CacheNode implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CacheNode.class);
  private static final long STOP_SECONDS = 20;

  /**
   * The external services that a node depends on. If {@code disk} is null, nothing is persisted.
   */
  public record Outside(Clock clock, Randomness randomness, @Nullable Disk disk) {}

  /**
   * TLS that the caller has loaded, and that the caller reloads.
   *
   * @param clients the TLS of all ports for clients, or null to use {@link
   *     CacheConfig.Listeners#tls}
   * @param bus the mutual TLS between the nodes of a cluster, or null for clear text
   */
  public record Encryption(@Nullable ListenerTls clients, @Nullable ListenerTls bus) {

    private static final Encryption FROM_CONFIG = new Encryption(null, null);
  }

  private final EventLoop loop;
  private final EngineLoop execution;
  private final CacheListener listener;
  private final MemoryPool clientMemory;
  private final @Nullable DirectCommands direct;
  private final List<InetSocketAddress> addresses = new ArrayList<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /**
   * Serializes {@link #close}, which a removed node and its server call at the same time. A second,
   * overlapping call would find the log closed and start a final snapshot, and would wait for that
   * snapshot forever once the first call has stopped the event loop.
   */
  private final Object closeLock = new Object();

  /** Completes when the constructor no longer needs the event loop. A stop waits for that. */
  private final CompletableFuture<Void> constructed = new CompletableFuture<>();

  CacheNode(
      CacheConfig config,
      Outside outside,
      HeapShare heap,
      boolean embedded,
      @Nullable ClusterSetup setup,
      Encryption encryption)
      throws IOException {
    NettyVersion.check();
    clientMemory = heap.account().pool(Purpose.CACHE_CLIENTS);
    Transport transport = Transport.named(config.listeners().transport());
    if (!transport.unavailableReason().isEmpty()) {
      throw new IOException(
          "the transport %s cannot be used here: %s; omit the setting to use the best available one"
              .formatted(config.listeners().transport(), transport.unavailableReason()));
    }
    loop = transport.loop("cache-loop", embedded);
    try {
      EngineLoop.ProcessContext context =
          new EngineLoop.ProcessContext(
              outside.clock(), outside.randomness(), heap, this::failed, this::closeLater);
      execution =
          setup == null
              ? EngineLoop.standalone(loop, config, context)
              : EngineLoop.clustered(
                  loop,
                  config,
                  context,
                  setup,
                  receiver -> new TcpBusPort(loop, transport, setup, receiver, encryption.bus()));
      direct = embedded ? execution.share() : null;
    } catch (RuntimeException | Error e) {
      stopLoop(loop);
      throw e;
    }
    listener = new CacheListener(loop, transport, heap, execution, this::failed);
    try {
      listener.limits(limits(config.listeners()));
      ListenerTls tls = encryption.clients() == null ? loadTls(config) : encryption.clients();
      execution.role().listen();
      var started = new CompletableFuture<CompletableFuture<Void>>();
      onLoop(() -> started.complete(execution.start(outside.disk(), listener)));
      started.join().join();
      onLoop(() -> execution.load(outside.disk()));
      awaitBaseSnapshot();
      for (InetSocketAddress address : config.listeners().addresses()) {
        addresses.add(open(address, tls));
      }
      if (setup != null) {
        open(setup.clusterListen(), tls);
      }
    } catch (IOException | RuntimeException | Error e) {
      try {
        shutDown(false); // Release ports, files and the thread before the caller retries.
      } catch (RuntimeException closeFailure) {
        e.addSuppressed(closeFailure);
      }
      throw e;
    } finally {
      constructed.complete(null);
    }
  }

  private static void stopLoop(EventLoop loop) {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  /**
   * Starts a node. When this method returns, the node has loaded its files and is serving clients.
   *
   * @throws IOException if the files or addresses cannot be used; the message says how to fix the
   *     problem
   */
  public static CacheNode start(CacheConfig config, Outside outside) throws IOException {
    return new CacheNode(config, outside, HeapShare.whole(), false, null, Encryption.FROM_CONFIG);
  }

  /**
   * Starts a node that shares a memory account with the other roles of its server. Use {@link
   * #ring} to find out whether the node has joined its cluster. If the cluster rejects the node,
   * the future returned by {@link #stopped} fails with a {@link RefusedByClusterException}.
   *
   * @param cluster the cluster settings, or null for a standalone node
   */
  public static CacheNode start(
      CacheConfig config,
      Outside outside,
      MemoryAccount memory,
      @Nullable ClusterSetup cluster,
      Encryption encryption)
      throws IOException {
    return new CacheNode(config, outside, new HeapShare(memory), false, cluster, encryption);
  }

  /** Starts an embedded node on a daemon thread, so that it does not keep the JVM running. */
  static CacheNode inside(CacheConfig config, Outside outside) throws IOException {
    return new CacheNode(config, outside, HeapShare.whole(), true, null, Encryption.FROM_CONFIG);
  }

  /** Loads the files that the configuration names, and reloads them until the node stops. */
  private @Nullable ListenerTls loadTls(CacheConfig config) throws IOException {
    CacheConfig.Tls files = config.listeners().tls().orElse(null);
    if (files == null) {
      return null;
    }
    Tls.Builder builder = Tls.builder().identity(files.certificate(), files.key()).autoReload();
    files.clientAuthority().ifPresent(builder::trust);
    Tls tls = builder.load();
    var _ =
        loop.scheduleWithFixedDelay(
            () -> TlsAcceptor.reloadInBackground(tls), 1, 1, TimeUnit.SECONDS);
    return new ListenerTls(
        tls, files.clientAuthority().isPresent() ? ClientAuth.REQUIRED : ClientAuth.NONE);
  }

  private static ClientLimits limits(CacheConfig.Listeners config) {
    ClientLimits defaults = ClientLimits.DEFAULT;
    return new ClientLimits(
        config.maxClients(),
        defaults.request(),
        defaults.queryBytes(),
        config.idleSeconds(),
        defaults.keepAliveSeconds(),
        defaults.frameSeconds(),
        defaults.waitingBytes(),
        defaults.stuckSeconds(),
        defaults.normal(),
        defaults.pubsub());
  }

  private InetSocketAddress open(InetSocketAddress address, @Nullable ListenerTls tls)
      throws IOException {
    try {
      return listener.open(address, tls);
    } catch (Exception e) {
      // Netty throws checked exceptions without declaring them.
      throw new IOException(
          "cannot listen for cache clients on %s: %s; is another server running there?"
              .formatted(address, e.getMessage()),
          e);
    }
  }

  /**
   * If the append-only log has just been enabled, waits for its base snapshot. That snapshot holds
   * the data that existed before the log was started, and no client is served until it is written.
   */
  private void awaitBaseSnapshot() throws IOException {
    AtomicBoolean isStarting = new AtomicBoolean(true);
    while (isStarting.get() && !stopped.isDone()) {
      onLoop(() -> isStarting.set(execution.isLogStarting()));
      if (isStarting.get()) {
        LockSupport.parkNanos(5_000_000);
      }
    }
    if (stopped.isCompletedExceptionally()
        && !(stopped.exceptionNow() instanceof RefusedByClusterException)) {
      throw new IOException(stopped.exceptionNow());
    }
  }

  /** A task for the event loop that may throw an IOException. */
  private interface Work {
    void run() throws IOException;
  }

  private void execute(Runnable task) {
    loop.execute(() -> execution.exclusively(task));
  }

  private void onLoop(Work work) throws IOException {
    CompletableFuture<Void> done = new CompletableFuture<>();
    execute(() -> {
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

  /** Returns the addresses that the node listens on, in configuration order. */
  public List<InetSocketAddress> addresses() {
    return List.copyOf(addresses);
  }

  /**
   * Opens a clear-text connection to this node, even if its ports require TLS. Unlike {@link
   * #inside()}, this is an ordinary client: it must send the password, and works in a cluster.
   *
   * @throws IOException if the node has not accepted the connection within the timeout
   */
  public Socket connectLocally(Duration timeout) throws IOException {
    return listener.connectLocally(timeout);
  }

  /** Opens an in-process client for database 0. */
  public Inside inside() {
    return inside(0);
  }

  /** Opens an in-process client for the given database. */
  Inside inside(int database) {
    return execution.inside(database);
  }

  /** Returns the event loop, in order to measure its delay. */
  public ScheduledExecutorService eventLoop() {
    return loop;
  }

  MemoryPool clientMemory() {
    return clientMemory;
  }

  /** Returns the path by which an embedded node serves calls on the caller's thread. */
  DirectCommands direct() {
    return Objects.requireNonNull(direct, "only an embedded node supports direct calls");
  }

  /** Sets the listener for key changes. It is called within the command, and must not block. */
  public void listen(KeyListener listener) {
    CompletableFuture<Void> installed = execution.listen(listener);
    if (direct != null) {
      installed.join(); // The caller's next command would otherwise overtake the event loop.
    }
  }

  /**
   * Returns whether the cache has users or a password, or does not know its cluster's users yet.
   * The result is updated ten times per second.
   */
  public boolean restrictsAccess() {
    return execution.restrictsAccess();
  }

  /** Returns the node's statistics, at most one second old. */
  public CacheStats stats() {
    return execution.stats();
  }

  /** Returns the {@code INFO} metrics that monitoring needs, at most one second old. */
  public ServerFigures metrics() {
    return execution.metrics();
  }

  /**
   * Returns why the node cannot persist writes and therefore rejects them, or an empty string if it
   * can. The answer is at most one second old.
   */
  public String diskProblem() {
    return execution.diskState().describe("the cache");
  }

  /** Returns the node's recent cluster status, or an empty optional for a standalone node. */
  public Optional<RingStatus> ring() {
    return execution.role().status();
  }

  /**
   * Returns a future that completes when the node has stopped. The future completes exceptionally
   * if a failure stopped the node.
   */
  public CompletableFuture<Void> stopped() {
    return stopped;
  }

  /** Closes the node on another thread, after a client has sent {@code SHUTDOWN}. */
  private void closeLater() {
    stopInBackground("cache-end", this::close);
  }

  private void stopInBackground(String threadName, Runnable stop) {
    Thread.ofPlatform()
        .name(threadName)
        .start(() -> {
          constructed.join();
          stop.run();
        });
  }

  /** Stops the node after a bug or a disk failure, because its state can no longer be trusted. */
  private void failed(Throwable cause) {
    if (stopped.completeExceptionally(cause)) {
      if (cause instanceof RefusedByClusterException) {
        LOG.error("the cache is stopping: {}", cause.getMessage());
      } else {
        LOG.error("the cache is stopping because of a fatal error", cause);
      }
      stopInBackground("cache-fault", () -> shutDown(false));
    }
  }

  /**
   * Stops the node and blocks until it has stopped. In a cluster, the node first hands its shards
   * over to other nodes. The node then answers the requests that have arrived, closes all
   * connections and makes all changes durable. If the append-only log is enabled, the log is synced
   * to disk. Otherwise, if periodic snapshots are configured, a final snapshot is written.
   */
  @Override
  public void close() {
    synchronized (closeLock) {
      shutDown(true);
    }
    stopped.complete(null);
  }

  /**
   * Stops the cache as a crash would: it hands no data over to other nodes, and writes no final
   * snapshot. This method is intended for tests.
   */
  public void abort() {
    synchronized (closeLock) {
      shutDown(false);
    }
    stopped.complete(null);
  }

  /** Returns whether {@link #close} is currently writing the final snapshot. */
  public boolean isSaving() {
    return execution.isSaving();
  }

  private void shutDown(boolean clean) {
    try {
      if (!loop.isShuttingDown()) {
        stop(clean);
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("another thread has already stopped the cache", e);
    }
  }

  private void stop(boolean clean) {
    execution.ending();
    if (clean) {
      execution.role().leave().join();
      listener.closeGracefully();
    } else {
      listener.close();
    }
    CountDownLatch persisted = new CountDownLatch(1);
    execute(() ->
        execution.close(clean && (direct == null || direct.isConsistent()), persisted::countDown));
    try {
      while (!persisted.await(STOP_SECONDS, TimeUnit.SECONDS)) {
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
