package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.EventPayload;
import dev.trimaran.events.toolkit.worker.WorkScopes;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Task;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** One tenure as the owner of a projection. */
final class ProjectionSession implements Adapter.CommittingSession {
  private final OwnedProjection adapter;
  private final ProjectionTask task;
  private final ProjectionContext context;
  private final List<String> dropped;

  /** The idle writers by partition. A writer that has failed or is abandoned never returns. */
  private final Map<Integer, ReadModelWriter> writers = new ConcurrentHashMap<>();

  /** The partitions whose automatic retries are finished. */
  private final Set<Integer> retried = ConcurrentHashMap.newKeySet();

  private volatile SharedPages pages;
  private volatile long renewedNanos = System.nanoTime();
  private volatile boolean isClosed;
  private boolean hasStoredHung;

  ProjectionSession(OwnedProjection adapter, ProjectionTask task, List<String> dropped) {
    this.adapter = adapter;
    this.task = task;
    this.context = task.context();
    this.dropped = dropped;
    this.pages = new SharedPages(task, List.of());
  }

  private boolean isInline() {
    return adapter.workers == OwnedProjection.INLINE;
  }

  /** A request ends the tenure. The next load executes it, while no partition is running. */
  @Override
  public Result.OfPoll poll(boolean readsRequests) throws SQLException {
    boolean continues =
        (isInline() && adapter.quarantined().isEmpty())
            || context
                .database()
                .read(db ->
                    task.owner().equals(ProjectionRegistry.find(db, name()))
                        && Notes.requests(db, name()).isEmpty());
    return continues ? new Result.Polled(List.of()) : Result.REJECTED;
  }

  private String name() {
    return task.projection().name();
  }

  @Override
  public Result.OfSave save(Task.Save save, List<HungCall> hung) throws SQLException {
    if (save.endsTenure()) {
      adapter.release();
      return Result.OK;
    }
    try {
      hasStoredHung |= !hung.isEmpty();
      context
          .database()
          .transaction(db -> {
            context.registry().renew(db, task.owner());
            if (hasStoredHung) {
              Notes.replaceHung(db, name(), hung);
            }
            return true;
          });
    } catch (FencedException e) {
      return Result.REJECTED;
    }
    hasStoredHung = !hung.isEmpty();
    renewedNanos = System.nanoTime();
    return Result.OK;
  }

  @Override
  public Result.OfLoad load(CallMonitor monitor) throws SQLException, InterruptedException {
    try {
      List<CheckpointDetails.Row> stored = adapter.generations.checkpoints(task.owner());
      if (stored.isEmpty()) {
        return Result.REJECTED;
      }
      stored.forEach(
          row -> adapter.verify(row.coverage(adapter.settings().types()), row.history()));
      StoredFailures.revise(context.database(), name(), monitor.personalData());
      executeRequests(monitor);
      int parts =
          adapter.generations.repartition(task, Math.max(1, adapter.workers), adapter.waits);
      List<Coverage> partitions = openPartitions(parts, monitor);
      adapter.retries.retain(adapter.quarantined());
      adapter.lastFailure = null;
      if (isInline()) {
        adapter.reportStart(partitions.getFirst());
      }
      return new Result.Loaded(partitions, dropped);
    } catch (FencedException e) {
      return Result.REJECTED;
    }
  }

  private List<Coverage> openPartitions(int parts, CallMonitor monitor)
      throws SQLException, InterruptedException {
    Map<Integer, ReadModelWriter> opened = new TreeMap<>();
    try {
      for (int part = 0; part < parts; part++) {
        opened.put(part, newWriter(new Partition(part, parts)));
      }
      retryUnreadable(opened, monitor);
    } catch (Exception | Error e) {
      try (var _ = new Writers(List.copyOf(opened.values()))) {
        throw e;
      }
    }
    adapter.quarantined.keySet().retainAll(opened.keySet());
    adapter.stops.clear();
    for (var entry : opened.entrySet()) {
      adapter.quarantined.put(entry.getKey(), List.copyOf(entry.getValue().quarantined()));
      keep(entry.getKey(), entry.getValue());
    }
    pages = new SharedPages(task, List.copyOf(opened.values()));
    return opened.values().stream().map(ReadModelWriter::coverage).toList();
  }

  private void executeRequests(CallMonitor monitor) throws SQLException, InterruptedException {
    List<Notes.Request> requests = context.database().read(db -> Notes.requests(db, name()));
    if (!requests.isEmpty()) {
      try (var retries = new RequestedRetries(task, adapter.waits, monitor)) {
        retries.execute(requests);
      }
    }
  }

  /**
   * Waits until missed events have been delivered, because they can precede a quarantined event.
   */
  private void retryUnreadable(Map<Integer, ReadModelWriter> partitions, CallMonitor monitor)
      throws SQLException, InterruptedException {
    Map<Integer, ReadModelWriter> due = new TreeMap<>(partitions);
    due.entrySet()
        .removeIf(
            each -> retried.contains(each.getKey()) || each.getValue().coverage().isReplaying());
    if (!due.isEmpty()) {
      adapter.retries.run(task, due.values(), monitor);
      due.forEach(
          (part, writer) -> adapter.quarantined.put(part, List.copyOf(writer.quarantined())));
      retried.addAll(due.keySet());
      adapter.hasLateEvents =
          context
              .database()
              .read(db -> OutdatedTables.hasLateEvents(db, task.projection(), task.owner()));
    }
  }

  private ReadModelWriter.Observer observer(int part) {
    return new ReadModelWriter.Observer() {
      @Override
      public void stopped(ProjectionException failure) {
        adapter.stops.put(part, failure);
      }

      @Override
      public void quarantined(Quarantined entry) {
        adapter.retries.markFailed(entry);
      }
    };
  }

  private ReadModelWriter newWriter(Partition partition) throws SQLException {
    return new ReadModelWriter(
        task,
        partition,
        adapter.waits,
        () -> isInline() || System.nanoTime() - renewedNanos < context.options().lease().toNanos());
  }

  private void keep(int part, ReadModelWriter writer) throws SQLException {
    Quarantined stop = writer.stop();
    if (stop != null) {
      adapter.stops.putIfAbsent(part, QuarantineException.of(name(), stop, stop.position()));
    }
    if (adapter.stops.containsKey(part)
        || adapter.quarantined.getOrDefault(part, List.of()).size()
            != writer.quarantined().size()) {
      adapter.quarantined.put(part, List.copyOf(writer.quarantined()));
    }
    if (stop == null) {
      adapter.stops.remove(part);
    }
    ReadModelWriter previous = writers.put(part, writer);
    if (previous != null) {
      previous.close();
    }
    if (isClosed) {
      close();
    }
  }

  @Override
  public Result.Fetched fetch(Task.Fetch fetch, CallMonitor monitor) {
    Page page = adapter.verifying(() -> pages.read(fetch.partition(), fetch.from(), monitor));
    // The monitor would treat the events of a shared page as just checked for erasures.
    return monitor.fetched(
        ProjectionAdapter.items(page, new Partition(fetch.partition(), pages.parts())),
        new Page(List.of(), page.next(), page.end(), page.last()));
  }

  @Override
  public Result.OfCommit commit(Task.Commit commit, CallMonitor monitor)
      throws SQLException, InterruptedException {
    int part = commit.partition();
    List<RecordedEvent> events = commit.items().stream().map(EventPayload::eventOf).toList();
    ReadModelWriter writer = writers.remove(part);
    if (writer != null && writer.awaitsOperator()) {
      keep(part, writer);
      return new Result.Committed(0);
    }
    WorkScopes scopes = context.reporter().applying(name(), commit.items());
    try {
      writer = writer == null ? newWriter(new Partition(part, pages.parts())) : writer;
      int count = writer.write(events, commit.next(), pages.history(part), monitor, observer(part));
      retryUnreadable(Map.of(part, writer), monitor);
      keep(part, writer);
      writer = null;
      return new Result.Committed(count);
    } catch (FencedException e) {
      return Result.REJECTED;
    } catch (SQLException | RuntimeException e) {
      scopes.failed(e);
      throw e;
    } finally {
      scopes.close();

      if (writer != null) {
        writer.close();
      }
    }
  }

  @Override
  public void close() throws SQLException {
    isClosed = true;
    for (Integer part : writers.keySet()) {
      ReadModelWriter writer = writers.remove(part);
      if (writer != null) {
        writer.close();
      }
    }
  }
}
