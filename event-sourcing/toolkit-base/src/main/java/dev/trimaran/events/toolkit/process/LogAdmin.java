package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.checkpoint.FinishedSteps;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.StuckReasons;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Controls the workers of one kind whose checkpoints are in the log. */
record LogAdmin(EventLog log, WorkerLog.Kind kind, DueTimes dueTimes) implements WorkerAdmin {

  LogAdmin(EventLog log, WorkerLog.Kind kind) {
    this(log, kind, new DueTimes());
  }

  private Optional<StoredWorker> find(String name) {
    return StoredWorker.read(new WorkerLog(log, kind, name));
  }

  private Stream<StoredWorker> all() {
    return WorkerLog.names(log, kind).stream().flatMap(name -> find(name).stream());
  }

  StoredWorker get(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the log has no %s named %s, only %s"
                    .formatted(
                        kind.word, name, all().map(each -> each.streams().name()).toList())));
  }

  @Override
  public List<WorkerStatus> list() {
    return all().map(each -> each.status(dueTimes)).toList();
  }

  @Override
  public WorkerStatus status(String name) {
    return get(name).status(dueTimes);
  }

  @Override
  public Optional<Lag> lag(String name) {
    return get(name).lag(WorkerClock.SYSTEM, dueTimes);
  }

  @Override
  public List<PendingDeadline> deadlines(String name, Instant dueBy, int limit) {
    Checks.argument(limit >= 0, "the limit of deadlines must not be negative");
    return get(name).deadlines(dueBy, limit);
  }

  @Override
  public List<Stuck> retryAll(String name) {
    return requestAll(name, false);
  }

  @Override
  public List<Stuck> skipAll(String name) {
    return requestAll(name, true);
  }

  private List<Stuck> requestAll(String name, boolean skip) {
    StoredWorker stored = get(name);
    List<StoredBacklog> stuck =
        stored.stuck().stream().filter(each -> !skip || canSkip(each)).toList();
    if (!stuck.isEmpty()) {
      stored.request(stuck, skip);
    }
    return Stuck.explained(stuck);
  }

  private boolean canSkip(StoredBacklog stuck) {
    return kind != WorkerLog.Kind.PROCESS
        || !stuck.input().isEmpty()
        || stuck.key().startsWith(StoredStuck.STREAM_PREFIX);
  }

  @Override
  public Stuck retry(String name, String key) {
    return request(name, key, false);
  }

  @Override
  public Stuck skip(String name, String key) {
    return request(name, key, true);
  }

  private Stuck request(String name, String key, boolean skip) {
    StoredWorker stored = get(name);
    StoredBacklog stuck =
        stored.stuck().stream()
            .filter(each -> each.key().equals(key))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s %s is not stuck in %s: its status lists what is stuck"
                        .formatted(kind.key, key, stored.streams().label())));
    if (skip && !canSkip(stuck)) {
      throw new IllegalStateException(
          "the checkpoint does not name an input of process "
              + key
              + " that could be skipped: retry the process first");
    }
    stored.request(List.of(stuck), skip);
    return Stuck.explained(List.of(stuck)).getFirst();
  }

  @Override
  public void reset(String name) {
    StoredWorker stored = get(name);
    List<String> types = stored.details().types();
    // After a rollback, the events of the missed types still wait for the definition that follows
    // them.
    Coverage coverage =
        Coverage.at(0, types).missing(List.copyOf(stored.details().missed().keySet()), 0);
    ProcessProgress start =
        ProcessProgress.at(0, types).with("", ProcessProgress.Details.of(types, coverage.missed()));
    FinishedSteps.keep(stored.streams(), stored.progress());
    stored.streams().discardRequests();
    stored
        .streams()
        .takeLease(
            UUID.randomUUID(),
            ExpectedRevision.ANY,
            FinishedSteps.inherit(stored.streams(), start),
            new WorkerLog.State(types, List.of(), List.of()));
  }

  @Override
  public void delete(String name) {
    StoredWorker stored = get(name);
    WorkerLog streams = stored.streams();
    FinishedSteps.keep(streams, stored.progress());
    streams.discardRequests();
    // A deletion keeps the revision, so only a write makes the holder's next checkpoint fail.
    // The last record of a stream can remain forever, so it must not quote personal data.
    streams.takeLease(
        UUID.randomUUID(),
        ExpectedRevision.ANY,
        StuckReasons.redact(stored.progress().with("deleted", stored.details())),
        StuckReasons.redact(streams.state()));
    log.delete(streams.leaseStream(), ExpectedRevision.ANY);
  }

  @Override
  public ErasedProcesses erase(String name, String process, boolean force) {
    return erasure(name, force).eraseOne(process);
  }

  @Override
  public ErasedProcesses eraseEnded(String name, boolean force) {
    return erasure(name, force).eraseEnded();
  }

  private StepErasure erasure(String name, boolean force) {
    if (kind != WorkerLog.Kind.PROCESS) {
      throw StepErasure.unsupported();
    }
    return new StepErasure(
        new WorkerLog(log, kind, name), find(name).map(StoredWorker::progress).orElse(null), force);
  }
}
