package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.checkpoint.Deployment;
import dev.trimaran.events.toolkit.process.checkpoint.ProcessProgress;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.StuckReasons;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLease;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.steps.OwnWrites;
import dev.trimaran.events.toolkit.status.HungCall;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.core.Checkpoint;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.Task;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.core.Waiting;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One tenure of an event handler or a process manager: loads, verifies and saves its checkpoint.
 */
abstract class LogSession implements Adapter.CallingSession {
  final WorkerLog streams;
  final List<String> types;
  final OwnWrites writes;
  final BacklogReader backlogReader = new BacklogReader(this);
  private final Versions versions;
  private final WorkerLease lease;
  private final ProcessProgress claimed;
  private final long claimPosition;
  private final Read request;

  // The load sets these fields. The lease's lane uses them only afterward.
  private HistoryReader reader;
  private long undoneFrom;
  private Map<String, Long> loadedSettled = Map.of();
  private ProcessProgress previous;

  /** The state that the log has, or null if that is unknown. */
  private WorkerLog.@Nullable State savedState;

  /** A request follows its input, so a request before this position concerns a handled input. */
  private long requestsSince;

  private long nextRequest;
  private boolean hasLostLease;

  LogSession(LogAdapter adapter) {
    streams = adapter.streams;
    types = adapter.settings().types();
    writes = new OwnWrites(streams.log(), adapter.lease.lastWrite());
    versions = adapter.settings().versions();
    lease = adapter.lease;
    claimed = lease.progress();
    claimPosition = lease.lastWrite().position();
    previous = claimed;
    Read all = Read.matching(streams.inputs(types));
    // A deadline fires because an event is absent, which a lagging node cannot prove.
    request = streams.kind().hasDeadlines() ? all.upToDate() : all;
    reader = new HistoryReader(streams.log(), request, null);
  }

  /** Adds the inputs that an event causes. */
  abstract void route(RecordedEvent event, CallMonitor monitor, List<Item> items);

  /** Receives each stored request before the core does. Any lane may call this method. */
  void requested(WorkerInput.Retry request) {}

  /**
   * Returns the retries that need no operator, given the processes' backlogs in the last
   * checkpoint.
   */
  List<WorkerInput.Retry> automaticRetries(List<StoredBacklog> saved) {
    return List.of();
  }

  /** Adds the pending deadlines, and the calls that the previous holder may not have finished. */
  void recover(ProcessProgress progress, long position, List<Item> timers, List<Item> unfinished) {}

  /** Returns whether a former holder has stored a step since the position of the last check. */
  boolean hasLateStepBefore(long position) {
    return false;
  }

  /** Receives each stored checkpoint, and the number of steps and commands since the last. */
  void saved(ProcessProgress progress, int written) {}

  @Override
  public Result.OfLoad load(CallMonitor monitor) {
    ProcessProgress progress = verified(claimed);
    ProcessProgress.Details details = Objects.requireNonNull(progress.details());
    // The stuck streams must belong to the claimed checkpoint. They are newer after a reset, and
    // can be older after a failover. A state directly follows the checkpoint of its append.
    Optional<WorkerLog.State> state = streams.stateAsOf(claimPosition + 1);
    if (state.isEmpty() || (streams.kind() == WorkerLog.Kind.HANDLER && writes.isLeaseReplaced())) {
      return rejected();
    }
    savedState = state.get();
    List<StoredBacklog> backlogs =
        StuckReasons.revise(WorkerLog.backlogs(progress, savedState), monitor);
    Coverage coverage = details.coverage(progress.position(), types).adopt(types, backlogs);
    // The checkpoint does not list the processes whose events wait behind a held deadline. Only
    // their overdue deadlines identify them, and a former holder may have fired one since. The
    // events are therefore offered to all processes again, which ignore those that have a step.
    coverage = toStore(coverage, details.waiting(types));
    List<WorkerInput.Retry> requests = new ArrayList<>();
    requestsSince =
        backlogs.stream().mapToLong(StoredBacklog::position).reduce(coverage.readFrom(), Math::min);
    if (!backlogs.isEmpty() || coverage.isReplaying()) {
      long next = streams.readRequestsSince(requestsSince, requests);
      requests.forEach(this::requested);
      nextRequest = backlogs.isEmpty() ? 0 : next;
    }
    List<Item> timers = new ArrayList<>();
    List<Item> unfinished = new ArrayList<>();
    recover(progress, coverage.readFrom(), timers, unfinished);
    Set<String> keys = backlogs.stream().map(StoredBacklog::key).collect(Collectors.toSet());
    timers.removeIf(item -> keys.contains(item.key()));
    unfinished.removeIf(item -> keys.contains(item.key()));
    undoneFrom = progress.undoneFrom();
    loadedSettled = progress.settled();
    previous = progress.with(progress.owner(), details.withMissed(coverage.missed()));
    boolean isChanged =
        details.dueUs() == 0
            || !backlogs.isEmpty()
            || !details.types().equals(types)
            || !details.versions().equals(versions)
            || !details.hung().isEmpty()
            || !progress.equals(claimed);
    List<String> dropped = details.types().stream().filter(type -> !types.contains(type)).toList();
    return new Result.Loaded(
        List.of(coverage), backlogs, timers, unfinished, isChanged, dropped, requests);
  }

  /**
   * Waiting events are also stored as missed, so that a definition with other types delivers them.
   */
  private static Coverage toStore(Coverage coverage, @Nullable Waiting waiting) {
    return waiting == null ? coverage : coverage.rewind(waiting.from());
  }

  /** Returns a checkpoint, moved back if the log lost its tail just before it was written. */
  private ProcessProgress verified(ProcessProgress stored) {
    ProcessProgress.Details details = Objects.requireNonNull(stored.details());
    ProcessProgress.Evidence evidence = details.evidence();
    if (evidence == null) {
      return stored;
    }
    History history = evidence.history();
    try {
      new HistoryReader(streams.log(), Read.matching(streams.inputs(details.types())), null)
          .verify(history);
      if (evidence.lastWrite() == null || !writes.isReplaced(evidence.lastWrite())) {
        reader =
            new HistoryReader(
                streams.log(),
                request,
                history == null || details.types().equals(types)
                    ? history
                    : history.forOtherQuery());
        return stored;
      }
    } catch (LostHistoryException e) {
      // The write was conditional on the previous checkpoint, so the log has kept that one.
    }
    return stored.fallBack();
  }

  @Override
  public Result.Fetched fetch(Task.Fetch fetch, CallMonitor monitor) {
    Page page;
    try {
      page = reader.read(fetch.from());
    } catch (LostHistoryException e) {
      throw stopped(e);
    }
    List<Item> items = new ArrayList<>(page.events().size());
    for (RecordedEvent event : page.events()) {
      if (streams.isAnnouncement(event)) {
        var announcement = WorkerLog.decode(event, WorkerLog.Announcement.class);
        items.add(
            Item.untimed(
                "", event.position(), announcement.peer(event.position() > lease.joinedAt())));
      } else {
        route(event, monitor, items);
      }
    }
    return monitor.fetched(items, page);
  }

  @Override
  public Result.Fetched fetchReleased(Task.FetchReleased fetch, CallMonitor monitor) {
    BacklogReader.Inputs inputs = backlogReader.readReleased(fetch, monitor);
    return monitor.fetched(inputs.items(), inputs.page());
  }

  void verify() {
    try {
      reader.verify(reader.history());
    } catch (LostHistoryException e) {
      throw stopped(e);
    }
  }

  /**
   * Ends the tenure after a conflict. The cause may be a failover, and the next tenure would not
   * know which events this one has read, so the history is verified first.
   */
  Result.Rejected rejected() {
    verify();
    return Result.REJECTED;
  }

  private WorkerException stopped(LostHistoryException cause) {
    return new WorkerException(
        streams.label()
            + " "
            + cause.getMessage()
            + ". It has stopped, because the log has lost events in a failover or a restore."
            + " Restart the application to continue from the checkpoint that the log has kept");
  }

  /** A change is seen only once, and the task that sees it may fail and be repeated. */
  private boolean holdsLease() {
    hasLostLease |= !lease.refresh();
    return !hasLostLease;
  }

  @Override
  public Result.OfPoll poll(boolean readsRequests) {
    if (!holdsLease()) {
      return rejected();
    }
    List<WorkerInput.Retry> requests = new ArrayList<>();
    if (readsRequests) {
      nextRequest =
          nextRequest == 0
              ? streams.readRequestsSince(requestsSince, requests)
              : streams.readRequests(nextRequest, requests);
      requests.forEach(this::requested);
      requests.addAll(automaticRetries(WorkerLog.backlogs(previous, WorkerLog.State.EMPTY)));
    } else {
      backlogReader.clear();
    }
    return new Result.Polled(requests);
  }

  @Override
  public Result.OfSave save(Task.Save save, List<HungCall> hung) {
    String owner = save.action().owner(lease.id);
    Checkpoint checkpoint = save.checkpoint();
    // After a failover, another instance's lease can have the expected revision.
    if (checkpoint == null) {
      return holdsLease() && lease.write(lease.progress().with(owner, lease.details()), null)
          ? Result.OK
          : Result.REJECTED;
    }
    List<OwnWrites.Write> written = writes.unsaved();
    History history = reader.history();
    verify();
    if (hasLateStepBefore(checkpoint.settledBefore())
        || !holdsLease()
        || !writes.areStored(written)) {
      return rejected();
    }
    undoneFrom = Math.max(undoneFrom, checkpoint.settledBefore());
    List<StoredStuck> resuming =
        checkpoint.backlogs().stream()
            .filter(each -> each.reason() == null)
            .map(each -> new StoredStuck(each.key(), each.position(), ProcessProgress.RESUMING))
            .toList();
    var state = new WorkerLog.State(types, WorkerLog.stuck(checkpoint.backlogs()), resuming);
    var progress =
        encode(
            owner,
            checkpoint,
            state,
            hung,
            previous.evidenceForNext(
                checkpoint.backlogs(), history, written.isEmpty() ? null : written.getLast()));
    WorkerLog.State changed = state.equals(savedState) ? null : state;
    savedState = null;
    // The conflict may be with an earlier write of this instance that has arrived late.
    if (!lease.write(progress, changed) && !(holdsLease() && lease.write(progress, changed))) {
      return rejected();
    }
    // A later checkpoint would hide a loss during this write, so reload this one and fall back.
    if (!written.isEmpty() && writes.isReplaced(written.getLast())) {
      return rejected();
    }
    savedState = state;
    writes.saved(written, lease.lastWrite());
    previous = progress;
    saved(progress, written.size());
    return Result.OK;
  }

  private ProcessProgress encode(
      String owner,
      Checkpoint checkpoint,
      WorkerLog.State state,
      List<HungCall> hung,
      ProcessProgress.Evidence evidence) {
    WorkerLog.State own = streams.kind().hasDeadlines() ? state : WorkerLog.State.EMPTY;
    Map<String, String> inputs = new TreeMap<>();
    checkpoint.backlogs().stream()
        .filter(each -> !each.input().isEmpty())
        .forEach(each -> inputs.put(each.key(), each.input()));
    Coverage coverage = toStore(checkpoint.coverage(), checkpoint.waiting());
    List<StoredBacklog> processes =
        streams.kind().hasDeadlines() ? checkpoint.backlogs() : List.of();
    var details =
        new ProcessProgress.Details(
            types,
            coverage.missed(),
            checkpoint.dueUs(),
            checkpoint.backlogs().isEmpty() ? -1 : nextRequest,
            inputs,
            own.resuming().stream().map(StoredStuck::key).toList(),
            hung,
            evidence,
            Deployment.of(versions, checkpoint, coverage, processes, settled(processes)),
            streams.kind().hasDeadlines() ? checkpoint.overdue() : null);
    return new ProcessProgress(
        owner,
        checkpoint.coverage().position(),
        checkpoint.timersFrom(),
        undoneFrom,
        Stream.concat(own.stuck().stream(), own.resuming().stream()).toList(),
        details);
  }

  /**
   * A process keeps its loaded position until it is resumed, because a later step may be
   * unfinished.
   */
  private Map<String, Long> settled(List<StoredBacklog> processes) {
    Map<String, Long> settled = new TreeMap<>();
    for (StoredBacklog process : processes) {
      Long loaded = loadedSettled.get(process.key());
      if (process.obstacle() instanceof Obstacle.None) {
        settled.put(process.key(), undoneFrom);
      } else if (loaded != null && process.reason() == null) {
        settled.put(process.key(), loaded);
      }
    }
    return settled;
  }
}
