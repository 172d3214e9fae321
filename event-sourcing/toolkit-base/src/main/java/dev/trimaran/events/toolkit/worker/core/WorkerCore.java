package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.events.toolkit.worker.core.State.Closed;
import dev.trimaran.events.toolkit.worker.core.State.Draining;
import dev.trimaran.events.toolkit.worker.core.State.Holding;
import dev.trimaran.events.toolkit.worker.core.State.Releasing;
import dev.trimaran.events.toolkit.worker.core.State.StandingBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One instance of a worker. {@link State} draws its life cycle. This class is not thread-safe. */
public final class WorkerCore {

  /** How long closing waits for a write of the lease. */
  private static final long CLOSING_WRITE_MS = 10_000;

  private final Step step;
  private final Lane lease;
  private final Standby standby;
  private State state = new StandingBy();

  private WorkerInput.Tick tick = new WorkerInput.Tick(List.of(), Set.of());
  private List<Activity> hung = List.of();
  private boolean hasTicks;
  private boolean isPollDue = true;
  private long polledMs;
  private boolean hasJoined;

  /** The backlogs that remained when the worker was closed. */
  private List<StoredBacklog> lastBacklogs = List.of();

  /** The failure that ended the last tenure. */
  private @Nullable Throwable fatal;

  public WorkerCore(Settings settings) {
    step = new Step(settings);
    lease = new Lane(step, new OpenCalls(), this::leaseDone);
    standby = new Standby(step);
  }

  /** Handles an input. The returned list is valid until the next input. */
  public List<WorkerEffect> step(WorkerInput input, long nowMs, long wallUs) {
    step.effects.clear();
    step.nowMs = nowMs;
    step.wallUs = wallUs;
    switch (input) {
      case WorkerInput.Done(long task, Result result) -> done(task, result);
      case WorkerInput.Tick passed -> tick(passed);
      case WorkerInput.Wake() -> {
        resume(true);
        holding().ifPresent(held -> held.tenure().endWait());
      }
      case WorkerInput.Flush() -> holding().ifPresent(held -> held.renewals().flush());
      case WorkerInput.Retry retry ->
          holding().ifPresent(held -> held.tenure().backlogs.request(retry));
      case WorkerInput.Close(boolean isGraceful) -> close(isGraceful);
    }
    drive();
    return step.effects;
  }

  /** Returns the current tenure, even if it is draining. */
  private Optional<Holding> holding() {
    if (state instanceof Draining draining) {
      return Optional.of(draining.held());
    }
    return state instanceof Holding held ? Optional.of(held) : Optional.empty();
  }

  private boolean isClosing() {
    return switch (state) {
      case StandingBy() -> false;
      case Holding _ -> false;
      case Draining draining -> draining.closes();
      case Releasing() -> true;
      case Closed() -> true;
    };
  }

  // ---- time

  private void tick(WorkerInput.Tick passed) {
    tick = passed;
    hasTicks = true;
    step.concurrency = step.settings.concurrency();
    List<Activity> overdue = new ArrayList<>();
    for (Activity call : passed.running()) {
      if (step.nowMs - call.timedSinceMs() >= step.settings.callTimeoutMs()) {
        step.effects.add(new WorkerEffect.TimeOut(call));
      } else if (step.nowMs - call.sinceMs() >= step.settings.hangMs()) {
        overdue.add(
            new Activity(call.task(), call.key(), call.position(), call.sinceMs(), Settings.NEVER));
      }
    }
    setHung(overdue);
    resume(false);
    if (isClosing()
        && lease.isRunning()
        && step.nowMs - lease.startedMs() >= CLOSING_WRITE_MS
        && holding().filter(held -> held.tenure().isCalling()).isEmpty()) {
      close(false);
    }
  }

  private void setHung(List<Activity> calls) {
    if (!calls.equals(hung)) {
      hung = calls;
      step.effects.add(new Notice.Hanging(calls));
    }
  }

  private void resume(boolean isForced) {
    lease.tick(isForced);
    holding().ifPresent(held -> held.tenure().lanes.forEach(lane -> lane.tick(isForced)));
    // A projection's lease is briefly taken by each rebuild or retry.
    boolean isUrgent =
        holding()
            .map(held -> !held.tenure().backlogs.all().isEmpty())
            .orElse(step.settings.isTransactional());
    if (isForced || step.nowMs - polledMs >= step.settings.pollMs(isUrgent)) {
      isPollDue = true;
    }
  }

  // ---- starting tasks

  /** Starts the tasks of the current state, and of each state that follows without an input. */
  private void drive() {
    State before;
    do {
      before = state;
      switch (before) {
        case StandingBy() -> driveStandby();
        case Holding held -> driveHolder(held);
        case Draining draining -> driveDraining(draining);
        case Releasing() -> driveRelease();
        case Closed() -> {}
      }
    } while (!state.equals(before));
  }

  private void driveStandby() {
    if (lease.isReady() && isPollDue) {
      poll(new Task.Observe());
    }
  }

  private void driveHolder(Holding held) {
    held.tenure()
        .drive(held.renewals().isValid() && !held.renewals().isSaveRequired(), tick.abandoned());
    held.tenure().handOver().ifPresentOrElse(this::drain, () -> maintainLease(held));
  }

  private void driveDraining(Draining draining) {
    Holding held = draining.held();
    if (held.tenure().isCalling()) {
      if (step.nowMs < draining.untilMs()) {
        if (draining.action() instanceof LeaseAction.Write) {
          maintainLease(held);
        } else if (lease.isReady() && fatal == null && held.renewals().isDueBeforeReload()) {
          lease.start(new Task.Save(null, hung, new LeaseAction.Keep()));
        }
        return;
      }
      step.effects.add(new Notice.Interrupted());
    }
    held.tenure().lanes.forEach(Lane::cancel);
    if (!lease.isRunning()) {
      switch (draining.action()) {
        case LeaseAction.Write write -> {
          held.tenure().recordQueued();
          lease.start(held.renewals().begin(List.of(), write));
        }
        case LeaseAction.Abandon() -> endTenure(held);
      }
    }
  }

  private void driveRelease() {
    if (lease.task() instanceof Task.Observe) {
      lease.cancel();
    }
    if (!lease.isRunning()) {
      lease.start(new Task.Release());
    }
  }

  private void maintainLease(Holding held) {
    if (!lease.isReady()) {
      return;
    }
    Tenure tenure = held.tenure();
    boolean isBusy = tenure.isBusy() || !tick.running().isEmpty() || !tick.abandoned().isEmpty();
    if (lease.task() instanceof Task.Save || held.renewals().isDue(isBusy, hung)) {
      lease.start(held.renewals().begin(hung, new LeaseAction.Keep()));
    } else if (isPollDue && tenure.isLoaded()) {
      poll(new Task.Poll(!tenure.backlogs.all().isEmpty()));
    }
  }

  private void poll(Task task) {
    isPollDue = false;
    polledMs = step.nowMs;
    lease.start(task);
  }

  // ---- transitions

  /** Starts no more calls. The first action stands, unless the lease must be abandoned. */
  private void drain(LeaseAction action) {
    if (state instanceof Holding held) {
      state = new Draining(held, action, step.nowMs + step.settings.closeTimeoutMs(), false);
    } else if (state instanceof Draining draining && action instanceof LeaseAction.Abandon) {
      state = new Draining(draining.held(), action, draining.untilMs(), draining.closes());
    }
  }

  private void endTenure(Holding held) {
    held.tenure().lanes.forEach(Lane::cancel);
    if (held.tenure().events > 0) {
      held.tenure().report();
    }
    setHung(List.of());
    step.effects.add(new Notice.Ended());
    if (isClosing()) {
      lastBacklogs = held.tenure().storedBacklogs();
      state = new Releasing();
    } else {
      state = new StandingBy();
    }
    isPollDue = true;
    lease.pause(fatal == null ? 0 : Settings.NEVER);
  }

  private void beginClose(LeaseAction action) {
    drain(action);
    if (state instanceof Draining draining) {
      state = new Draining(draining.held(), draining.action(), draining.untilMs(), true);
    } else if (state instanceof StandingBy) {
      state = new Releasing();
    }
  }

  private void close(boolean isGraceful) {
    beginClose(new LeaseAction.Release());
    if (!isGraceful) {
      lease.cancel();
      holding().ifPresent(this::endTenure);
      state = new Closed();
    }
  }

  // ---- results

  private void done(long id, Result result) {
    Lane lane = laneOf(id);
    if (lane == null) {
      return; // The task was canceled.
    }
    if (!hung.isEmpty()) {
      setHung(hung.stream().filter(call -> call.task() != id).toList());
    }
    Task task = Objects.requireNonNull(lane.task());
    Holding held = holding().orElse(null);
    if (result instanceof Result.Failed failed) {
      failed(lane, failed);
    } else if (held == null) {
      lane.complete(result);
    } else {
      holderDone(held, lane, result);
    }
    if (held != null && task instanceof Task.Save save && save.endsTenure()) {
      endTenure(held);
      if (isClosing() && result instanceof Result.Failed) {
        state = new Closed();
      }
    } else if (task instanceof Task.Release) {
      state = new Closed();
    }
  }

  private @Nullable Lane laneOf(long id) {
    return lease.runs(id) ? lease : holding().map(held -> held.tenure().laneOf(id)).orElse(null);
  }

  private void failed(Lane lane, Result.Failed failed) {
    if (lane.equals(lease)) {
      isPollDue = true;
    }
    switch (failed.recovery()) {
      case REPEAT -> lane.failed(failed.cause());
      case RESIGN -> {
        lane.failed(failed.cause());
        fatal = failed.cause();
        drain(new LeaseAction.Release());
      }
      case STOP -> {
        lane.finish();
        fatal = failed.cause();
        beginClose(new LeaseAction.Abandon());
        step.effects.add(new Notice.Stopped(failed.cause()));
      }
    }
  }

  private void standbyDone(Task task, Result result) {
    if (result instanceof Result.Observed observed) {
      Task next = standby.observed(observed, hasTicks);
      if (next != null) {
        lease.start(next);
        return;
      }
    } else if (result instanceof Result.Rejected) {
      isPollDue = true;
      lease.pause(0);
      return;
    } else if (task instanceof Task.Announce) {
      standby.announced();
    } else if (task instanceof Task.Claim && state instanceof StandingBy) {
      var tenure = new Tenure(step);
      state = new Holding(tenure, new Renewals(step, tenure, lease.startedMs()));
      standby.claimed();
    }
    lease.recovered();
    hasJoined = true;
  }

  private void holderDone(Holding held, Lane lane, Result result) {
    lane.recovered();
    if (result instanceof Result.Rejected) {
      held.renewals().rejected(lane.task() instanceof Task.Save save && save.checkpoint() == null);
      lane.finish();
      drain(new LeaseAction.Abandon());
      return;
    }
    lane.complete(result);
    if (result instanceof Result.Loaded) {
      held.renewals().loaded();
    } else if (isWorking() && !lane.equals(lease)) {
      fatal = null;
    }
  }

  private void leaseDone(Task task, Result result) {
    Holding held = holding().orElse(null);
    if (held == null) {
      standbyDone(task, result);
      return;
    }
    Tenure tenure = held.tenure();
    if (result instanceof Result.Polled(var requests) && !requests.isEmpty()) {
      requests.forEach(tenure.backlogs::request);
      // Until the requests are recorded as read, a standby regards them as waiting work.
      tenure.markUnsaved();
    } else if (task instanceof Task.Save save) {
      held.renewals().succeeded(save, lease.startedMs());
    }
    if (hasTicks && (tenure.isBusy() || tenure.events > 0)) {
      tenure.report();
    }
  }

  // ---- state

  /** Returns whether this instance has claimed the lease once, or the holder knows of it. */
  public boolean hasJoined() {
    return hasJoined;
  }

  /**
   * Returns whether this instance holds the lease. A lapsed lease counts while polls confirm it.
   */
  public boolean isActive() {
    boolean isInDoubt =
        lease.failure() != null
            || (lease.isRunning() && step.nowMs - lease.startedMs() > step.settings.leaseMs());
    return isWorking()
        && holding().filter(held -> held.renewals().isValid() || !isInDoubt).isPresent();
  }

  /** Returns whether this instance has a tenure that is not ending. */
  public boolean isWorking() {
    return state instanceof Holding;
  }

  public boolean isClosed() {
    return state instanceof Closed;
  }

  /** Returns why the worker has stopped, or currently cannot use the log or the database. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(fatal)
        .or(() ->
            Stream.concat(
                    holding().stream().flatMap(held -> held.tenure().lanes.stream()),
                    Stream.of(lease))
                .map(Lane::failure)
                .filter(Objects::nonNull)
                .findFirst());
  }

  /** Returns the calls that have run for longer than {@link Settings#hangMs}. */
  public List<Activity> hung() {
    return hung;
  }

  /** Returns the basis of the lag, if this instance has loaded the checkpoint. */
  public Optional<Remaining> remaining(long wallUs) {
    return holding()
        .map(Holding::tenure)
        .filter(Tenure::isLoaded)
        .map(tenure -> tenure.remaining(wallUs));
  }

  /** Returns the current backlogs. */
  public List<StoredBacklog> backlogs() {
    return holding().map(held -> held.tenure().storedBacklogs()).orElse(lastBacklogs);
  }

  /** Returns the backlogs according to the last checkpoint. */
  public List<StoredBacklog> savedBacklogs() {
    return holding()
        .map(held -> held.renewals().saved())
        .map(Checkpoint::backlogs)
        .orElse(List.of());
  }

  /** Returns whether a key's backlog is being delivered, or can be as soon as it is its turn. */
  public boolean isRetrying(String key) {
    return isWorking()
        && !tick.abandoned().contains(key)
        && holding().filter(held -> held.tenure().isRetrying(key)).isPresent();
  }

  /**
   * Returns the position before which all events are handled, or -1 without a loaded checkpoint.
   */
  public long handledBefore() {
    return holding().map(held -> held.tenure().handledBefore()).orElse(-1L);
  }

  /** Returns a number that increases with each change that the current tenure must save. */
  public long version() {
    return holding().map(held -> held.tenure().version()).orElse(0L);
  }

  public boolean isSaved(long version) {
    return holding()
        .map(held -> held.renewals().isSaved() || held.renewals().savedVersion() >= version)
        .orElse(true);
  }

  public boolean isBusy() {
    return holding().filter(held -> held.tenure().isBusy()).isPresent();
  }

  /** Returns the position before which no instance will repeat an event, or -1 if it is unknown. */
  public long savedBefore() {
    return isSaved(version())
        ? handledBefore()
        : holding().map(held -> held.renewals().saved()).map(Checkpoint::handledBefore).orElse(-1L);
  }

  /** Returns a number that increases when the worker advances in the log or delivers a deadline. */
  public long advances() {
    return step.advances;
  }

  /**
   * Returns whether the calls have returned for a number of {@link #pages}, and for the deadlines
   * that were due at a time before the last of those pages was read.
   */
  public boolean hasFinished(long pages, long dueUs) {
    return step.concurrency == 1
        ? step.pages > pages
        : holding().filter(held -> held.tenure().hasFinished(pages, dueUs)).isPresent();
  }

  /** Returns how many pages of new events have been read, including empty pages. */
  public long pages() {
    return step.pages;
  }
}
