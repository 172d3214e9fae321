package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.persistence.DamagedFileException;
import dev.trimaran.cache.node.shell.ClusterLoop;
import dev.trimaran.cache.node.shell.EngineLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One process of a simulated cluster. It assembles the same shell, listener and persistence as
 * {@code CacheNode}, but on a simulated event loop, disk, network and client sockets.
 */
final class SimulatedCache {

  private static final long HEAP_BYTES = 1L << 30;
  private static final int PLAIN_PORT = 1;
  private static final int CLUSTER_PORT = 2;
  private static final int BUS_PORT = 3;

  private enum State {
    LOADING,
    SERVING,
    CLOSING,
    EXITED
  }

  final String name;
  final ClusterNode node;
  final Store store;
  final MemoryAccount memory;
  final SequencedSet<SimulatedClient> clients = new LinkedHashSet<>();

  /** The clients that have replies to read, or whose connection has been closed. */
  final SequencedSet<SimulatedClient> readable = new LinkedHashSet<>();

  private final SimulatedCluster cluster;
  private final World world;
  private final SimulatedEventLoop loop;
  private final Loops.Loop scheduled;
  private final EngineLoop execution;
  private final ClusterLoop member;
  private final CacheListener listener;
  private final BiConsumer<Level, String> log;
  private final List<SimulatedClient> waitingToConnect = new ArrayList<>();
  private @Nullable SimulatedBus bus;
  private State state = State.LOADING;
  private int nextClientPort = 1024;

  /**
   * Starts a process.
   *
   * @param loadMs how long the process takes to read its files
   */
  SimulatedCache(SimulatedCluster cluster, NodeSettings settings, CacheConfig config, long loadMs) {
    this.cluster = cluster;
    name = settings.facts().name();
    log = (level, text) -> cluster.logged(name, level, text);
    world = cluster.simulation.world(SimulatedCluster.id(name));
    scheduled = world.loops().start("cache", this::poll, this::failed);
    Clock clock = new BusyClock();
    loop = new SimulatedEventLoop(clock, scheduled::wake);
    HeapShare heap = new HeapShare(cluster.heaps.getOrDefault(name, HEAP_BYTES));
    memory = heap.account();
    execution =
        EngineLoop.clustered(
            loop,
            config,
            new EngineLoop.ProcessContext(
                clock, world.randomness(), heap, this::failed, this::close),
            new ClusterSetup(
                settings,
                SimulatedSocket.address(CLUSTER_PORT),
                SimulatedSocket.address(BUS_PORT),
                cluster.secrets.getOrDefault(name, ""),
                settings.facts().voter() ? cluster.table.group(this) : null,
                LinkFaults.NONE),
            receiver -> bus = new SimulatedBus(world.network(), loop, receiver));
    member = (ClusterLoop) execution.role();
    node = member.node();
    store = node.parts().store();
    listener = new CacheListener(loop, Transport.NIO, heap, execution, this::failed);
    member.leftCluster().thenRun(this::close);
    bus().listen();
    var started = new CompletableFuture<Void>();
    runIo(() -> execution.start(world.disk(), listener).thenAccept(started::complete));
    cluster.simulation.at(
        Duration.ofMillis(loadMs), () -> started.thenRun(() -> runIo(this::load)));
  }

  /**
   * A clock that advances when it is read during a snapshot. The snapshot therefore needs many time
   * slices, as it would with more data, and writes arrive between them.
   */
  private final class BusyClock implements Clock {

    private static final long NANOS_PER_READ = 400_000;

    private long lastNanos = world.clock().nanoTime();

    @Override
    public long nanoTime() {
      boolean isBusy = state == State.SERVING && member.storage().isTakingSnapshot();
      lastNanos = Math.max(lastNanos, world.clock().nanoTime()) + (isBusy ? NANOS_PER_READ : 0);
      return lastNanos;
    }

    @Override
    public long currentTimeMillis() {
      return world.clock().currentTimeMillis();
    }
  }

  private interface Io {
    void run() throws IOException;
  }

  private void runIo(Io task) {
    run(() -> {
      try {
        task.run();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private void load() throws IOException {
    if (state == State.LOADING) {
      execution.load(world.disk());
      state = State.SERVING;
      waitingToConnect.forEach(SimulatedClient::transmit);
      waitingToConnect.clear();
    }
  }

  SimulatedBus bus() {
    return requireNonNull(bus);
  }

  /** Returns whether the process has loaded its files and is not yet closing them. */
  boolean isServing() {
    return state == State.SERVING;
  }

  /** Returns whether the process has found damaged files, and has not replaced them yet. */
  boolean hasDiscardedFiles() {
    return member.files().discardedFiles() != null;
  }

  /** Runs a task on the event loop, unless the process has exited by then. */
  void run(Runnable task) {
    loop.execute(task);
  }

  /** Passes an input to the cluster state machine. */
  void deliver(Input input) {
    member.stepLater(input);
  }

  /** Accepts a connection. Returns null if the node does not listen for clients at present. */
  @Nullable SimulatedSocket accept(
      SimulatedClient client, Session.Port port, Consumer<String> onWrite, Runnable onClose) {
    if (state != State.SERVING) {
      waitingToConnect.add(client);
      return null;
    }
    int number = port == Session.Port.CLUSTER ? CLUSTER_PORT : PLAIN_PORT;
    SimulatedSocket socket = new SimulatedSocket(number, nextClientPort++, onWrite, onClose);
    listener.accept(socket, null);
    loop.register(socket);
    return socket;
  }

  private long poll(long nowNanos) {
    long next;
    CapturedLogs.SINK.set(log);
    try {
      next = loop.poll(nowNanos);
    } finally {
      CapturedLogs.SINK.set(null);
    }
    while (!readable.isEmpty()) {
      readable.removeFirst().receive();
    }
    cluster.invariants.polled(this);
    if (state == State.EXITED && cluster.running.get(name) == this) {
      cluster.kill(name);
    }
    return next;
  }

  /** Simulates SIGTERM: the node hands its shards over, closes its files and exits. */
  void stop() {
    deliver(new Input.Stopping());
    cluster.simulation.at(Duration.ofMillis(member.leaveTimeoutMs()), this::close);
  }

  private void close() {
    run(() -> {
      if (state == State.LOADING) {
        state = State.EXITED;
      } else if (state == State.SERVING) {
        state = State.CLOSING;
        execution.ending();
        listener.drainConnections(
            () -> run(() -> execution.close(true, () -> run(() -> state = State.EXITED))));
      }
    });
  }

  /** Called after the simulation has terminated this process. */
  void ended() {
    state = State.EXITED;
    execution.release();
    List.copyOf(clients).forEach(SimulatedClient::broken);
  }

  private void failed(Throwable cause) {
    boolean hasDiskFailed =
        (cause instanceof IOException && !(cause instanceof DiskFullException))
            || (cluster.expectsDamage && cause.getCause() instanceof DamagedFileException);
    boolean isRefused = cause instanceof RefusedByClusterException;
    Runnable reaction = isRefused ? cluster.afterRefusal.remove(name) : null;
    if (reaction != null) {
      reaction.run();
    }
    if ((isRefused && (cluster.allowsRefusals || reaction != null))
        || (hasDiskFailed && cluster.allowsDiskFailures)) {
      log.accept(Level.ERROR, "the cache is stopping: " + cause.getMessage());
      state = State.EXITED;
    } else if (cluster.failure == null) {
      cluster.failure = new AssertionError(name + " has failed: " + cause, cause);
    }
  }
}
