package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.EventPayload;
import dev.trimaran.events.toolkit.worker.LagMeter;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** The reason of each partition that has stopped at an event, as of the last tenure. */
  final Map<Integer, RuntimeException> stops = new ConcurrentHashMap<>();

  /** The number of consecutive failures, as of the last report. */
  volatile int failures;

  private volatile WorkerClock clock = WorkerClock.SYSTEM;

  /** The coverage in this tenure's last report. */
  private volatile @Nullable Coverage reportedCoverage;

  /** Used only by the thread that delivers the notices. */
  private @Nullable LagMeter meter;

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

  /** Returns the position according to the database. */
  abstract Reached storedPosition();

  /** Returns whether the application can query the tables. */
  abstract boolean isReadable();

  /** Returns whether another instance owned the projection when this instance last looked. */
  abstract boolean isStandby();

  abstract List<Quarantined> quarantined();

  /** Returns what is wrong with the rows: a failed event, or events in the wrong order. */
  Optional<Throwable> defect(boolean isLoaded) {
    return Optional.empty();
  }

  /** Returns the explanation if a newer version has built the tables. */
  Optional<Throwable> superseded() {
    return Optional.empty();
  }

  /** Measures the lag of the checkpoint, whichever instance has written it. */
  abstract Optional<Lag> storedLag(WorkerClock clock) throws SQLException;

  Optional<Lag> lag() {
    try {
      return storedLag(clock);
    } catch (SQLException e) {
      // The lag grows during an outage of the database, and the owner knows where it has stopped.
      return Optional.ofNullable(reportedCoverage).flatMap(this::lagFrom);
    }
  }

  Optional<Lag> lagFrom(Coverage coverage) {
    return hasLostHistory
        ? Optional.empty()
        : Optional.of(LagMeter.measure(log(), clock, remaining(coverage)));
  }

  private Remaining remaining(Coverage coverage) {
    long oldest =
        quarantined().stream().mapToLong(Quarantined::position).min().orElse(Settings.NEVER);
    return Remaining.of(coverage, List.of(), null).withBacklogFrom(oldest);
  }

  /** Reports the lag before the first batch. */
  void reportStart(Coverage coverage) {
    if (context.reporter().hasListeners()) {
      lagFrom(coverage)
          .ifPresent(lag ->
              context.reporter().progressed(projection.name(), 0, lag, quarantined().size()));
    }
  }

  private void reportProgress(Notice.Progressed progress) {
    Coverage coverage = progress.remaining().coverage();
    reportedPosition = progress.position();
    reportedCoverage = coverage;
    if (context.reporter().hasListeners()) {
      if (meter == null) {
        meter = new LagMeter(log(), clock);
      }
      Lag lag = meter.report(progress, remaining(coverage));
      context
          .reporter()
          .progressed(projection.name(), progress.events(), lag, quarantined().size());
    }
  }

  Worker newWorker(WorkerClock clock) {
    this.clock = clock;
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
      reportProgress(progress);
    } else if (notice instanceof Notice.Failure failure) {
      failures = failure instanceof Notice.Failed failed ? failed.count() : failures;
      context.reporter().failed(projection.name(), failure.cause());
    } else if (notice instanceof Notice.Ended) {
      meter = null;
      reportedCoverage = null;
      context.reporter().ended(projection.name());
    }
  }

  @Override
  public void reportHanging(List<HungCall> calls) {
    context.reporter().hanging(projection.name(), calls);
  }
}
