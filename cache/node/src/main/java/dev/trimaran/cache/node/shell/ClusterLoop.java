package dev.trimaran.cache.node.shell;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.cluster.ClusterHost;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.ClusterView;
import dev.trimaran.cache.cluster.DataFiles;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.cluster.replication.Storage;
import dev.trimaran.cache.cluster.routing.ConnectedClient;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.node.bus.Handshake;
import dev.trimaran.cache.node.bus.TcpBus;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.cluster.RefusedByClusterException;
import dev.trimaran.cache.node.cluster.RingStatus;
import dev.trimaran.cache.node.cluster.TableGroup;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.persistence.ClusterSource;
import dev.trimaran.cache.node.persistence.Persistence;
import dev.trimaran.cache.node.persistence.Replayer;
import dev.trimaran.cache.node.persistence.SnapshotSource;
import dev.trimaran.cache.node.persistence.StoreSource;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link ClusterNode} on the cache's event loop and performs its I/O. The {@code
 * ClusterNode} is the state machine for cluster membership and replication. Nodes exchange messages
 * called <em>frames</em>, and incoming frames are queued. A single <em>flush</em> task passes the
 * queued frames to the {@code ClusterNode} and sends the frames that it produces.
 */
public final class ClusterLoop implements Role, ClusterHost, TcpBus.Receiver {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterLoop.class);

  /**
   * The services that the cache's event loop provides to this class.
   *
   * @param whenDurable an executor that runs a task once the append-only log is as durable as the
   *     fsync policy requires
   * @param flushed a callback that runs after each flush
   */
  record Context(
      EventLoop loop,
      BusPort.Factory bus,
      EngineLoop.ProcessContext process,
      BusyScript script,
      BackgroundWork background,
      LongSupplier wallMs,
      Executor whenDurable,
      Runnable flushed) {}

  private final ClusterSetup setup;
  private final Context context;
  private final Clock clock;
  private final long startNanos;
  private final BusPort bus;
  private final ClusterNode node;
  private final ClusterMemory memory;
  private final DamageCheck damage;
  private final ClusterStorage storage = new ClusterStorage(() -> parts().engine());
  private final ArrayDeque<Input.Received> inbox = new ArrayDeque<>();
  private final Runnable flush = this::flush;
  private final Runnable tick = this::tick;
  private final Runnable backgroundStep = () -> runOnNode(() -> step(new Input.BackgroundStep()));
  private final CompletableFuture<Void> leftCluster = new CompletableFuture<>();

  private List<Effect.Send> awaitingDurability = new ArrayList<>();
  private @Nullable TextFiles files;
  private @Nullable Client lastClient;
  private @Nullable Alarm ticks;

  private boolean flushScheduled;
  private boolean closed;
  private volatile long statusMs;
  private long statusTableVersion;
  private volatile RingStatus status =
      new RingStatus("the cache is loading its files", new LinkedHashMap<>());

  ClusterLoop(ClusterSetup setup, Context context, StoreConfig store, EngineFactory factory) {
    this.setup = setup;
    this.context = context;
    clock = context.process().clock();
    startNanos = clock.nanoTime();
    bus = context.bus().open(this);
    memory = new ClusterMemory(context.process().heap(), () -> node().bufferedBytes());
    StoreConfig shared =
        store.withSharing(
            new StoreConfig.Sharing(
                setup.node().shape().slots(), Handshake.hashSeed(setup.secret())));
    ClusterNode.EngineFactory engine =
        (versions, journal) -> factory.create(shared, versions, journal);
    node = new ClusterNode(setup.node(), this, context.process().randomness(), engine);
    damage = new DamageCheck(node.peers(), setup.node().facts());
  }

  /** Returns the state machine that this class runs. */
  public ClusterNode node() {
    return node;
  }

  @Override
  public ClusterNode.EngineParts parts() {
    return node.parts();
  }

  @Override
  public SnapshotSource snapshotSource() {
    CacheEngine engine = parts().engine();
    Store store = parts().store();
    StoreSource entries = new StoreSource(store, engine.libraries(), () -> 0, engine::changes);
    return new ClusterSource(entries, node, store.shards());
  }

  @Override
  public ClusterView view() {
    return node.view();
  }

  @Override
  public void listen() throws IOException {
    bus.listen();
  }

  /** Starts joining the cluster. */
  @Override
  public void start(@Nullable Disk disk) throws IOException {
    TextFiles texts = disk == null ? null : new TextFiles(disk);
    files = texts;
    String id = texts == null ? null : texts.read(ClusterIdFile.NAME);
    OptionalLong clusterId = id == null ? OptionalLong.of(0) : ClusterIdFile.parse(id);
    if (clusterId.isEmpty()) {
      throw new IOException(
          requireNonNull(disk).describe(ClusterIdFile.NAME)
              + " is damaged; replace it with a copy from another node");
    }
    if (id != null && !id.equals(ClusterIdFile.format(clusterId.getAsLong()))) {
      storeClusterId(clusterId.getAsLong());
    }
    damage.use(disk);
    setTime();
    step(new Input.Started(clusterId.getAsLong()));
    TableGroup group = setup.group();
    if (group != null) {
      group.listen(new TableListener());
    }
    ticks =
        new Alarm(context.loop(), context.background(), () -> context.script().runOrDefer(tick));
    ticks.wakeAt(monotonicMs(), monotonicMs());
  }

  @Override
  public CompletableFuture<Void> verify(Runnable yieldToLoop) throws IOException {
    return damage.verify(periodically(yieldToLoop));
  }

  @Override
  public void replay(Persistence from, Runnable check, Runnable yieldToLoop) throws IOException {
    storage.discarded(damage.resolve());
    from.start(replayer(check, periodically(yieldToLoop)));
  }

  /** Returns an action that runs {@code yieldToLoop} at most once per tick. */
  private Runnable periodically(Runnable yieldToLoop) {
    long[] lastYieldMs = {monotonicMs()};
    return () -> {
      if (monotonicMs() - lastYieldMs[0] >= ClusterNode.TICK_MS) {
        yieldToLoop.run();
        lastYieldMs[0] = monotonicMs();
      }
    };
  }

  /**
   * Returns a replayer that executes the requests stored on disk at startup. The replayer calls
   * {@code yieldToLoop}, which lets the event loop run other tasks. The node can therefore join the
   * cluster while its data is still loading.
   */
  private Replayer replayer(Runnable check, Runnable yieldToLoop) {
    return (timeMs, database, request) -> {
      check.run();
      try {
        node.replicaStore().replay(timeMs, database, request);
      } catch (CommandException e) {
        throw new IllegalStateException("cannot replay a stored request: " + e.text(), e);
      }
      yieldToLoop.run();
    };
  }

  @Override
  public void loaded(@Nullable Persistence active) {
    storage.attach(active);
    runOnNode(() -> step(new Input.Loaded()));
  }

  @Override
  public Client open(Connection connection, Outbox outbox) {
    boolean isCluster =
        ((InetSocketAddress) connection.localAddress()).getPort()
            == setup.clusterListen().getPort();
    return node.router()
        .open(outbox, isCluster ? Session.Port.CLUSTER : Session.Port.PLAIN)
        .client();
  }

  @Override
  public boolean request(Client client, Arguments request, Reply reply, long nowMs) {
    if (client != lastClient && !context.script().isBusy()) {
      lastClient = client;
      // Update the node's cached time. Otherwise the request could run with a timestamp that is
      // earlier than its arrival.
      setTime();
    }
    node.peers().markBusy();
    flushSoon();
    return connectedClient(client).request(request);
  }

  /** Commits changes caused by the passage of time, such as expired keys. */
  @Override
  public void changed() {
    runOnNode(node.primaries().units()::commit);
  }

  @Override
  public boolean owesReplies(Client client) {
    return connectedClient(client).owesReplies();
  }

  private static ConnectedClient connectedClient(Client client) {
    return (ConnectedClient) client.session().outbox();
  }

  @Override
  public void close(Client client) {
    runOnNode(() -> node.router().close(connectedClient(client)));
  }

  /**
   * Runs an action on the {@link ClusterNode} and schedules a flush. Used for everything except
   * incoming frames and ticks.
   */
  private void runOnNode(Runnable input) {
    if (!closed) {
      setTime();
      node.peers().markBusy();
      input.run();
      flushSoon();
    }
  }

  /** Passes an input to the node. May be called from any thread. */
  public void stepLater(Input input) {
    context.script().execute(() -> runOnNode(() -> step(input)));
  }

  /** Schedules a flush for after the event loop has read all ready sockets. */
  private void flushSoon() {
    if (!flushScheduled) {
      flushScheduled = true;
      context.script().execute(flush);
    }
  }

  private void flush() {
    flushScheduled = false;
    lastClient = null;
    if (closed) {
      return;
    }
    setTime();
    for (Input.Received next = inbox.poll(); next != null; next = inbox.poll()) {
      step(next);
    }
    node.parts().engine().endBatch();
    step(new Input.Flush());
    if (!awaitingDurability.isEmpty()) {
      List<Effect.Send> frames = awaitingDurability;
      awaitingDurability = new ArrayList<>();
      boolean wasFull = storage.diskState() == DiskState.FULL;
      context.whenDurable().execute(() -> sendNow(frames, wasFull));
    }
    bus.flush();

    memory.publish();
    if (ticks != null) {
      ticks.wakeAt(node.nextTickMs(), monotonicMs());
    }
    context.flushed().run();
  }

  private void sendNow(List<Effect.Send> frames, boolean wasFull) {
    frames.forEach(memory::endWaiting);
    if (!wasFull && storage.diskState() == DiskState.FULL) {
      // These acknowledgements would confirm the records that the disk has just rejected.
      frames.removeIf(each -> each.channel() == Bus.Channel.ACKNOWLEDGEMENTS);
    }
    frames.forEach(each -> bus.send(each.address(), each.channel(), each.frame()));
    bus.flush();
  }

  private void tick() {
    if (closed) {
      return;
    }
    setTime();
    step(new Input.Tick());
    flushSoon();
    bus.beat(node.aliveFrame(), node.addresses());
    bus.limitMemory(context.process().heap().account());
    damage.tick();
    updateStatus();
    if (node.hasLeft()) {
      leftCluster.complete(null);
    }
  }

  private void updateStatus() {
    long nowMs = node.peers().now();
    long tableVersion = node.view().table().version();
    boolean isDue =
        nowMs - statusMs >= setup.node().rules().heartbeatMs() || node.fullTickMs() < nowMs;
    if (tableVersion != statusTableVersion || isDue) {
      // Heartbeats alone do not change the status, and computing it examines every shard.
      if (tableVersion != statusTableVersion || node.fullTickMs() > statusMs) {
        status = new RingStatus(node.view().obstacle(), node.view().numbers());
      }
      statusTableVersion = tableVersion;
      statusMs = nowMs;
    }
  }

  /**
   * Returns the status, which the event loop updates once per heartbeat interval and after a change
   * of the table. A node whose loop has stopped doing so cannot serve requests, so it is not ready.
   */
  @Override
  public Optional<RingStatus> status() {
    RingStatus last = status;
    long ageMs = monotonicMs() - statusMs;
    if (last.obstacle().isEmpty() && ageMs > setup.node().rules().requestTimeoutMs()) {
      String obstacle = "the cache has been busy with one command or script for " + ageMs + " ms";
      return Optional.of(new RingStatus(obstacle, last.numbers()));
    }
    return Optional.of(last);
  }

  /**
   * Hands this node's shards over to other nodes. The timeout runs on another thread, so that it
   * also applies if the event loop is stuck.
   */
  @Override
  public CompletableFuture<Void> leave() {
    stepLater(new Input.Stopping());
    return leftCluster.completeOnTimeout(null, leaveTimeoutMs(), TimeUnit.MILLISECONDS);
  }

  /** Returns how long a planned shutdown waits for the handover. */
  public long leaveTimeoutMs() {
    return 5 * setup.node().rules().requestTimeoutMs();
  }

  /** Returns a future that completes when this node has handed over its shards. */
  public CompletableFuture<Void> leftCluster() {
    return leftCluster;
  }

  @Override
  public void stop() {
    closed = true;
    leftCluster.complete(null);
    bus.close();
    memory.close();
  }

  /**
   * Queues a frame from another node. While a Lua script is running past its time limit, only pings
   * and queries such as {@code SCRIPT KILL} are answered, and other frames are dropped. The sender
   * resends them later, unless the cluster has replaced this node by then.
   */
  @Override
  public void received(String from, byte[] frame) {
    if (!context.script().isBusy()) {
      inbox.add(new Input.Received(from, frame));
      flushSoon();
      return;
    }
    byte[] answer = node.router().queries().answerWhileBusy(frame);
    if (answer != null) {
      bus.send(from, Bus.Channel.CONTROL, answer);
      bus.flush();
    }
  }

  @Override
  public void unreachable(String address) {
    stepLater(new Input.Unreachable(address));
  }

  private final class TableListener implements TableGroup.Listener {

    @Override
    public void changed(OwnershipTable table) {
      stepLater(new Input.TableChanged(table));
    }

    @Override
    public void leads(boolean isLeader) {
      stepLater(new Input.LeadershipChanged(isLeader));
    }
  }

  private void step(Input input) {
    for (Effect effect : node.step(input)) {
      switch (effect) {
        case Effect.Send send -> send(send);
        case Effect.Propose(byte[] command) -> propose(command);
        case Effect.ProposeRelayed(byte[] command) -> group().proposeRelayed(command);
        case Effect.StoreClusterId(long id) -> storeClusterId(id);
        case Effect.Info(String text) -> LOG.info("{}", text);
        case Effect.Warn(String text) -> LOG.warn("{}", text);
        case Effect.Refused(String reason) ->
            context.process().onFailure().accept(new RefusedByClusterException(reason));
        case Effect.Removed _ -> removed();
        case Effect.ScheduleBackgroundStep _ -> context.background().execute(backgroundStep);
        case Effect.FlushAgain _ ->
            context.loop().schedule(this::flushSoon, 0, TimeUnit.MILLISECONDS);
      }
    }
  }

  private TableGroup group() {
    return requireNonNull(setup.group(), "only a voter can propose");
  }

  private void propose(byte[] command) {
    if (group().needsRelay(command)) {
      stepLater(new Input.ProposalRejected(command));
    } else {
      group().propose(command);
    }
  }

  private void send(Effect.Send send) {
    if (send.channel() == Bus.Channel.ACKNOWLEDGEMENTS || send.channel() == Bus.Channel.CLIENTS) {
      if (memory.mayWait(send)) {
        memory.startWaiting(send);
        awaitingDurability.add(send);
      }
    } else {
      bus.send(send.address(), send.channel(), send.frame());
    }
  }

  @Override
  public void clockJumped() {
    setTime();
  }

  private void setTime() {
    node.time(monotonicMs(), context.wallMs().getAsLong());
  }

  private long monotonicMs() {
    return 1 + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - startNanos);
  }

  private void storeClusterId(long id) {
    if (files != null) {
      files.write(ClusterIdFile.NAME, ClusterIdFile.format(id));
    }
  }

  @Override
  public boolean isHashSeedPublic() {
    return Handshake.isPublic(setup.secret());
  }

  @Override
  public Reply newReply() {
    return context.process().heap().newReply();
  }

  private void removed() {
    LOG.info("this node has left its cluster and is shutting down");
    leftCluster.complete(null);
    context.process().onEnd().run();
  }

  @Override
  public ReplicationMemory memory() {
    return memory;
  }

  @Override
  public boolean haveReplicasRoom(long bytes) {
    return node.primaries().units().haveReplicasRoom(bytes);
  }

  @Override
  public Storage storage() {
    return storage;
  }

  @Override
  public DataFiles files() {
    return storage;
  }

  /**
   * The node itself holds back the reply to a write until the write is logged. Other replies and
   * frames therefore need not wait for a full disk.
   */
  @Override
  public long logChanged(Persistence log) {
    if (storage.pollAwaitsLog()) {
      flushSoon();
    }
    return log.isFull() ? log.appended() : log.durable();
  }
}
