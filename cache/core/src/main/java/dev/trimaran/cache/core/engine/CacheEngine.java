package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.acl.AclCommands;
import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.cache.core.commands.connection.ConnectionCommands;
import dev.trimaran.cache.core.commands.lease.LeaseCommands;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.pubsub.PubSubCommands;
import dev.trimaran.cache.core.commands.script.Libraries;
import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.core.commands.script.ScriptCommands;
import dev.trimaran.cache.core.commands.server.Counters;
import dev.trimaran.cache.core.commands.server.ObservationCommands;
import dev.trimaran.cache.core.commands.server.Parameters;
import dev.trimaran.cache.core.commands.server.ServerCommands;
import dev.trimaran.cache.core.commands.server.ServerContext;
import dev.trimaran.cache.core.commands.server.ServerMetrics;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandTable;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.PeriodicTask;
import dev.trimaran.cache.core.commands.topkeys.HotKeys;
import dev.trimaran.cache.core.commands.topkeys.TopKeyCommands;
import dev.trimaran.cache.core.commands.tracking.Tracking;
import dev.trimaran.cache.core.commands.tracking.TrackingCommands;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.notification.KeyChanges;
import dev.trimaran.cache.core.notification.KeyspaceEvents;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Sessions;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.keyspace.MaintainedDatabases;
import dev.trimaran.cache.core.store.keyspace.StoreListener;
import dev.trimaran.cache.core.store.packed.TableMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded cache. The engine runs client requests in the order in which they are passed
 * in, and takes the current time as an argument. It has no socket, clock or file of its own; the
 * surrounding code that provides these resources is called the <i>shell</i>. Push messages and the
 * replies to blocked requests are written to the client's {@link Outbox}. Changes to the data are
 * written to the {@link Journal}.
 */
public final class CacheEngine {

  /** In place of a reading of the monotonic clock. */
  public static final long UNKNOWN_TIME = Long.MIN_VALUE;

  private static final int MAX_EXPIRED_PER_TICK = 200;
  private static final int MAX_EVICTION_STEPS = 1000;
  private final MaintainedDatabases databases;
  private final Journal journal;
  private final CommandTable table;
  private final Dispatcher dispatcher;
  private final Changes changes;
  private final Watches watches;
  private final PausedRequests pauses;
  private final PubSub pubSub = new PubSub();
  private final Sessions sessions = new Sessions();
  private final Tracking tracking;
  private final Settings settings = new Settings();
  private final Users users;
  private final CommandObserver observer;
  private final CommandChecks checks;
  private final Runner runner;
  private final ScriptRun scriptRun;
  private final Libraries libraries;
  private final ServerContext server;
  private @Nullable Client current;
  private long nextClientId = 1;

  /**
   * Creates an engine.
   *
   * @param store a function that creates the databases; its argument is the listener to which the
   *     databases must report expired and evicted keys
   * @param table all commands except those that the engine registers itself
   * @param limits the same limits that were used to create {@code table}
   */
  public CacheEngine(
      Function<StoreListener, MaintainedDatabases> store,
      CommandTable table,
      ValueLimits limits,
      EngineContext context) {
    journal = context.journal();
    changes = new Changes(store, table, journal, sessions, pubSub, limits);
    databases = changes.databases;
    watches = changes.watches;
    tracking = changes.tracking;
    this.table = table;
    dispatcher = new Dispatcher(table);
    users = new Users(table, limits);
    checks =
        new CommandChecks(
            databases,
            limits,
            users,
            settings,
            context.process(),
            () -> changes.otherNodes.growthAdvice());
    Parameters.register(settings, databases, limits);
    limits.replaying(() -> changes.replicating || context.process().isReplaying());
    EngineParameters.register(settings, changes.events, users);
    observer = new CommandObserver(context, settings, databases, limits);
    EngineParameters.register(settings, changes.leases, tracking, observer.hotKeys);
    LeaseInfo.register(observer.counters, changes.leases);
    HotKeyInfo.register(observer, databases);
    changes.observe(observer);
    runner = new Runner(context, changes, observer, users);
    scriptRun = new ScriptRun(this, dispatcher, checks, context, limits);
    EngineParameters.register(settings, scriptRun, context.interpreter());
    libraries = new Libraries(context.interpreter(), new TableMemory(limits));
    ScriptCache scripts = new ScriptCache(context.interpreter(), limits);
    pauses = new PausedRequests(scripts, libraries);
    server =
        new ServerContext(
            databases,
            table,
            sessions,
            settings,
            pubSub,
            tracking,
            observer.counters,
            context.process(),
            new ServerContext.Scripts(scripts, libraries, context.interpreter()));
    register();
  }

  private void register() {
    Transactions.register(table, this, users);
    ConnectionCommands.register(
        table,
        new ClientActions(this, users, pauses),
        sessions,
        TrackingCommands.of(tracking, sessions, () -> current().tracker));
    ServerCommands.register(table, server);
    ObservationCommands.register(table, observer.slowlog, observer.latencies, observer.monitors);
    AclCommands.register(table, users, new Revocations(sessions, pubSub), server);
    PubSubCommands.register(table, pubSub, this::current);
    ScriptCommands.register(table, server.scripts().cache(), libraries, scriptRun);
    LeaseCommands.register(table, changes.leases);
    TopKeyCommands.register(table, observer.hotKeys, observer.bigKeys);
  }

  /** Returns the statistics for monitoring. */
  public ServerFigures metrics() {
    return ServerMetrics.of(server);
  }

  /** Returns the configuration parameters. The shell adds its own parameters to them. */
  public Settings settings() {
    return settings;
  }

  public Databases databases() {
    return databases;
  }

  /** Returns the function libraries, which snapshots store along with the keys. */
  public Libraries libraries() {
    return libraries;
  }

  /** Returns whether a request would run a script, and could therefore take arbitrarily long. */
  public boolean runsScript(Client client, Arguments request) {
    byte first = request.length(0) == 0 ? 0 : Word.upper(request.array()[request.offset(0)]);
    if (first != 'E' && first != 'F') {
      return false;
    }
    CommandSpec spec = table.find(request.array(), request.offset(0), request.length(0));
    return spec != null && client.runsMatching(spec, CommandSpec::runsScript);
  }

  /**
   * Returns whether a script is running and has already executed a write. In that state, the data
   * contains only some of the script's changes.
   */
  public boolean hasPartialScriptWrites() {
    return scriptRun.hasWritten();
  }

  /** Returns the interface through which the cluster uses this engine. */
  public RoutedEngine routed() {
    return new RoutedEngine(this, changes);
  }

  /** Returns the fields and sections of {@code INFO}. The shell adds its own fields to them. */
  public Counters counters() {
    return observer.counters;
  }

  /** Returns the statistics of the most frequently accessed keys. */
  public HotKeys hotKeys() {
    return observer.hotKeys;
  }

  /**
   * Returns whether every read must be passed to {@link #request}, because {@code CLIENT PAUSE} may
   * have to delay it or {@code MONITOR} has to report it.
   */
  public boolean interceptsReads() {
    return databases.frozen() || !observer.monitors.isEmpty();
  }

  /** Counts calls of a command that the shell has answered itself, in less than a microsecond. */
  public void countCalls(String command, long calls) {
    dispatcher.find(Arguments.of(command)).stats().recordCalls(calls, 0);
    observer.counters.countCommands(calls);
  }

  /** Returns the number of changes to the data since startup. */
  public long changes() {
    return runner.changes();
  }

  /** Registers a new client, with database 0 selected. */
  public Client open(Outbox outbox) {
    Client client = new Client(nextClientId++, outbox);
    client.session.identity(users.defaultUser());
    client.session.authenticated(users.allowsAnonymous());
    client.session.connectedAt(databases.now());
    sessions.add(client.session);
    return client;
  }

  /** Releases the state of a client whose connection has closed. */
  public void close(Client client) {
    reset(client);
    tracking.close(client.tracker);
    sessions.remove(client.session);
    pauses.remove(client);
    if (client.blockedRequest != null) {
      runner.blocking().remove(client.blockedRequest);
    }
    client.session.retain(-client.session.retainedBytes());
  }

  /**
   * Discards a client's open transaction, cancels its subscriptions, and turns off client tracking
   * and {@code MONITOR} mode.
   */
  void reset(Client client) {
    Transactions.end(client, watches);
    tracking.disable(client.tracker);
    pubSub.removeSubscriber(client);
    observer.monitors.remove(client.session);
    client.outbox.listening(false);
  }

  /**
   * Loads the data that a client's next requests will access into the CPU cache. Normally, this
   * method prefetches the entries named by {@code keys}. If all of the requests access the same
   * collection, the caller instead lists the accessed elements in {@code members}, and this method
   * prefetches those elements.
   */
  public void prefetch(Client client, Arguments keys, Arguments members) {
    Keyspace database = databases.database(client.session.database());
    if (members.count() > 0) {
      database.prefetchMembers(keys, members);
    } else {
      database.prefetch(keys, 0, 1);
    }
  }

  /**
   * Makes the duration of the next command count from the given time, so that the commands of a
   * pipeline read the clock once instead of twice. Returns the time at which the last command since
   * the previous call has ended. Either time can be {@link #UNKNOWN_TIME}.
   */
  public long timeFrom(long startNanos) {
    return observer.timeFrom(startNanos);
  }

  /**
   * Runs one request and writes its reply. If the request blocks, its reply is written later.
   *
   * <p>This method is reentrant. When a script runs longer than {@code busy-reply-threshold}, this
   * method is called for other clients' requests while the script is still running. Such nested
   * calls do not advance the engine's time or change any key.
   */
  public void request(Client client, Arguments request, Reply reply, long nowMs) {
    if (scriptRun.isBusy()) {
      Client scriptClient = current;
      process(client, request, reply, nowMs);
      current = scriptClient;
      return;
    }
    advance(nowMs);
    tracking.begin(client.tracker);
    CommandSpec spec = process(client, request, reply, nowMs);
    observer.monitors.flushDeferred();
    tracking.end(client.tracker, client.queueing || client.postponed, spec);
    runner.serveReady();
    databases.frozen(pauses.isActive(nowMs)); // The request may have started or ended a pause.
  }

  /**
   * Reports that the wall clock has jumped by {@code ms}, which is negative for a jump backward.
   * Timeouts, pauses, loading leases and the ages of clients are durations, so they move with the
   * clock. Expiry times are absolute, and stay.
   */
  public void clockJumped(long ms) {
    runner.blocking().shift(ms);
    pauses.shift(ms);
    changes.leases.shift(ms);
    sessions.all().forEach(session -> session.shiftTimes(ms));
  }

  private void advance(long nowMs) {
    databases.now(nowMs);
    databases.frozen(pauses.isActive(nowMs));
  }

  /**
   * Checks a request and then runs, queues or postpones it. Returns the request's command, or null
   * if the command is unknown.
   */
  private @Nullable CommandSpec process(Client client, Arguments request, Reply reply, long nowMs) {
    int mark = reply.length();
    if (current != client) { // An unnecessary store costs a memory fence with G1.
      current = client;
    }
    CommandSpec spec = null;
    boolean admitted = false;
    try {
      spec = dispatcher.find(request);
      Dispatcher.check(spec, request);
      client.session.recordRequest(nowMs, spec.name());
      checks.checkUser(client, spec, request, scriptRun.busyError());
      if (!client.queuesForRemote(spec)) {
        checks.checkNode(client, spec, request);
      }
      checks.checkConnection(client, spec, request, reply);
      if (pauses.shouldPostpone(client, spec, request, nowMs)) {
        pauses.postpone(client, request);
        client.outcome = Outcome.BLOCKED;
        return spec;
      }
      admitted = true;
      client.beginRequest();
      if (client.queueing && !Transactions.runsImmediately(spec)) {
        client.enqueue(spec, request.detached());
        reply.queued();
        client.outcome = Outcome.QUEUED;
      } else {
        runner.run(client, spec, request, reply, true);
        Outcome outcome = client.isBlocked() ? Outcome.BLOCKED : Outcome.SUCCEEDED;
        if (client.outcome != outcome) {
          client.outcome = outcome;
        }
      }
    } catch (CommandException rejection) {
      client.outcome = admitted ? Outcome.FAILED : Outcome.REJECTED;
      reply.rewind(mark);
      CommandException error = admitted ? rejection : onRejected(client, spec, request, rejection);
      observer.counters.countError(error.text());
      reply.refused(error);
    }
    client.finishRequest(spec, reply, mark);
    return spec;
  }

  /**
   * Performs the local processing of a request that will not run on this node. If {@code error} is
   * not null, the request is rejected with that error. Returns whether the request passed the
   * checks and may be forwarded to another node.
   */
  boolean handleRemote(
      Client client, Arguments request, Reply reply, long nowMs, @Nullable CommandException error) {
    CommandSpec spec = dispatcher.find(request);
    int mark = reply.length();
    boolean admitted = false;
    tracking.begin(client.tracker);
    try {
      client.session.recordRequest(nowMs, spec.name());
      checks.checkUser(client, spec, request, null);
      checks.checkConnection(client, spec, request, reply);
      if (error != null) {
        throw error;
      }
      admitted = true;
      track(client, spec, request);
      if (client.queueing) {
        client.queue.forEach(queued -> track(client, queued.spec(), queued.request()));
        Transactions.end(client, watches);
      }
    } catch (CommandException rejection) {
      CommandException aborted = onRejected(client, spec, request, rejection);
      // Send a redirection such as MOVED unchanged, rather than wrapped in EXECABORT, because
      // cluster clients must recognize it.
      CommandException process = rejection == error ? rejection : aborted;
      observer.counters.countError(process.text());
      reply.refused(process);
    }
    client.finishRequest(spec, reply, mark);
    tracking.end(client.tracker, client.queueing, spec);
    return admitted;
  }

  private void track(Client client, CommandSpec spec, Arguments request) {
    if (spec.is(Flag.READONLY) || spec.runsScript()) {
      tracking.read(client.tracker, spec, request);
    }
  }

  /**
   * Handles a request that was rejected before it ran, and returns the error to send. If a
   * transaction is open, it is marked to fail at {@code EXEC}. If the rejected request is {@code
   * EXEC} itself, the transaction is discarded.
   */
  private CommandException onRejected(
      Client client, @Nullable CommandSpec spec, Arguments request, CommandException rejection) {
    client.queueingFailed |= client.queueing;
    if (rejection == Dispatcher.HTTP_ERROR) {
      client.session.close();
    }
    if (spec != null) {
      spec.stats().recordRejection();
    }
    return request.is(0, Transactions.EXEC)
        ? Transactions.abort(client, watches, rejection)
        : rejection;
  }

  Runner runner() {
    return runner;
  }

  /**
   * Returns the client whose request is running. This may differ from the client that most recently
   * sent a request, because a request postponed by {@code CLIENT PAUSE} runs later.
   */
  public Client current() {
    return Objects.requireNonNull(current, "no request is running");
  }

  /**
   * Removes expired keys, evicts keys while the store is above its memory limit, replies to blocked
   * requests that have timed out, and runs the requests that {@code CLIENT PAUSE} postponed. Each
   * call does a limited amount of work. If work remains, {@link #nextTick} returns a time that is
   * not in the future, so that this method is called again immediately.
   */
  public void tick(long nowMs) {
    advance(nowMs);
    databases.expire(MAX_EXPIRED_PER_TICK);
    databases.shrink(MAX_EVICTION_STEPS);
    for (PeriodicTask task : periodicTasks()) {
      task.run(databases, changes, MAX_EXPIRED_PER_TICK);
    }
    runner.timeOut(nowMs);
    runner.serveReady();
    resume(nowMs);
    endBatch();
  }

  /**
   * Marks the end of a batch of requests, and sends the invalidation messages that client tracking
   * has collected during the batch.
   */
  public void endBatch() {
    tracking.endBatch();
  }

  /** Runs the requests that {@code CLIENT PAUSE} has delayed. */
  private void resume(long nowMs) {
    for (Map.Entry<Client, Arguments> held : pauses.takeReady(nowMs)) {
      Client client = held.getKey();
      client.postponed = false;
      request(client, held.getValue(), client.outbox.reply(), nowMs);
      client.outbox.wrote();
      if (!client.isBlocked()) {
        client.outbox.unblocked();
      }
    }
  }

  /** Returns the time at which {@link #tick} next has work to do, or {@link Keyspace#NO_EXPIRY}. */
  public long nextTick() {
    if (databases.needsShrinking()) {
      return databases.now();
    }
    long pauseEnd = pauses.nextDeadline(databases.frozen());
    long waitDeadline = PeriodicTask.earlier(runner.blocking().nextDeadline(), pauseEnd);
    long next = PeriodicTask.earlier(databases.nextDeadline(), waitDeadline);
    for (PeriodicTask task : periodicTasks()) {
      next = PeriodicTask.earlier(next, task.nextDeadline());
    }
    return next;
  }

  /**
   * Returns the periodic tasks that may run. The list is empty during {@code CLIENT PAUSE}, because
   * the tasks modify data.
   */
  private List<PeriodicTask> periodicTasks() {
    return databases.frozen() ? List.of() : table.periodicTasks();
  }

  /** Returns the table of {@code CLIENT TRACKING}, whose size the shell limits. */
  public Tracking tracking() {
    return tracking;
  }

  /** Returns the publisher of keyspace events. */
  public KeyspaceEvents events() {
    return changes.events;
  }

  /** Returns the component that reports key changes to a listener. */
  public KeyChanges keyChanges() {
    return changes.keyChanges;
  }

  void nextClientId(long id) {
    nextClientId = id;
  }

  Dispatcher dispatcher() {
    return dispatcher;
  }

  ScriptCache scripts() {
    return server.scripts().cache();
  }

  ScriptRun scriptRun() {
    return scriptRun;
  }

  PausedRequests pauses() {
    return pauses;
  }

  Sessions sessions() {
    return sessions;
  }

  PubSub pubSub() {
    return pubSub;
  }

  OtherNodes otherNodes() {
    return changes.otherNodes;
  }

  CommandObserver observer() {
    return observer;
  }

  Users users() {
    return users;
  }

  Watches watches() {
    return watches;
  }

  Journal journal() {
    return journal;
  }
}
