package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.EventPayload;
import dev.trimaran.events.toolkit.worker.WorkScopes;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Task;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The adapter of a <em>live</em> projection, which handles only new events, on every instance. It
 * has no lease and no checkpoint. Each event is attempted once, in its own transaction.
 */
final class LiveProjection extends ProjectionAdapter implements Adapter.CommittingSession {

  /** A placeholder for the ownership that {@link ReadModel} requires. */
  static final Ownership NO_OWNER = new Ownership("", 0, 0, 0);

  private final HistoryReader reader;
  private volatile long position;

  LiveProjection(ProjectionContext context, Projection projection, long position) {
    super(context, projection);
    if (!projection.tables().isEmpty()) {
      throw new ProjectionException(
          "projection %s has tables, so it needs a checkpoint and cannot run live: run it async or inline"
              .formatted(projection.name()));
    }
    this.reader =
        new HistoryReader(context.log(), Read.matching(projection.query(context.events())), null);
    this.position = position;
  }

  @Override
  public Result.Observed observe() {
    return new Result.Observed("", true, 0, false, settings().types());
  }

  @Override
  public void announce() {}

  @Override
  public Adapter.Session claim() {
    return this;
  }

  @Override
  public void release() {}

  @Override
  public Result.OfPoll poll(boolean readsRequests) {
    return new Result.Polled(List.of());
  }

  @Override
  public Result.OfSave save(Task.Save save, List<HungCall> hung) {
    return Result.OK;
  }

  @Override
  public Result.OfLoad load(CallMonitor monitor) {
    return new Result.Loaded(List.of(Coverage.at(position, settings().types())), List.of());
  }

  @Override
  public Result.Fetched fetch(Task.Fetch fetch, CallMonitor monitor) {
    Page page = verifying(() -> reader.read(fetch.from()));
    return monitor.fetched(items(page, Partition.ALL), page);
  }

  @Override
  public Result.OfCommit commit(Task.Commit commit, CallMonitor monitor) {
    if (commit.items().isEmpty()) {
      position = commit.next();
      return new Result.Committed(0);
    }
    RecordedEvent event = monitor.held().current(EventPayload.eventOf(commit.items().getFirst()));
    WorkScopes scopes = context.reporter().applying(projection.name(), commit.items());
    try (Connection db = context.database().open()) {
      Dialect dialect = context.database().dialect(db);
      monitor.onAbandon(() -> dialect.abort(db));
      monitor.begin(event.stream(), event.position());
      var model = new ReadModel(db, dialect, NO_OWNER, projection.tables(), new HashMap<>());
      model.beginEvent(event, true);
      projection.apply(event, context.events(), model, monitor);
      model.flush();
      db.commit();
    } catch (Throwable e) { // skip the event, whatever the handler threw
      monitor.checkNotAbandoned();
      context.reporter().skipped(projection.name(), event, e);
      lastFailure = monitor.personalData().retained(e, Quarantine.MAX_FAILURE_LENGTH);
    } finally {
      scopes.close();
    }
    position = event.position() + 1;
    return new Result.Committed(1);
  }

  @Override
  RuntimeException explain(LostHistoryException failure) {
    return new WorkerException(
        label()
            + " "
            + failure.getMessage()
            + ". It has stopped, because the log has lost events: restart the application");
  }

  @Override
  Optional<Lag> storedLag(WorkerClock clock) {
    return lagFrom(Coverage.at(position, settings().types()));
  }

  @Override
  Reached storedPosition() {
    return hasLostHistory ? Reached.UNKNOWN : new Reached(position, List.of());
  }

  @Override
  boolean isReadable() {
    return true;
  }

  @Override
  boolean isStandby() {
    return false;
  }

  @Override
  List<Quarantined> quarantined() {
    return List.of();
  }
}
