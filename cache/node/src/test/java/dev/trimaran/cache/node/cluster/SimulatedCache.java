package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.port.World;
import dev.trimaran.cache.cluster.ClusterCommands;
import dev.trimaran.cache.cluster.ClusterHost;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.engine.AllCommands;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.EngineContext;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/** One process of a simulated cluster: the real node and engine, on simulated ports. */
final class SimulatedCache implements ClusterHost, Network.Receiver {

  private static final long TICK_NANOS = 20_000_000;

  /** What outlives a process. Records are as safe as with {@code appendfsync always}. */
  static final class Directory {
    final List<byte[]> records = new ArrayList<>();
    long clusterId;
  }

  final String name;
  final ClusterNode node;
  final Store store;
  final List<SimulatedClient> clients = new ArrayList<>();
  private final SimulatedCluster cluster;
  private final World world;
  private final Directory directory;
  private final CacheEngine engine;
  private final ArrayDeque<Runnable> inbox = new ArrayDeque<>();
  private final Loops.Loop loop;
  private final long startNanos;
  private long tickNanos;
  private boolean removed;
  private boolean hasMore;

  SimulatedCache(
      SimulatedCluster cluster, NodeSettings settings, Directory directory, long loadMs) {
    this.cluster = cluster;
    this.directory = directory;
    name = settings.facts().name();
    world = cluster.simulation.world(SimulatedCluster.id(name));
    startNanos = world.clock().nanoTime();
    tickNanos = startNanos;
    node = new ClusterNode(settings, this, world.randomness(), this::engine);
    engine = node.parts().engine();
    store = node.parts().store();
    node.time(monotonicMs(), wallMs());
    step(new Input.Started(directory.clusterId));
    world.network().open(this);
    loop = world.loops().start("cache", this::poll, cause -> cluster.failure = cause);
    cluster.simulation.at(Duration.ofMillis(loadMs), () -> run(this::load));
  }

  private ClusterNode.EngineParts engine(LongSupplier versions, Journal journal) {
    ValueLimits limits = new ValueLimits();
    CommandTable table = AllCommands.table(limits);
    ClusterCommands.register(table, () -> node.view());
    StoreConfig config =
        StoreConfig.defaults()
            .withMaxBytes(cluster.shape.maxBytes())
            .withSharing(new StoreConfig.Sharing(new Slots(cluster.shape.vnodes()), 7));
    CacheEngine made =
        new CacheEngine(
            listener -> new Store(config, listener, versions, world.randomness()),
            table,
            limits,
            EngineContext.of(world.randomness(), journal));
    return new ClusterNode.EngineParts(made, (Store) made.databases(), new NoSnapshots());
  }

  private static final class NoSnapshots implements Journal {
    @Override
    public void append(int database, Arguments request) {}

    @Override
    public void begin() {}

    @Override
    public void end() {}
  }

  private void load() {
    for (byte[] record : directory.records) {
      node.holdings().replay(0, 0, Arguments.of("@CLUSTER".getBytes(US_ASCII), record));
    }
    step(new Input.Loaded());
  }

  /** Runs something on its loop, unless the process has ended by then. */
  void run(Runnable task) {
    inbox.add(task);
    loop.wake();
  }

  private long poll(long nowNanos) {
    node.time(monotonicMs(), wallMs());
    for (int left = inbox.size(); left > 0; left--) {
      inbox.remove().run();
    }
    if (nowNanos - tickNanos >= 0) {
      tickNanos = nowNanos + TICK_NANOS;
      engine.tick(wallMs());
      node.primaries().units().commit();
      step(new Input.Tick());
    }
    hasMore = false;
    step(new Input.Flush());
    List.copyOf(clients).forEach(SimulatedClient::receive);
    cluster.polled(this);
    if (removed || node.hasLeft()) {
      cluster.kill(name);
    }
    return hasMore ? nowNanos : tickNanos;
  }

  @Override
  public void received(NodeId from, ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.get(bytes);
    deliver(new Input.Received("n" + from.value(), bytes));
  }

  @Override
  public void unreachable(NodeId peer) {
    deliver(new Input.Unreachable("n" + peer.value()));
  }

  void deliver(Input input) {
    run(() -> step(input));
  }

  private void step(Input input) {
    for (Effect effect : node.step(input)) {
      switch (effect) {
        case Effect.Send send ->
            world
                .network()
                .send(SimulatedCluster.id(send.address()), ByteBuffer.wrap(send.frame()));
        case Effect.Propose(byte[] command) -> cluster.table.propose(name, command);
        case Effect.StoreClusterId(long id) -> directory.clusterId = id;
        case Effect.Info(String text) -> cluster.note(name + ": " + text);
        case Effect.Warn(String text) -> cluster.note(name + ": warning: " + text);
        case Effect.Refused(String reason) ->
            throw new AssertionError(name + " is refused: " + reason);
        case Effect.Removed _ -> removed = true;
        case Effect.FlushAgain _ -> hasMore = true;
      }
    }
  }

  long monotonicMs() {
    return 1 + (world.clock().nanoTime() - startNanos) / 1_000_000;
  }

  long wallMs() {
    return world.clock().currentTimeMillis();
  }

  @Override
  public Reply newReply() {
    return new Reply();
  }

  @Override
  public void append(byte[] record, int offset, int length) {
    if (cluster.shape.logs()) {
      directory.records.add(Arrays.copyOfRange(record, offset, offset + length));
    }
  }

  @Override
  public boolean isTakingSnapshot() {
    return false;
  }

  @Override
  public void replaced() {}
}
