package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies events to a read model. Each batch of events is committed in one transaction, together
 * with the projection's checkpoint. After an exception, the outcome of the last commit may be
 * unknown. The caller must then create a new writer, which reloads the checkpoint.
 *
 * <p>A failed batch is split in half and retried. This bisection finds the failing event in a few
 * transactions and commits all events before it. If the event keeps failing, its stream is
 * <em>quarantined</em>: the stream's remaining events are not applied until an operator retries the
 * stream.
 */
final class ReadModelWriter implements AutoCloseable {

  private static final String ADVANCE_CHECKPOINT =
      """
      UPDATE trimaran_checkpoints SET next_position = ?
      WHERE projection = ? AND generation = ? AND part = ? AND epoch = ?
        AND next_position = ?\
      """;

  private static final int VALIDATION_TIMEOUT_SECONDS = 5;

  private final ProjectionTask task;
  private final Partition partition;
  private final InterruptibleWaits waits;
  private final Connection db;
  private final ReadModel model;
  private final Map<String, Quarantined> quarantined = new LinkedHashMap<>();
  private final Set<Quarantine.Skipped> skipped = new HashSet<>();
  private long position;

  /** Creates a writer that takes ownership of the connection and closes it in {@link #close}. */
  ReadModelWriter(ProjectionTask task, Partition partition, InterruptibleWaits waits, Connection db)
      throws SQLException {
    this.task = task;
    this.partition = partition;
    this.waits = waits;
    this.db = db;
    Ownership owner = task.owner();
    // Use the table names stored in the database instead of parsing the schema again. The release
    // that created the tables may have parsed it differently.
    List<String> tables = Tables.tableNames(db, owner.projection(), owner.generation());
    this.model = new ReadModel(db, task.context().database().dialect(db), owner, tables);
    List<Long> positions = ProjectionRegistry.positions(db, owner.projection(), owner.generation());
    if (positions.size() != partition.of()) {
      throw new FencedException(owner);
    }
    position = positions.get(partition.number());
    Quarantine.list(db, owner.projection(), owner.generation()).stream()
        .filter(stream -> partition.contains(stream.stream()))
        .forEach(stream -> quarantined.put(stream.stream(), stream));
    skipped.addAll(Quarantine.skipped(db, owner.projection()));
    db.commit();
  }

  /** Returns the first position that has not been processed. */
  long position() {
    return position;
  }

  /**
   * Applies the events and advances the checkpoint.
   *
   * @param next the new checkpoint position
   */
  void write(List<RecordedEvent> events, long next) throws SQLException, InterruptedException {
    Exception failure = attempt(events, next, null);
    if (failure != null && events.size() > 1) {
      int half = events.size() / 2;
      write(events.subList(0, half), events.get(half).position());
      write(events.subList(half, events.size()), next);
    } else if (failure != null) {
      retrySingleEvent(events.getFirst(), next, failure);
    }
  }

  /** Retries a failed event on its own, and quarantines its stream if every attempt fails. */
  private void retrySingleEvent(RecordedEvent event, long next, Exception first)
      throws SQLException, InterruptedException {
    if (task.isHandledByCurrentGeneration(event.stream(), event.position())) {
      throw new ProjectionException(Quarantine.describe(event, first), first);
    }
    Backoff backoff = task.context().options().poison();
    Exception failure = first;
    for (int failed = 1; backoff.again(failed); failed++) {
      waits.sleep(backoff.pause(failed));
      failure = attempt(List.of(event), next, null);
      if (failure == null) {
        return;
      }
    }
    var entry =
        new Quarantined(
            event.stream(),
            event.revision(),
            event.position(),
            Quarantine.describe(event, failure));
    Exception insertFailure =
        attempt(List.of(), next, connection -> Quarantine.add(connection, task.owner(), entry));
    if (insertFailure != null) {
      throw new SQLTransientException("cannot quarantine " + entry, insertFailure);
    }
    quarantined.put(event.stream(), entry);
    task.context().reporter().quarantined(task.projection().name(), entry, failure);
  }

  /** Returns one of the quarantined streams, or null if there is none. */
  @Nullable Quarantined leftOut() {
    return quarantined.isEmpty() ? null : quarantined.values().iterator().next();
  }

  /** Returns the number of quarantined streams. */
  int quarantined() {
    return quarantined.size();
  }

  /** Additional work to run in the same transaction. */
  interface TransactionStep {
    void run(Connection db) throws SQLException;
  }

  /** Resumes applying the events of a quarantined stream. */
  void resumeStream(String stream) {
    quarantined.remove(stream);
  }

  /**
   * Applies the events and advances the checkpoint in one transaction.
   *
   * @return null if the transaction committed, or the exception if an event caused the transaction
   *     to fail
   * @throws SQLException if the transaction failed for another reason
   */
  @Nullable Exception attempt(List<RecordedEvent> events, long next, @Nullable TransactionStep step)
      throws SQLException {
    try {
      commit(events, next, step);
      return null;
    } catch (FencedException e) {
      Database.rollback(db, e);
      throw e;
    } catch (Exception e) {
      boolean causedByEvent = !Dialect.isTransient(e) && db.isValid(VALIDATION_TIMEOUT_SECONDS);
      Database.rollback(db, e);
      if (!causedByEvent) {
        throw new SQLTransientException(
            "cannot write a batch to the database: " + e.getMessage(), e);
      }
      model.discard();
      return e;
    }
  }

  private void commit(List<RecordedEvent> events, long next, @Nullable TransactionStep step)
      throws Exception {
    Ownership owner = task.owner();
    task.context().database().dialect(db).setIdleTimeout(db, task.context().options().lease());
    int updatedRows =
        model.execute(
            ADVANCE_CHECKPOINT,
            next,
            owner.projection(),
            owner.generation(),
            partition.number(),
            owner.epoch(),
            position);
    if (updatedRows == 0) {
      throw new FencedException(owner);
    }
    for (RecordedEvent event : events) {
      if (!quarantined.containsKey(event.stream()) && !leftOut(event)) {
        model.beginEvent(
            event, task.isHandledByCurrentGeneration(event.stream(), event.position()));
        apply(event);
      }
    }
    model.flush();
    if (step != null) {
      step.run(db);
    }
    db.commit();
    position = next;
  }

  /**
   * Passes an event to its handler. An {@code Error} counts as a failure of the event, like an
   * exception.
   */
  private void apply(RecordedEvent event) throws Exception {
    try {
      task.projection().apply(event, task.context().events(), model);
    } catch (Error e) {
      throw new ProjectionException("the event handler threw " + e, e);
    }
  }

  private boolean leftOut(RecordedEvent event) {
    return !skipped.isEmpty()
        && skipped.contains(new Quarantine.Skipped(event.stream(), event.revision()));
  }

  @Override
  public void close() throws SQLException {
    db.close(); // every transaction has already been committed or rolled back
  }
}
