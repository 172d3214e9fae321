package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** Controls the event handlers or the process managers of a log. */
record LogAdmin(EventLog log, WorkerLog.Kind kind) implements WorkerAdmin {

  private record Stored(
      WorkerLog streams,
      Instant updated,
      ProcessProgress progress,
      ProcessProgress.Details details,
      List<StoredBacklog> backlogs) {

    WorkerStatus status() {
      List<Stuck> stuck = WorkerLog.explained(backlogs);
      long position = details.coverage(progress.position(), details.types()).readFrom();
      // Earlier releases do not record the types of a process manager.
      OptionalLong lag =
          details.types().isEmpty()
              ? OptionalLong.empty()
              : OptionalLong.of(
                  streams.unread(details.types(), position) + backlogs.size() - stuck.size());
      return new WorkerStatus(
          streams.name(),
          !progress.owner().isEmpty(),
          Optional.of(updated),
          position,
          lag,
          stuck,
          details.hung(),
          details.missed().keySet().stream()
              .filter(type -> !details.types().contains(type))
              .sorted()
              .toList());
    }
  }

  private Optional<Stored> find(String name) {
    var streams = new WorkerLog(log, kind, name);
    return streams.lease().events().stream()
        .findFirst()
        .map(event -> {
          var progress = WorkerLog.decode(event, ProcessProgress.class);
          WorkerLog.State state = streams.state();
          var details =
              Objects.requireNonNullElse(
                  progress.details(), ProcessProgress.Details.of(state.types(), Map.of()));
          return new Stored(
              streams, event.created(), progress, details, WorkerLog.backlogs(progress, state));
        });
  }

  private Stored get(String name) {
    return find(name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the log has no %s named %s, only %s"
                    .formatted(kind.word, name, list().stream().map(WorkerStatus::name).toList())));
  }

  @Override
  public List<WorkerStatus> list() {
    return WorkerLog.names(log, kind).stream()
        .flatMap(name -> find(name).stream())
        .map(Stored::status)
        .toList();
  }

  @Override
  public WorkerStatus status(String name) {
    return get(name).status();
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
    Stored stored = get(name);
    StoredBacklog stuck =
        stored.backlogs().stream()
            .filter(each -> each.key().equals(key) && each.reason() != null)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "%s %s is not stuck in %s: its status lists what is stuck"
                        .formatted(kind.key, key, stored.streams().label())));
    if (skip
        && kind == WorkerLog.Kind.PROCESS
        && stuck.input().isEmpty()
        && !key.startsWith(RoutingSession.STREAM_PREFIX)) {
      throw new IllegalStateException(
          "the checkpoint does not name an input of process "
              + key
              + " that could be skipped: retry the process first");
    }
    stored.streams().request(new WorkerLog.Request(key, stuck.position(), skip, stuck.input()));
    return WorkerLog.explained(List.of(stuck)).getFirst();
  }

  @Override
  public void reset(String name) {
    Stored stored = get(name);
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
        .writeLease(
            UUID.randomUUID(),
            ExpectedRevision.ANY,
            FinishedSteps.inherit(stored.streams(), start),
            new WorkerLog.State(types, List.of(), List.of()));
  }

  @Override
  public void delete(String name) {
    Stored stored = get(name);
    WorkerLog streams = stored.streams();
    FinishedSteps.keep(streams, stored.progress());
    streams.discardRequests();
    // A deletion keeps the revision, so only a write makes the holder's next checkpoint fail.
    // The last record of a stream can remain forever, so it must not quote personal data.
    streams.writeLease(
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
        new WorkerLog(log, kind, name), find(name).map(Stored::progress).orElse(null), force);
  }
}
