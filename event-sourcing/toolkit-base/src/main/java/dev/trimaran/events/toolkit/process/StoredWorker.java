package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.deadlines.StoredDeadlines;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.LagMeter;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Overdue;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** The last checkpoint of a handler or a process manager, as any program can read it. */
record StoredWorker(
    WorkerLog streams,
    Instant updated,
    ProcessProgress progress,
    ProcessProgress.Details details,
    List<StoredBacklog> backlogs) {

  /** How much may be read to count the deadlines that no checkpoint has counted. */
  private static final long MAX_BYTES = 64 << 20;

  /** The same limit while a running holder is about to count those deadlines. */
  private static final long MAX_BYTES_BEFORE_SAVE = 1 << 20;

  private static final long SAVE_DELAY_US = 5_000_000;

  static Optional<StoredWorker> read(WorkerLog streams) {
    return streams.lease().events().stream()
        .findFirst()
        .map(event -> {
          var progress = WorkerLog.decode(event, ProcessProgress.class);
          WorkerLog.State state = streams.state();
          var details =
              Objects.requireNonNullElse(
                  progress.details(), ProcessProgress.Details.of(state.types(), Map.of()));
          return new StoredWorker(
              streams, event.created(), progress, details, WorkerLog.backlogs(progress, state));
        });
  }

  private Coverage coverage() {
    return details.coverage(progress.position(), details.types());
  }

  private boolean isLeased() {
    return !progress.owner().isEmpty();
  }

  WorkerStatus status(DueTimes dueTimes) {
    OptionalLong lag =
        lag(WorkerClock.SYSTEM, dueTimes).stream().mapToLong(Lag::inputs).findFirst();
    return new WorkerStatus(
        streams.name(),
        isLeased(),
        Optional.of(updated),
        coverage().readFrom(),
        lag,
        Stuck.explained(backlogs),
        details.hung(),
        details.missed().keySet().stream()
            .filter(type -> !details.types().contains(type))
            .sorted()
            .toList());
  }

  Optional<Lag> lag(WorkerClock clock, DueTimes dueTimes) {
    if (details.types().isEmpty()) {
      return Optional.empty(); // Release 0.4.0 does not record the types of a process manager.
    }
    long nowUs = WorkerClock.micros(clock.wall().instant());
    Overdue saved = savedOverdue();
    if (nowUs < saved.nextUs()) {
      return Optional.of(measure(clock, saved.count(), saved.earliestUs()));
    }
    if (streams.kind() == WorkerLog.Kind.JOB) {
      return Optional.of(measure(clock, saved.earliestUs() <= nowUs ? 1 : 0, saved.earliestUs()));
    }
    boolean awaitsSave =
        isLeased() && details.overdue() != null && nowUs - SAVE_DELAY_US < saved.nextUs();
    try {
      LongSummaryStatistics due =
          dueTimes
              .of(this, awaitsSave ? MAX_BYTES_BEFORE_SAVE : MAX_BYTES)
              .filter(dueUs -> dueUs <= nowUs)
              .summaryStatistics();
      return Optional.of(measure(clock, due.getCount(), due.getMin()));
    } catch (LimitedLog.Exhausted e) {
      long atLeast = saved.earliestUs() <= nowUs ? saved.count() + 1 : 0;
      Lag lag = measure(clock, atLeast, saved.earliestUs());
      return Optional.of(new Lag(lag.events(), atLeast, lag.age(), true));
    }
  }

  private Overdue savedOverdue() {
    if (streams.kind() == WorkerLog.Kind.HANDLER) {
      return new Overdue(0, Settings.NEVER, Settings.NEVER);
    }
    if (details.overdue() != null) {
      return details.overdue();
    }
    // Release 0.5.0 records only the next due time. After a reset, that time is 0 for unknown.
    return new Overdue(0, details.dueUs() == 0 ? Settings.NEVER : details.dueUs(), details.dueUs());
  }

  private Lag measure(WorkerClock clock, long overdue, long earliestUs) {
    var remaining = Remaining.of(coverage(), backlogs, details.waiting(details.types()));
    return LagMeter.measure(streams.log(), clock, remaining.withDeadlines(overdue, earliestUs));
  }

  List<PendingDeadline> deadlines(Instant dueBy, int limit) {
    if (streams.kind() != WorkerLog.Kind.PROCESS) {
      return List.of();
    }
    Set<String> keys = stuck().stream().map(StoredBacklog::key).collect(Collectors.toSet());
    Optional<StoredBacklog> firstHold =
        stuck().stream().min(Comparator.comparingLong(StoredBacklog::holdsAfterUs));
    return StoredDeadlines.pending(streams, progress).stream()
        .filter(each -> !each.due().isAfter(dueBy))
        .map(each -> {
          Optional<String> waitsFor =
              keys.contains(each.process())
                  ? Optional.of(each.process())
                  : firstHold
                      .filter(hold -> hold.holdsAfterUs() < WorkerClock.micros(each.due()))
                      .map(StoredBacklog::key);
          return new PendingDeadline(each.process(), each.name(), each.due(), waitsFor);
        })
        .sorted(
            Comparator.comparing(PendingDeadline::due)
                .thenComparing(PendingDeadline::process)
                .thenComparing(PendingDeadline::name))
        .limit(limit)
        .toList();
  }

  List<StoredBacklog> stuck() {
    return backlogs.stream().filter(each -> each.reason() != null).toList();
  }

  /** Stores a request for each of the given keys, in one append. */
  void request(List<StoredBacklog> keys, boolean skip) {
    Set<WorkerLog.Request> openSkips =
        stuck().stream().map(each -> requestFor(each, true)).collect(Collectors.toSet());
    streams.request(
        keys.stream().map(each -> requestFor(each, skip)).toList(),
        old -> openSkips.contains(old) || skipsUnreadableEvent(old));
  }

  private static WorkerLog.Request requestFor(StoredBacklog stuck, boolean skip) {
    return new WorkerLog.Request(stuck.key(), stuck.position(), skip, stuck.input());
  }

  /** Such a request is the only record of its skip, even after it has been executed. */
  private boolean skipsUnreadableEvent(WorkerLog.Request request) {
    return streams.kind() == WorkerLog.Kind.PROCESS && request.skip() && "".equals(request.input());
  }
}
