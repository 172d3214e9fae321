package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.EventPayload;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a projection on a {@link Worker}, and records what its {@link ProjectionRun} reports. */
abstract class ProjectionAdapter implements Adapter {

  /** How long closing waits for a batch. After that, the batch is rolled back. */
  private static final long CLOSE_TIMEOUT_MS = 20_000;

  final ProjectionContext context;
  final Projection projection;
  final InterruptibleWaits waits = new InterruptibleWaits();
  private final Settings settings;

  /** The position of the last report, or -1. */
  volatile long reportedPosition = -1;

  /** Whether the log contradicts the checkpoint, whose position therefore means nothing. */
  volatile boolean hasLostHistory;

  /** A failure that the worker does not know, or has already left behind. */
  volatile @Nullable Throwable lastFailure;

  /** For each partition that keeps retrying one event, the event's last failure. */
  final Map<Integer, Throwable> blocked = new ConcurrentHashMap<>();

  /** The number of consecutive failures, as of the last report. */
  volatile int failures;

  ProjectionAdapter(ProjectionContext context, Projection projection) {
    this.context = context;
    this.projection = projection;
    this.settings =
        new Settings(
            Settings.Mode.TRANSACTIONAL,
            projection.types(context.events()),
            projection.versions(context.events()),
            context.options().lease().toMillis(),
            projection.callTimeout().toMillis(),
            CLOSE_TIMEOUT_MS,
            attempts -> Settings.NEVER);
  }

  /** Returns the position according to the database, or -1 if it is unknown. */
  abstract long storedPosition();

  /** Returns whether the application can query the tables. */
  abstract boolean isReadable();

  /** Returns whether another instance owned the projection when this instance last looked. */
  abstract boolean isStandby();

  abstract List<Quarantined> quarantined();

  Worker newWorker(WorkerClock clock) {
    return new Worker(this, clock, context.abandonedKeys(projection));
  }

  /** Returns the events of a partition. */
  static List<Item> items(Page page, Partition partition) {
    List<Item> items = new ArrayList<>();
    for (RecordedEvent event : page.events()) {
      if (partition.contains(event.stream())) {
        items.add(EventPayload.itemOf(event));
      }
    }
    return items;
  }

  /** The worker keeps trying after a mismatch, so that it continues as soon as it is reset. */
  <T> T verifying(Supplier<T> read) {
    try {
      T result = read.get();
      hasLostHistory = false;
      return result;
    } catch (LostHistoryException e) {
      hasLostHistory = true;
      throw explain(e);
    }
  }

  RuntimeException explain(LostHistoryException failure) {
    return ProjectionException.ofLostHistory(projection.name(), failure);
  }

  @Override
  public String label() {
    return "projection " + projection.name();
  }

  @Override
  public Settings settings() {
    return settings;
  }

  @Override
  public EventLog log() {
    return context.log();
  }

  @Override
  public boolean declaresSubjects() {
    return context.declaresSubjects();
  }

  @Override
  public System.Logger logger() {
    return ProjectionReporter.LOG;
  }

  @Override
  public void report(Notice notice) {
    if (notice instanceof Notice.Progressed progress) {
      reportedPosition = progress.position();
      context
          .reporter()
          .progressed(
              projection.name(), progress.events(), progress.behind(), quarantined().size());
    } else if (notice instanceof Notice.Failure failure) {
      failures = failure instanceof Notice.Failed failed ? failed.count() : failures;
      context.reporter().failed(projection.name(), failure.cause());
    } else if (notice instanceof Notice.Ended) {
      context.reporter().ended(projection.name());
    }
  }

  @Override
  public void reportHanging(List<HungCall> calls) {
    context.reporter().hanging(projection.name(), calls);
  }
}
