package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.base.Checks;
import dev.trimaran.base.reflect.TypeCaches;
import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * An {@link EventLog} in a PostgreSQL database, which any number of processes can share.
 *
 * <pre>{@code
 * var store = EventStore.over(PostgresEventLog.open(dataSource), JsonEvents.of(BankEvent.class));
 * }</pre>
 *
 * <p>Each call borrows a connection, so the data source should be a pool. It must not be
 * transaction-aware: a connection with an open transaction is rejected. The application provides
 * the PostgreSQL JDBC driver. System streams and stream settings other than {@code $maxCount} and
 * {@code $tb} are rejected as {@link EventLogException.Kind#INVALID}.
 *
 * <p>Concurrent appends, and concurrent reads of streams, share the connection of one of their
 * threads. The data source must therefore not choose a database or role by thread: open one log for
 * each tenant's database. Reads are not shared if the events have row-level security.
 *
 * <p>While subscribers wait, the log uses one connection for {@code LISTEN}. They also poll, which
 * suffices behind a pooler such as PgBouncer, or when the pool has no connection to spare.
 *
 * <p>Snapshots and checkpoints limit their streams with {@code $maxCount}. Stream reads omit older
 * events at once. Subscribers, conditions and retries still see those events for ten minutes, and
 * then later writes remove their rows. To change that time, run {@code UPDATE trimaran.event_log
 * SET retention = '1 hour'}. Keep it longer than twice the {@linkplain Builder#timeout timeout}.
 *
 * <p>A query is slow if all of its tags and types are common but seldom occur together. As the
 * condition of an append, such a query also blocks other writers.
 */
public final class PostgresEventLog implements EventLog {

  /** The schema that holds the log unless {@link Builder#schema} names another. */
  public static final String DEFAULT_SCHEMA = "trimaran";

  /**
   * The position of the first event. Lower positions stay free for the user accounts of a Trimaran
   * store, so that an import into that store can preserve every position.
   */
  public static final long FIRST_POSITION = 100;

  private static final String TOOLKIT = "dev.trimaran.events.toolkit.";

  private final Schema schema;
  private final Duration lockTimeout;
  private final Duration timeout;
  private final Connections connections;
  private final Wakeups wakeups;
  private final GroupCommit commits;
  private final SharedReads reads;
  private final HighWaterMark mark;
  private final OwnTransactions transactions;
  private final Timestamps timestamps;
  private final LockWaits lockWaits = new LockWaits();
  private final boolean isDisposable;

  /** The names of the log in its database, and of this instance. */
  private volatile List<String> endpoints = List.of();

  /** The JDBC URL without its parameters, and the user. */
  private volatile String address = "";

  private volatile Supplier<Optional<EventLog>> currentTransaction = Optional::empty;

  private PostgresEventLog(Builder builder) {
    schema = new Schema(builder.schema.name());
    connections = new Connections(builder.dataSource, schema, builder.timeout, builder.lockTimeout);
    mark = new HighWaterMark(schema);
    transactions = new OwnTransactions(schema);
    timestamps = new Timestamps(schema, builder.clock);
    isDisposable = builder.isDisposable;
    lockTimeout = builder.lockTimeout;
    timeout = builder.timeout;
    wakeups = new Wakeups(connections, schema, builder.pollInterval);
    commits = new GroupCommit(connections, schema, mark, lockWaits, lockTimeout, timeout);
    reads = new SharedReads(connections, schema, mark, timeout);
    boolean createsSchema = builder.createSchema;
    connections.beforeFirstRequest(connection -> prepare(connection, createsSchema));
  }

  private boolean prepare(Connection connection, boolean createsSchema) throws SQLException {
    schema.prepare(connection, createsSchema);
    String name = Resets.nameOf(connection, schema);
    endpoints = List.of(name, name + "/" + UUID.randomUUID());
    address = addressOf(connection);
    return true;
  }

  private static String addressOf(Connection connection) throws SQLException {
    DatabaseMetaData server = connection.getMetaData();
    String url = String.valueOf(server.getURL());
    return url.split("\\?", 2)[0] + " " + server.getUserName();
  }

  /** Opens the log with the default settings, as {@link Builder#open} does. */
  public static PostgresEventLog open(DataSource dataSource) {
    return builder(dataSource).open();
  }

  /** Returns a builder with the default settings. */
  public static Builder builder(DataSource dataSource) {
    return new Builder(Objects.requireNonNull(dataSource, "dataSource"));
  }

  /** Returns the SQL script that creates a log in the given schema, for a tool such as Flyway. */
  public static String schemaSql(String schema) {
    return new Schema(schema).script();
  }

  /**
   * Returns the SQL script that replaces the functions of an existing log with this release's. It
   * can run while applications use the log, and never replaces newer functions.
   */
  public static String migrationSql(String schema) {
    return new Schema(schema).migration();
  }

  /**
   * Returns a view of this log that reads and appends in the connection's current transaction. Its
   * events become durable and visible when the caller commits, and a rollback leaves no trace.
   *
   * <p>An append blocks all other writers until the transaction ends, so append last. Other writers
   * fail after their {@linkplain Builder#lockTimeout lock timeout}, and PostgreSQL ends a
   * transaction that then stays idle for the {@linkplain Builder#timeout timeout}. An append that
   * is rejected or times out leaves the transaction usable.
   *
   * <p>Until then, this thread fails at once if it appends outside the transaction, or awaits the
   * new events. The view is not thread-safe, cannot wait for events, and never closes the
   * connection.
   *
   * <p>An instance may not notice that a failover lost events which it saw only through such a
   * view. This happens if new events have already reused their positions.
   *
   * @param connection a connection to this log's database, with auto-commit off and the isolation
   *     level {@code READ COMMITTED}
   */
  public EventLog inTransaction(Connection connection) {
    connections.checkOpen();
    return new TransactionLog(
        Objects.requireNonNull(connection, "connection"),
        schema,
        mark,
        transactions,
        timestamps,
        lockWaits,
        lockTimeout,
        timeout);
  }

  /**
   * Adds a listener that receives, on the appending thread, how long each append has waited for
   * other writers. That includes this instance's earlier appends, and the fraction of a millisecond
   * in which the server inserts the events, but not the commit.
   */
  public void reportLockWaitsTo(Consumer<Duration> listener) {
    lockWaits.add(listener);
  }

  /**
   * Makes the application's calls join the transaction of their thread.
   *
   * @param current returns a view of that transaction, if there is one
   * @hidden for the Spring Boot starter
   */
  public void joinTransactions(Supplier<Optional<EventLog>> current) {
    currentTransaction = current;
  }

  /**
   * Returns the view of the transaction that this thread's calls join, or else this log.
   *
   * @hidden for {@code EventStore}
   */
  public EventLog current() {
    return currentTransaction.get().orElse(this);
  }

  /**
   * Returns whether this log borrows its connections from a data source.
   *
   * @hidden for the Spring Boot starter
   */
  public boolean borrowsFrom(Object dataSource) {
    return connections.dataSource().equals(dataSource);
  }

  /**
   * Returns whether a connection has the same server, database and user as this log.
   *
   * @hidden for the Spring Boot starter
   */
  public boolean hasDatabaseOf(Connection connection) {
    try {
      return address.equals(addressOf(connection));
    } catch (SQLException e) {
      return false; // A broken connection cannot commit anything.
    }
  }

  /**
   * Returns the transaction that a direct call of the application joins. The toolkit asks for the
   * {@link #current} view where it wants one. Its workers never do, although some of their reads
   * and writes run on the application's threads.
   */
  private Optional<EventLog> joined() {
    return currentTransaction.get().filter(view -> !isCalledByToolkit());
  }

  private static boolean isCalledByToolkit() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .filter(name ->
                    !name.startsWith("java.") && !name.equals(PostgresEventLog.class.getName()))
                .limit(1)
                .anyMatch(name -> name.startsWith(TOOLKIT)));
  }

  @Override
  public AppendResult append(Append append) {
    return joined().map(view -> view.append(append)).orElseGet(() -> appendAndCommit(append));
  }

  private AppendResult appendAndCommit(Append append) {
    Restrictions.check(append);
    if (mark.isAhead(append.condition()) || transactions.mayHoldLock()) {
      connections.query(connection -> {
        transactions.checkLockIsReleased(connection);
        mark.checkReached(connection, append.condition());
        return true;
      });
    }
    wakeups.beginAppend();
    try {
      AppendResult result = connections.retrying(true, inDoubt -> attempt(append, inDoubt));
      if (result instanceof AppendResult.Written written) {
        observe(append, written);
      }
      return result;
    } finally {
      wakeups.endAppend();
    }
  }

  private void observe(Append append, AppendResult.Written written) {
    if (!written.repeated()) {
      append.writes().reversed().stream()
          .filter(write -> !write.events().isEmpty())
          .findFirst()
          .ifPresent(last -> mark.observe(written.position(), last.events().getLast().id()));
    }
    wakeups.committed(written.position());
  }

  private AppendResult attempt(Append append, boolean inDoubt) throws SQLException {
    AppendResult result =
        timestamps.areFromServer()
            ? commits.append(append)
            : connections.use(connection -> appendAndStamp(connection, append));
    if (inDoubt
        && result instanceof AppendResult.Refused(var violations)
        && violations.stream().allMatch(PostgresEventLog::isPremature)) {
      throw new EventLogException(
          EventLogException.Kind.INDEFINITE,
          "the stream has not reached the expected revision, but an attempt whose "
              + "connection was lost may still arrive and succeed; retry with the same event "
              + "IDs");
    }
    return result;
  }

  private AppendResult appendAndStamp(Connection connection, Append append) throws SQLException {
    var call = new AppendCall(List.of(append));
    try {
      return Connections.transaction(
          connection,
          same ->
              timestamps.apply(
                  same, append, call.execute(same, schema, mark, lockTimeout, false).getFirst()));
    } finally {
      lockWaits.report(call.lockWaitNanos());
    }
  }

  /** Returns whether later appends could still fulfill the expectation. */
  private static boolean isPremature(AppendResult.Violation violation) {
    return violation.expected() instanceof ExpectedRevision.Exactly(long revision)
        ? violation.actual() < revision
        : violation.expected().equals(ExpectedRevision.STREAM_EXISTS);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return Truncations.delete(joined().orElse(this), stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    Truncations.truncate(joined().orElse(this), stream, before);
  }

  /**
   * {@inheritDoc}
   *
   * <p>The old row versions remain on disk until PostgreSQL vacuums the table, and in backups.
   *
   * <p>{@code pg_stats} has no samples of event data, but it samples your own tables and expression
   * indexes. Run {@code ANALYZE} on those tables after an erasure.
   */
  @Override
  public boolean forget(String subject) {
    Restrictions.subject(subject);
    UUID request = UUID.randomUUID();
    var erasures = new Erasures(schema, lockTimeout);
    return joined()
        .map(view -> view.forget(subject))
        .orElseGet(() -> {
          boolean hadData = erase(connection -> erasures.forget(connection, request, subject));
          ErasureNotices.append(this, subject);
          return hadData;
        });
  }

  @Override
  public boolean eraseAs(String subject, List<Long> positions) {
    Restrictions.subject(subject);
    UUID request = UUID.randomUUID();
    var erasures = new Erasures(schema, lockTimeout);
    joined()
        .ifPresentOrElse(
            view -> view.eraseAs(subject, positions),
            () -> erase(connection -> erasures.eraseAs(connection, request, subject, positions)));
    return true;
  }

  /**
   * Erases the data and metadata of all deleted and truncated events, and the snapshots that end
   * with such an event. It scans the whole log in short transactions, and can be repeated after a
   * failure.
   *
   * @return the number of events and snapshots that were erased
   */
  public long scavenge() {
    long erased = 0;
    for (long next = FIRST_POSITION, last = lastPosition(); next <= last; next += Erasures.RANGE) {
      long first = next;
      erased += erase(connection -> new Erasures(schema, lockTimeout).scavenge(connection, first));
    }
    return erased;
  }

  /**
   * Deletes all events, snapshots, checkpoints and deadlines, so that a test starts with an empty
   * log. The workers of every instance of this log in this JVM restart, and their read models are
   * emptied. This instance's workers get the leases. Positions continue instead of starting again.
   * The database role needs only the privileges to read and change rows.
   *
   * @throws IllegalStateException if the log is not {@linkplain Builder#disposable disposable}
   * @throws EventLogException if the events cannot be deleted
   * @throws dev.trimaran.events.toolkit.projection.ProjectionException if a read model cannot be
   *     emptied, for example because an open transaction has read it
   */
  public void reset() {
    if (!isDisposable) {
      throw new IllegalStateException(
          "a reset deletes all events, but the database is not marked as disposable; in a test, set"
              + " trimaran.events.postgresql.disposable=true, or call disposable(true) if you build"
              + " the PostgresEventLog yourself");
    }
    List<RuntimeException> failures = new ArrayList<>();
    Connections.Work<Long> delete = same -> Resets.deleteAll(same, schema, lockTimeout);
    EventStoreResets.run(
        endpoints,
        () -> erase(connection -> Connections.transaction(connection, delete)),
        failures::add);
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  @Override
  public List<String> endpoints() {
    return endpoints;
  }

  private <T> T erase(Connections.Work<T> work) {
    return connections.retrying(
        true,
        inDoubt ->
            connections.use(connection -> {
              mark.lastPosition(connection);
              transactions.checkLockIsReleased(connection);
              T result = work.run(connection);
              // A failover that loses the erasure must not pass unnoticed.
              Pages.read(
                  connection, schema, Read.matching(EventQuery.ALL).from(Long.MAX_VALUE), mark);
              return result;
            }));
  }

  @Override
  public Page read(Read read) {
    Restrictions.check(read);
    return joined()
        .map(view -> view.read(read))
        .orElseGet(() -> connections.reading(inDoubt -> reads.read(read)));
  }

  @Override
  public boolean awaitBeyond(long position, Duration wait) throws InterruptedException {
    Checks.argument(!wait.isNegative(), "the timeout must not be negative");
    connections.checkOpen();
    if (wait.isPositive()) {
      checkCanAwait(position == Long.MAX_VALUE ? position : position + 1);
    }
    return wakeups.awaitBeyond(
        position, Timeouts.clamp(wait), () -> mark.isBeyond(position) || lastPosition() > position);
  }

  @Override
  public void checkCanAwait(long position) {
    if (transactions.mayHoldLock()) {
      connections.query(connection -> {
        if (transactions.stillHoldsLock(connection) && position > mark.lastPosition(connection)) {
          throw OwnTransactions.endlessWait();
        }
        return true;
      });
    }
  }

  private long lastPosition() {
    return connections.query(mark::lastPosition);
  }

  /** Stops listening for events and rejects further calls. The data source stays open. */
  @Override
  public void close() {
    connections.close();
    wakeups.close();
    TypeCaches.clear();
  }

  /** The settings of a log. Each duration must be between one millisecond and one day. */
  public static final class Builder {

    private final DataSource dataSource;
    private Schema schema = new Schema(DEFAULT_SCHEMA);
    private boolean createSchema = true;
    private boolean isDisposable;
    private InstantSource clock = InstantSource.system();
    private Duration lockTimeout = Duration.ofSeconds(5);
    private Duration timeout = Duration.ofSeconds(30);
    private Duration pollInterval = Duration.ofMillis(250);

    private Builder(DataSource dataSource) {
      this.dataSource = dataSource;
    }

    /** Sets the log's schema: up to 63 lowercase letters, digits and underscores. */
    public Builder schema(String name) {
      schema = new Schema(name);
      return this;
    }

    /**
     * Sets whether to create the schema and its tables if they are missing, and to replace the
     * functions of an earlier release. The default is true. Otherwise, a log with outdated
     * functions opens only after their owner has run {@link #migrationSql}.
     */
    public Builder createSchema(boolean create) {
      createSchema = create;
      return this;
    }

    /** Sets how long an append waits for another writer's transaction. The default is 5 seconds. */
    public Builder lockTimeout(Duration duration) {
      lockTimeout = checked("lockTimeout", duration);
      return this;
    }

    /**
     * Sets how long to wait for a response, in addition to the lock timeout, and how long to retry
     * after a lost connection. The default is 30 seconds. The data source has its own timeout for
     * connecting.
     */
    public Builder timeout(Duration duration) {
      timeout = checked("timeout", duration);
      return this;
    }

    /** Sets how often a subscriber polls if no notification arrives. The default is 250 ms. */
    public Builder pollInterval(Duration duration) {
      pollInterval = checked("pollInterval", duration);
      return this;
    }

    /** Sets whether a test may {@linkplain #reset delete all events}. The default is false. */
    public Builder disposable(boolean disposable) {
      isDisposable = disposable;
      return this;
    }

    /**
     * Sets a test's clock, which then timestamps the events instead of the database server. With
     * such a clock, concurrent appends do not share a commit.
     */
    public Builder clock(InstantSource source) {
      clock = Objects.requireNonNull(source, "source");
      return this;
    }

    private static Duration checked(String name, Duration duration) {
      Checks.argument(
          duration.compareTo(Duration.ofMillis(1)) >= 0
              && duration.compareTo(Duration.ofDays(1)) <= 0,
          name + " must be between 1 millisecond and 1 day, but is " + duration);
      return duration;
    }

    /**
     * Connects, checks the server's settings, and creates the log if it is missing.
     *
     * @throws EventLogException if the database is unreachable or a standby, {@code
     *     synchronous_commit} is off, or the log cannot be created or migrated, or has an
     *     unsupported format
     */
    public PostgresEventLog open() {
      PostgresEventLog log = openLazily();
      log.connections.query(connection -> true);
      return log;
    }

    /** Returns the log without connecting. Its first request does the work of {@link #open}. */
    public PostgresEventLog openLazily() {
      return new PostgresEventLog(this);
    }
  }
}
