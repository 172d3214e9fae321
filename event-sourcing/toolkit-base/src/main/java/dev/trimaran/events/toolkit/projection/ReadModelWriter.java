package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.CallTimeoutException;
import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.history.History;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies events to a read model. Each batch of events is committed in one transaction, together
 * with the projection's checkpoint. After an exception, the outcome of the last commit may be
 * unknown. The caller must then create a new writer, which reloads the checkpoint.
 *
 * <p>A batch that fails in the database while other partitions may be writing is repeated alone.
 * Only a failure of that attempt counts against its events.
 *
 * <p>A failed batch is halved and retried. This bisection finds the failing event in a few
 * transactions and commits all events before it. If the event keeps failing, the writer
 * <em>stops</em>: it stores the failure, and the checkpoint stays at the event. If streams are
 * independent, the checkpoint moves on, and the event's stream is <em>quarantined</em>: its
 * remaining events are not applied until the stream is retried.
 */
final class ReadModelWriter implements AutoCloseable {
  private static final int VALIDATION_TIMEOUT_SECONDS = 5;

  /** A batch takes no further event after this time, or after a quarter of the lease. */
  private static final long MAX_BATCH_MS = 1_000;

  /**
   * Well below PostgreSQL's {@code deadlock_timeout}, for which each deadlock would otherwise last.
   */
  private static final Duration PARALLEL_LOCK_TIMEOUT = Duration.ofMillis(100);

  /** A transaction has had no effect, and another partition may have caused its failure. */
  private static final class Conflict extends Exception {
    private static final long serialVersionUID = 1;
  }

  /** Additional work to run in the same transaction. */
  interface TransactionStep {
    void run(Connection db) throws SQLException;
  }

  /** Observes the events that fail in {@link #write}. */
  interface Observer {
    void stopped(ProjectionException failure);

    default void quarantined(Quarantined entry) {}
  }

  private final ProjectionTask task;
  private final CheckpointDetails.Reading reading;
  private final Database database;
  private final Partition partition;
  private final InterruptibleWaits waits;
  private final BooleanSupplier isOwner;
  private final List<String> tables;

  /** Another partition may use this map through a kept connection. */
  private final Map<String, String> resolvedSql = new ConcurrentHashMap<>();

  private final Map<String, Quarantined> quarantined = new LinkedHashMap<>();
  private final Set<Quarantine.Skipped> skipped = new HashSet<>();

  /**
   * The events that have timed out, by position, so that the bisection does not wait for them
   * again.
   */
  private final Map<Long, CallTimeoutException> timedOut = new HashMap<>();

  /**
   * The stored failure of the event at the checkpoint, which is not in {@link #quarantined}. The
   * transaction that passes the event removes it.
   */
  private @Nullable Quarantined stop;

  /**
   * Whether this writer has tried that event. Every tenure, and so every request, tries it anew.
   */
  private boolean hasTriedStop;

  private Coverage coverage;
  private @Nullable History history;
  private int maxEvents = Read.MAX_EVENTS;

  /** Loads the checkpoint. See {@link KeepAlive} for {@code isOwner}. */
  ReadModelWriter(
      ProjectionTask task, Partition partition, InterruptibleWaits waits, BooleanSupplier isOwner)
      throws SQLException {
    this.task = task;
    this.reading = CheckpointDetails.Reading.of(task);
    this.database = task.context().database();
    this.partition = partition;
    this.waits = waits;
    this.isOwner = isOwner;
    Ownership owner = task.owner();
    try (WriteGate.Turn turn = task.gate().enter(false)) {
      WriteGate.Link link = turn.borrow(true);
      Connection db = link.db;
      try {
        // Use the table names stored in the database instead of parsing the schema again. The
        // release
        // that created the tables may have parsed it differently.
        tables = Tables.tableNames(db, owner.projection(), owner.generation());
        List<CheckpointDetails.Row> rows = CheckpointDetails.read(db, owner);
        if (rows.size() != partition.of()) {
          throw new FencedException(owner);
        }
        coverage =
            rows.get(partition.number()).coverage(task.projection().types(task.context().events()));
        history = rows.get(partition.number()).history();
        Quarantine.list(db, owner.projection(), owner.generation()).stream()
            .filter(stream -> partition.contains(stream.stream()))
            .forEach(this::remember);
        skipped.addAll(Quarantine.skipped(db, owner.projection()));
        db.commit();
      } catch (SQLException | RuntimeException | Error e) {
        try (db) {
          throw e;
        }
      }
      turn.release(link, true);
    }
  }

  private void remember(Quarantined entry) {
    if (Quarantine.isStop(entry, coverage.position())) {
      stop = entry;
    } else {
      quarantined.put(entry.stream(), entry);
    }
  }

  boolean hasIndependentStreams() {
    return task.projection().hasIndependentStreams(partition.of());
  }

  @Nullable Quarantined stop() {
    return stop;
  }

  /** Returns whether this writer has stopped, and will not try the event again. */
  boolean awaitsOperator() {
    return hasTriedStop && !task.context().options().retriesForever();
  }

  Coverage coverage() {
    return coverage;
  }

  @Nullable History history() {
    return history;
  }

  /**
   * Commits the first events of a page with the checkpoint.
   *
   * @param next the position that follows the page
   * @param known the history of the log up to at least that position
   * @return the number of events that the checkpoint has passed, which is 0 after a stop
   */
  int write(
      List<RecordedEvent> events,
      long next,
      @Nullable History known,
      CallMonitor monitor,
      Observer observer)
      throws SQLException, InterruptedException {
    history = known;
    // Events have been passed already if the response to the last commit was lost.
    while (passed(events) == 0) {
      int count = Math.min(Math.min(maxEvents, task.context().options().batch()), events.size());
      long end = count < events.size() ? events.get(count).position() : next;
      Exception failure = attemptInParallel(events.subList(0, count), end, null, monitor);
      if (failure == null) {
        maxEvents = Math.min(Read.MAX_EVENTS, 2 * maxEvents);
        break;
      } else if (count == 0) {
        throw new SQLException("cannot save the checkpoint: " + failure.getMessage(), failure);
      } else if (count == 1) {
        if (!hasTriedStop) {
          retrySingleEvent(events.getFirst(), end, failure, monitor, observer);
        }
        break;
      } else {
        maxEvents = count / 2;
      }
    }
    return passed(events);
  }

  private int passed(List<RecordedEvent> events) {
    int count = 0;
    while (count < events.size()
        && !coverage.isPending(events.get(count).type(), events.get(count).position())) {
      count++;
    }
    return count;
  }

  /** Retries a failed event on its own, and stores the failure if every attempt fails. */
  private void retrySingleEvent(
      RecordedEvent event, long next, Exception first, CallMonitor monitor, Observer observer)
      throws SQLException, InterruptedException {
    String advice = task.erasures().advice(event, task.projection());
    if (task.isHandledByCurrentGeneration(event.stream(), event.position())) {
      throw new ProjectionException(Quarantine.describe(event, first) + advice, first);
    }
    if (event.position() < coverage.position()) {
      // A retry from this event on would apply the stream's later events a second time.
      throw new ProjectionException(
          "an event that an older definition passed over has failed, so rebuild the projection: "
              + Quarantine.describe(event, first),
          first);
    }
    Options options = task.context().options();
    Backoff backoff = options.poison();
    Backoff limit = options.retriesForever() ? Options.DEFAULT.poison() : backoff;
    Exception failure = first;
    for (int failed = 1;
        limit.again(failed) && !(failure instanceof CallTimeoutException);
        failed++) {
      monitor.pause();
      waits.sleep(backoff.pause(failed));
      failure = attemptInParallel(List.of(event), next, null, monitor);
      if (failure == null) {
        return;
      }
    }
    var entry = Quarantine.entry(event, failure, monitor.personalData());
    boolean stops = options.retriesForever() || !hasIndependentStreams();
    store(entry, stops ? event.position() : next, monitor);
    timedOut.remove(event.position());
    String name = task.projection().name();
    if (stops) {
      hasTriedStop = true;
      String message = ProjectionException.describeStop(name, entry) + advice;
      Throwable cause = monitor.personalData().retained(failure, Quarantine.MAX_FAILURE_LENGTH);
      observer.stopped(new ProjectionException(message, cause));
      task.context().reporter().eventFailed(name, entry, message, failure);
    } else {
      observer.quarantined(entry);
      String message = QuarantineException.describe(name, entry) + advice;
      task.context().reporter().eventFailed(name, entry, message, failure);
    }
  }

  private void store(Quarantined entry, long next, CallMonitor monitor)
      throws SQLException, InterruptedException {
    TransactionStep replace =
        db -> {
          Quarantine.remove(db, task.owner(), entry.position());
          Quarantine.add(db, task.owner(), entry);
        };
    Exception failure = attemptInParallel(List.of(), next, replace, monitor);
    if (failure != null) {
      throw new SQLTransientException("cannot store " + entry, failure);
    }
    remember(entry);
  }

  /** Returns the quarantined streams, followed by any stop. */
  Collection<Quarantined> quarantined() {
    return stop == null
        ? quarantined.values()
        : Stream.concat(quarantined.values().stream(), Stream.of(stop)).toList();
  }

  @Nullable Quarantined quarantined(String stream) {
    return stop != null && stop.stream().equals(stream) ? stop : quarantined.get(stream);
  }

  /** Applies a stream's events before the entry's position, and omits the others. */
  void moveQuarantine(Quarantined entry) {
    quarantined.put(entry.stream(), entry);
  }

  /** Omits an event whose skip has been stored. */
  void omit(Quarantine.Skipped event) {
    skipped.add(event);
  }

  /** Resumes applying the events of a quarantined stream. */
  void resumeStream(String stream) {
    quarantined.remove(stream);
  }

  /**
   * Applies a waiting event, and moves its stream's entry if that succeeds. See {@link #attempt}.
   */
  @Nullable Exception replay(
      RecordedEvent event, Quarantined next, TransactionStep step, CallMonitor monitor)
      throws SQLException {
    Quarantined reached = Objects.requireNonNull(quarantined.put(next.stream(), next));
    try {
      Exception failure = attempt(List.of(event), coverage.readFrom(), step, monitor);
      if (failure == null) {
        reached = next;
      }
      return failure;
    } finally {
      moveQuarantine(reached);
      monitor.pause();
    }
  }

  /** Changes the quarantine or its requests in a transaction that the checkpoint fences. */
  void execute(TransactionStep step, CallMonitor monitor) throws SQLException {
    Exception failure = attempt(List.of(), coverage.readFrom(), step, monitor);
    if (failure != null) {
      throw new SQLException("cannot update the quarantine: " + failure.getMessage(), failure);
    }
  }

  /** Like {@link #attempt}, but other partitions may write at the same time. */
  private @Nullable Exception attemptInParallel(
      List<RecordedEvent> events, long next, @Nullable TransactionStep step, CallMonitor monitor)
      throws SQLException, InterruptedException {
    try (WriteGate.Turn first = enter(partition.of() == 1, monitor)) {
      checkNotClosed(first);
      Exception failure = attemptIn(first, events, next, step, monitor);
      if (!(failure instanceof Conflict)) {
        return failure;
      }
      monitor.pause();
      try (WriteGate.Turn second = task.gate().enterAgain(first)) {
        checkNotClosed(second);
        failure = attemptIn(second, events, next, step, monitor);
        if (failure == null) {
          task.gate().recordConflict(first);
        }
        return failure;
      }
    }
  }

  private WriteGate.Turn enter(boolean alone, CallMonitor monitor) {
    monitor.pause(); // Waiting for a turn is not a hung call.
    return task.gate().enter(alone);
  }

  /** Closing waits for the running batches, but not for the batches that are queued behind them. */
  private void checkNotClosed(WriteGate.Turn turn) throws InterruptedException {
    if (turn.hasWaited()) {
      waits.sleep(Duration.ZERO);
    }
  }

  /**
   * Applies events and advances the checkpoint in one transaction, while no other partition writes.
   * If the events are slow, it ends after the first of them.
   *
   * @return null if the transaction committed, or the exception if an event caused the transaction
   *     to fail
   * @throws SQLException if the transaction failed for another reason
   */
  private @Nullable Exception attempt(
      List<RecordedEvent> events, long next, @Nullable TransactionStep step, CallMonitor monitor)
      throws SQLException {
    try (WriteGate.Turn turn = enter(true, monitor)) {
      return attemptIn(turn, events, next, step, monitor);
    }
  }

  private @Nullable Exception attemptIn(
      WriteGate.Turn turn,
      List<RecordedEvent> events,
      long next,
      @Nullable TransactionStep step,
      CallMonitor monitor)
      throws SQLException {
    monitor.checkNotAbandoned();
    var batch = new CheckedBatch(events, this::isOmitted, monitor.held(), partition, true);
    Exception failure = transact(turn, batch, next, step, monitor);
    if (failure instanceof CheckedBatch.Expired) {
      batch = new CheckedBatch(events, this::isOmitted, monitor.held(), partition, false);
      failure = transact(turn, batch, next, step, monitor);
    }
    return failure;
  }

  private @Nullable Exception transact(
      WriteGate.Turn turn,
      CheckedBatch batch,
      long next,
      @Nullable TransactionStep step,
      CallMonitor monitor)
      throws SQLException {
    WriteGate.Link link;
    try {
      link = turn.borrow(false);
    } catch (SQLException e) {
      if (turn.lackedConnection()) {
        return new Conflict();
      }
      throw e;
    }
    Connection db = link.db;
    Dialect dialect = database.dialect(db);
    ReadModel rows = modelOf(link, dialect);
    rows.setParallel(!turn.isAlone());
    boolean isCommitting = false;
    boolean isReusable = false;
    monitor.onAbandon(() -> turn.abort(link, dialect));
    try (var keepAlive = new KeepAlive(db, task.context().options().lease(), isOwner)) {
      if (dialect == Dialect.POSTGRESQL) {
        keepAlive.schedule();
      }
      var update =
          new CheckpointUpdate(
              task, partition.number(), turn.isAlone() ? null : PARALLEL_LOCK_TIMEOUT);
      Coverage after = apply(rows, update, batch, next, monitor);
      removeStopBefore(after.position(), db);
      if (step != null) {
        step.run(db);
      }
      renewOnSqlite(db, dialect);
      isCommitting = true;
      db.commit();
      committed(after);
      isReusable = true;
      return null;
    } catch (FencedException e) {
      Database.rollback(db, e);
      throw e;
    } catch (Exception e) {
      if (e instanceof ProjectionException failure && failure.isAboutHiddenRows()) {
        Database.rollback(db, e);
        throw failure;
      }
      boolean mayConflict =
          !turn.isAlone()
              && (isCommitting
                  ? Dialect.isRejectedCommit(e)
                  : rows.hasConflict() || Dialect.isFromDatabase(e));
      boolean mayContinue =
          (mayConflict || !Dialect.isTransient(e)) && db.isValid(VALIDATION_TIMEOUT_SECONDS);
      Database.rollback(db, e);
      monitor.checkNotAbandoned();
      if (!mayContinue) {
        throw new SQLTransientException(
            "cannot write a batch to the database: " + e.getMessage(), e);
      }
      rows.discard();
      isReusable = true;
      return mayConflict ? new Conflict() : e;
    } finally {
      monitor.onAbandon(() -> {});
      turn.release(link, isReusable);
    }
  }

  private void removeStopBefore(long position, Connection db) throws SQLException {
    if (stop != null && stop.position() < position) {
      Quarantine.remove(db, task.owner(), stop.position());
    }
  }

  private void committed(Coverage after) {
    coverage = after;
    if (stop != null && stop.position() < after.position()) {
      stop = null;
      hasTriedStop = false;
    }
  }

  /** SQLite has a single write lock, so a transaction holds up any other renewal of the lease. */
  private void renewOnSqlite(Connection db, Dialect dialect) throws SQLException {
    if (dialect == Dialect.SQLITE && task.quarantinedPositions() == null) {
      task.context().registry().renew(db, task.owner());
    }
  }

  private ReadModel modelOf(WriteGate.Link link, Dialect dialect) {
    ReadModel rows = link.model;
    if (rows == null) {
      rows = new ReadModel(link.db, dialect, task.owner(), tables, resolvedSql);
      link.model = rows;
    }
    return rows;
  }

  private Coverage apply(
      ReadModel rows, CheckpointUpdate update, CheckedBatch batch, long next, CallMonitor monitor)
      throws Exception {
    Duration lease = task.context().options().lease();
    Coverage after = coverage.advance(next);
    boolean needsAllRows = !batch.events().isEmpty() && !task.projection().allowsHiddenRows();
    List<String> checked = needsAllRows ? tables : List.of();
    update.execute(rows, coverage.position(), after.position(), details(after), checked);
    long endMs = monitor.nowMs() + Math.min(MAX_BATCH_MS, lease.toMillis() / 4);
    int applied = 0;
    for (RecordedEvent event : batch.events()) {
      if (!isOmitted(event)) {
        RecordedEvent current = batch.current(event);
        if (current == null || (begin(event, monitor) > endMs && applied > 0)) {
          Coverage reached = coverage.advance(event.position());
          update.execute(rows, after.position(), reached.position(), details(reached), List.of());
          after = reached;
          break;
        }
        rows.beginEvent(
            current, task.isHandledByCurrentGeneration(event.stream(), event.position()));
        call(current, rows, monitor);
        applied++;
      }
    }
    rows.flush();
    return after;
  }

  private long begin(RecordedEvent event, CallMonitor monitor) {
    CallTimeoutException earlier = timedOut.isEmpty() ? null : timedOut.get(event.position());
    if (earlier != null) {
      throw earlier;
    }
    try {
      return monitor.begin(event.stream(), event.position());
    } catch (CallTimeoutException e) {
      timedOut.put(event.position(), e);
      throw e;
    }
  }

  private CheckpointDetails details(Coverage reached) {
    return CheckpointDetails.of(reached, history, reading);
  }

  /** Passes an event to its handler. An {@code Error} counts as a failure of the event. */
  private void call(RecordedEvent event, ReadModel rows, CallMonitor monitor) throws Exception {
    try {
      boolean hadData = task.projection().apply(event, task.context().events(), rows, monitor);
      if (!hadData) {
        task.erasures().add(event);
      }
    } catch (Exception e) {
      throw e;
    } catch (Throwable e) {
      throw new ProjectionException(
          "the event handler threw " + FailureText.of(e, Quarantine.MAX_FAILURE_LENGTH), e);
    }
  }

  private boolean isOmitted(RecordedEvent event) {
    Quarantined stream = quarantined.get(event.stream());
    return (stream != null && stream.position() <= event.position())
        || (!skipped.isEmpty()
            && skipped.contains(new Quarantine.Skipped(event.stream(), event.revision())));
  }

  @Override
  public void close() throws SQLException {
    task.gate().closeIdleConnections();
  }
}
