package dev.trimaran.cache.node.shell;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.ClusterCommands;
import dev.trimaran.cache.cluster.ClusterNode;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.routing.ConnectedClient;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.engine.AllCommands;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.EngineAccess;
import dev.trimaran.cache.core.engine.EngineContext;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.notification.KeyListener;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.core.store.Store;
import dev.trimaran.cache.core.store.StoreConfig;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.node.cluster.ClusterSetup;
import dev.trimaran.cache.node.execution.DirectReads;
import dev.trimaran.cache.node.execution.Inside;
import dev.trimaran.cache.node.execution.StoreLock;
import dev.trimaran.cache.node.listener.CacheListener;
import dev.trimaran.cache.node.listener.Connection;
import dev.trimaran.cache.node.listener.HeapShare;
import dev.trimaran.cache.node.listener.RequestHandler;
import dev.trimaran.cache.node.lua.LuaInterpreter;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.cache.node.persistence.Persistence;
import dev.trimaran.cache.node.persistence.PersistenceContext;
import dev.trimaran.cache.node.persistence.WriteBuffers;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link CacheEngine} on the event loop. The engine holds the data and executes commands.
 * This class passes it client requests, timer ticks and, at startup, the requests stored on disk. A
 * Lua script is called <em>busy</em> once it has exceeded its time limit.
 *
 * <p>Whatever differs between a standalone node and a cluster member is delegated to a {@link
 * Role}.
 */
public final class EngineLoop implements RequestHandler {

  private static final Logger LOG = LoggerFactory.getLogger(EngineLoop.class);

  /** How often the memory of all clients is checked. */
  private static final int CLIENT_CHECK_MS = 100;

  private final EventLoop loop;
  private final CacheConfig config;
  private final Clock clock;
  private final Randomness randomness;
  private final Consumer<Throwable> onFailure;
  private final PersistenceJournal journal = new PersistenceJournal();

  /** Held during every call that can change the store, including its clock. */
  private final StoreLock storeLock = new StoreLock();

  private final CacheEngine engine;
  private final LuaInterpreter interpreter;
  private final BusyScript script;
  private final BackgroundWork background;
  private final EngineTimer timer;
  private final InProcessClients inProcess;
  private final DurabilityQueue durabilityQueue = new DurabilityQueue();
  private final CacheShutdown shutdown;
  private final Saves saves;
  private final LogWaits logWaits;
  private final CacheProcess process;
  private final NodeParameters parameters;
  private final Role role;
  private final HeapShare heap;
  private final EntryMemory memory;
  private final Store store;
  private @Nullable Persistence persistence;
  private @Nullable CacheListener listener;
  private final ValueLimits limits = new ValueLimits();
  private boolean closed;
  private long commands;
  private long lastEndNanos;
  private volatile DiskState diskState = DiskState.WRITABLE;
  private volatile boolean restrictsAccess = true;
  private volatile CacheStats stats = CacheStats.NONE;
  private volatile ServerFigures metrics = ServerFigures.NONE;

  /**
   * The engine's dependencies on the process.
   *
   * @param heap the share of the heap that the cache may use
   * @param onFailure called with a failure that must stop the node
   * @param onEnd called when a client requests a shutdown
   */
  public record ProcessContext(
      Clock clock,
      Randomness randomness,
      HeapShare heap,
      Consumer<Throwable> onFailure,
      Runnable onEnd) {}

  /** Creates a standalone node, which is empty until {@link #load} is called. */
  public static EngineLoop standalone(EventLoop loop, CacheConfig config, ProcessContext context) {
    return new EngineLoop(
        loop,
        config,
        context,
        (shell, store) ->
            new Standalone(store, shell.journal, shell::createEngine, shell.storeLock));
  }

  /** Creates a cluster member, which is empty until {@link #load} is called. */
  public static EngineLoop clustered(
      EventLoop loop,
      CacheConfig config,
      ProcessContext context,
      ClusterSetup setup,
      BusPort.Factory bus) {
    return new EngineLoop(
        loop,
        config,
        context,
        (shell, store) ->
            new ClusterLoop(
                setup,
                new ClusterLoop.Context(
                    loop,
                    bus,
                    context,
                    shell.script,
                    shell.background,
                    shell::readClock,
                    shell::whenDurable,
                    shell::flushed),
                store,
                shell::createEngine));
  }

  private EngineLoop(
      EventLoop loop,
      CacheConfig config,
      ProcessContext context,
      BiFunction<EngineLoop, StoreConfig, Role> roles) {
    this.loop = loop;
    this.config = config;
    clock = context.clock();
    randomness = context.randomness();
    onFailure = context.onFailure();
    shutdown = new CacheShutdown(context.onEnd());
    saves = new Saves(shutdown, this::requester);
    heap = context.heap();
    interpreter = new LuaInterpreter(randomness, limits::mayAllocate);
    script = new BusyScript(new LoopTasks(loop), storeLock, this::mustFreeze, onFailure);
    background = new BackgroundWork(loop, clock, script::runOrDefer, this::allCommands);
    logWaits = new LogWaits(loop, script, this::requester, () -> persistence);
    process =
        new CacheProcess(
            saves,
            new ProcessInfo(clock::nanoTime, context.randomness()),
            new Microseconds(clock),
            script);
    role = roles.apply(this, EntryMemory.config(config.memory()));
    engine = role.parts().engine();
    store = role.parts().store();
    inProcess = new InProcessClients(this, loop, script, engine, storeLock);
    parameters = new NodeParameters(engine.settings());
    memory = new EntryMemory(engine.databases(), heap);
    Alarm alarm = new Alarm(loop, background, this::tick);
    timer = new EngineTimer(clock, engine, alarm, script::isBusy, role::clockJumped);
  }

  private ClusterNode.EngineParts createEngine(
      StoreConfig storeConfig, LongSupplier versions, Journal sink) {
    CommandTable table = AllCommands.table(limits);
    saves.register(table);
    logWaits.register(table);
    ClusterCommands.register(table, () -> role.view());
    CacheEngine created =
        new CacheEngine(
            storeListener -> new Store(storeConfig, storeListener, versions, randomness),
            table,
            limits,
            new EngineContext(randomness, sink, clock::nanoTime, process, interpreter));
    return new ClusterNode.EngineParts(created, (Store) created.databases(), journal);
  }

  /** Returns the part of the node that is specific to a standalone node or a cluster member. */
  public Role role() {
    return role;
  }

  /**
   * Performs the first step of the startup, in which a cluster member begins to join its cluster.
   * {@link #load} is the second step, and must wait for the returned future.
   *
   * @param disk the disk, or null if nothing is persisted
   */
  public CompletableFuture<Void> start(@Nullable Disk disk, CacheListener serving)
      throws IOException {
    listener = serving;
    script.setListener(serving);
    role.start(disk);
    return role.verify(serving::serveOtherClients);
  }

  /** Loads the files from the disk that was passed to {@link #start}, and starts the timers. */
  public void load(@Nullable Disk disk) throws IOException {
    CacheListener serving = requireNonNull(listener, "start must be called before load");
    if (disk != null) {
      var buffers = new WriteBuffers(heap.account());
      var context =
          new PersistenceContext(script, background, clock, buffers, onFailure, this::onDurable);
      Persistence active =
          new Persistence(disk, config.durability(), role.snapshotSource(), context);
      active.skipUnsupportedImports(config.skipsUnsupportedImports());
      persistence = active;
      replay(active, serving);
      journal.attach(active, engine.databases());
      saves.attach(active, durabilityQueue);
      process.attach(
          active,
          new PersistenceInfo(active, engine::changes, saves::isScheduled, engine.databases()),
          new LogLoader(active, EntryMemory.unlimited(config.memory()), clock, randomness, heap));
    } else {
      Checks.argument(!config.durability().appendOnly(), "the append-only log requires a disk");
    }
    CommandLimits.apply(limits, heap, role, persistence);
    memory.applyLimit();
    process.attach(serving);
    parameters.set(config);
    parameters.bind(serving);
    if (disk != null && persistence != null) {
      TextFiles texts = new TextFiles(disk);
      process.attach(texts);
      parameters.directory(disk.place(), persistence);
      parameters.bind(persistence, saves::setAppendOnly);
      texts.restore(engine);
      parameters.password(config);
    }
    repeat(this::everySecond, 0, 1000);
    ClientMemory clients = new ClientMemory(engine, serving, heap);
    repeat(() -> checkClients(clients), CLIENT_CHECK_MS, CLIENT_CHECK_MS);
    timer.read();
    timer.schedule();
    role.loaded(persistence);
    storeLock.refresh();
  }

  private void checkClients(ClientMemory clients) {
    timer.read(); // Detects a jump of the clock while no client sends requests.
    if (clients.enforce() || timer.needsScheduling()) {
      tick(); // Sends the invalidation messages, and sets the alarm.
    }
    restrictsAccess =
        (role instanceof ClusterLoop cluster && !cluster.node().router().hasClusterSettings())
            || new EngineAccess(engine).restrictsAccess();
  }

  private void repeat(Runnable task, long firstMs, long everyMs) {
    loop.scheduleAtFixedRate(
        () -> script.runOrDefer(task), firstMs, everyMs, TimeUnit.MILLISECONDS);
  }

  /** Returns whether a newly enabled append-only log still waits for its base snapshot. */
  public boolean isLogStarting() throws IOException {
    return DiskStates.isLogStarting(persistence);
  }

  /** Replays the stored requests without a memory limit. The first tick evicts any excess. */
  private void replay(Persistence from, CacheListener serving) throws IOException {
    store.maxBytes(0);
    process.replaying(true);
    role.replay(from, memory::check, serving::serveOtherClients);
    process.replaying(false);
    store.maxBytes(config.memory().maxBytes());
  }

  @Override
  public void opened(Connection connection) {
    if (!script.isBusy()) {
      storeLock.locked(() -> engine.databases().now(timer.read()));
    }
    Outbox outbox = new ConnectionOutbox(connection, this::isWaiting);
    connection.attach(role.open(connection, outbox));
  }

  @Override
  public boolean request(Connection connection, Arguments arguments) {
    if (!connection.isBackToBack()) {
      timer.read();
    }
    commands++;
    storeLock.lock();
    engine.timeFrom(connection.isBackToBack() ? lastEndNanos : CacheEngine.UNKNOWN_TIME);
    try {
      return role.request(client(connection), arguments, connection.reply(), timer.lastMs())
          && !isWaiting(connection);
    } finally {
      lastEndNanos = engine.timeFrom(CacheEngine.UNKNOWN_TIME);
      storeLock.unlock();
    }
  }

  private boolean isWaiting(Connection connection) {
    return saves.isWaiting(connection) || logWaits.isWaiting(connection);
  }

  @Override
  public boolean mayTakeLong(Connection connection, Arguments arguments) {
    return !script.isBusy() && engine.runsScript(client(connection), arguments);
  }

  /**
   * Returns whether a connection must be suspended while a script is busy. This applies to the
   * script's own connection, and to any connection whose replies wait for the append-only log. The
   * log cannot be written now, because it would get only part of the script's changes.
   */
  private boolean mustFreeze(Connection connection) {
    return connection == requester()
        || connection.isRunning()
        || (connection.reply().length() > 0 && persistence != null && persistence.holdsReplies());
  }

  @Override
  public void prefetch(Connection connection, Arguments keys, Arguments members) {
    engine.prefetch(client(connection), keys, members);
  }

  @Override
  public boolean burstEnds(Connection connection) {
    if (script.isBusy()) {
      return true;
    }
    engine.endBatch();
    timer.schedule();
    Persistence active = persistence;
    boolean safe = active == null || active.settle();
    if (saves.holdsReplies(connection)) {
      return false;
    }
    if (active == null || safe) {
      return true;
    }
    durabilityQueue.add(connection::release, active.appended());
    return false;
  }

  @Override
  public boolean owesReplies(Connection connection) {
    return connection.attachment() instanceof Client client && role.owesReplies(client);
  }

  @Override
  public void closed(Connection connection) {
    script.runOrDefer(() -> {
      role.close(client(connection));
      saves.remove(connection);
      logWaits.remove(connection);
    });
  }

  /** Returns the connection whose request is running, or null for an in-process client. */
  private @Nullable Connection requester() {
    Outbox outbox = engine.current().session().outbox();
    if (outbox instanceof ConnectedClient routed) {
      outbox = routed.connection();
    }
    return outbox instanceof ConnectionOutbox direct ? direct.connection() : null;
  }

  private static Client client(Connection connection) {
    if (connection.attachment() instanceof Client client) {
      return client;
    }
    throw new IllegalStateException("the connection has no client");
  }

  /** Opens an in-process client for a database. May be called from any thread. */
  public Inside inside(int database) {
    Checks.argument(
        role instanceof Standalone, "a cluster node does not support in-process clients");
    InProcessClient client = new InProcessClient(inProcess, database);
    return new Inside(client::ask, client::close);
  }

  /** Lets other threads use a standalone node. Call this at most once, before {@link #start}. */
  public DirectCommands share() {
    Checks.argument(role instanceof Standalone, "a cluster node cannot be embedded");
    var reads = new DirectReads(storeLock, store, engine.hotKeys(), clock);
    var direct =
        new DirectCommands(this, inProcess, storeLock, reads, script, durabilityQueue, onFailure);
    storeLock.share(direct);
    return direct;
  }

  @Override
  public boolean isShared() {
    return storeLock.isShared();
  }

  @Override
  public void exclusively(Runnable work) {
    storeLock.exclusively(work);
  }

  @Nullable Persistence persistence() {
    return persistence;
  }

  @Nullable CacheListener listener() {
    return listener;
  }

  boolean isClosed() {
    return closed;
  }

  boolean needsEarlierAlarm() {
    return timer.needsScheduling();
  }

  /** Returns the current time, which applies to the next burst of in-process requests. */
  long readClock() {
    return timer.read();
  }

  /** Called after a burst of in-process requests, which may have unblocked other clients. */
  void endInProcessBurst() {
    engine.endBatch();
    timer.schedule();
    if (listener != null) {
      listener.catchUp();
    }
  }

  /** Runs a task once all changes so far are as durable as the sync policy requires. */
  void whenDurable(Runnable task) {
    Persistence active = persistence;
    if (active == null || active.settle()) {
      task.run();
    } else {
      durabilityQueue.add(task, active.appended());
    }
  }

  /** Called after cluster messages or callers' commands, which may add replies or TTLs. */
  void flushed() {
    if (!process.isReplaying()) {
      settle();
      timer.read();
      timer.schedule();
    }
  }

  /** Sets the listener for key changes. The future completes when the listener is installed. */
  public CompletableFuture<Void> listen(KeyListener sink) {
    return inProcess.listen(sink);
  }

  private void tick() {
    script.runOrDefer(() -> {
      storeLock.locked(() -> engine.tick(timer.read()));
      role.changed();
      settle();
      timer.schedule();
    });
  }

  /** Logs changes that have no reply, such as key expirations, and sends any pending output. */
  private void settle() {
    if (persistence != null) {
      persistence.settle();
    }
    if (listener != null) {
      listener.catchUp();
    }
  }

  private void everySecond() {
    if (persistence != null) {
      persistence.everySecond();
    }
    diskState = DiskStates.of(persistence, engine);
    saves.settle();
    logWaits.settle();
    long total = allCommands();
    process.updateRates(total);
    memory.warnIfNearlyFull();
    settle();
    if (listener != null) {
      stats = Stats.of(store, listener, persistence, total);
      metrics = engine.metrics();
    }
  }

  private long allCommands() {
    return commands + inProcess.commands();
  }

  private void onDurable() {
    if (persistence != null) {
      storeLock.refresh();
      durabilityQueue.release(role.logChanged(persistence));
      logWaits.settle();
    }
  }

  /** Returns the state of the disk, at most one second old. */
  public DiskState diskState() {
    return diskState;
  }

  /** Returns whether the cache has, or may have, users or a password. Thread-safe. */
  public boolean restrictsAccess() {
    return restrictsAccess;
  }

  /** Returns the node's statistics, at most one second old. */
  public CacheStats stats() {
    return stats;
  }

  /** Returns the {@code INFO} metrics, at most one second old. */
  public ServerFigures metrics() {
    return metrics;
  }

  /**
   * Stops serving requests, makes all changes durable, and calls {@code done} on any thread.
   *
   * @param consistent whether the in-memory state is consistent; if not, no snapshot is written
   */
  public void close(boolean consistent, Runnable done) {
    closed = true;
    storeLock.refresh();
    role.stop();
    if (script.isBusy()) {
      boolean isHalfWritten = engine.hasPartialScriptWrites();
      if (isHalfWritten) {
        LOG.warn(
            "shutting down during a script: its writes are discarded, and no final snapshot is"
                + " written");
        journal.abandon();
      }
      script.abort(() -> close(consistent && !isHalfWritten, done));
      return;
    }
    inProcess.closeAll();
    Persistence active = persistence;
    if (active == null) {
      done.run();
    } else if (consistent) {
      shutdown.close(active, () -> active.close(done, onFailure));
    } else {
      active.close(done, onFailure);
    }
  }

  /** Signals a shutdown, so that a running script cannot delay it for long. Thread-safe. */
  public void ending() {
    script.ending();
  }

  /** Frees the off-heap memory of scripts. This must be the last call. */
  public void release() {
    role.stop();
    script.runOrDefer(interpreter::close);
  }

  /** Returns whether {@link #close} is writing the final snapshot. Thread-safe. */
  public boolean isSaving() {
    return shutdown.isSaving();
  }
}
