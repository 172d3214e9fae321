package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a worker. It is a standby, then holds the lease, and then drains its calls before
 * it becomes a standby again or stops. This class is not thread-safe.
 */
public final class WorkerCore {

  /** How long closing waits for a write of the lease. */
  private static final long CLOSING_WRITE_MS = 10_000;

  private record Holding(Tenure tenure, Renewals renewals) {}

  /**
   * The end of a tenure.
   *
   * @param successor as in {@link Task.Save}, or null if the checkpoint must not be saved
   */
  private record Draining(@Nullable String successor, long untilMs) {}

  private final Step step;
  private final Lane lease;
  private final Standby standby;
  private @Nullable Holding holding;

  /** Invariant: null unless {@link #holding} is set. */
  private @Nullable Draining draining;

  private WorkerInput.Tick tick = new WorkerInput.Tick(List.of(), Set.of());
  private List<Activity> hung = List.of();
  private boolean hasTicks;
  private boolean isPollDue = true;
  private long polledMs;
  private boolean hasJoined;
  private boolean isClosing;
  private boolean isClosed;

  /** The keys that were set aside when the worker was closed. */
  private List<Checkpoint.Aside> lastAside = List.of();

  /** The failure that ended the last tenure. */
  private @Nullable Throwable fatal;

  public WorkerCore(Settings settings) {
    step = new Step(settings);
    lease = new Lane(step);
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
      case WorkerInput.Wake() -> resume(true);
      case WorkerInput.Flush() -> holding().ifPresent(held -> held.renewals.flush());
      case WorkerInput.Retry retry ->
          holding().ifPresent(held -> held.tenure.backlogs.request(retry));
      case WorkerInput.Close(boolean isGraceful) -> close(isGraceful);
    }
    if (holding != null) {
      driveHolder(holding);
    }
    if (holding == null && !isClosed) {
      driveStandby();
    }
    Checks.that(draining == null || holding != null, "only a lease holder drains");
    return step.effects;
  }

  private Optional<Holding> holding() {
    return Optional.ofNullable(holding);
  }

  // ---- time

  private void tick(WorkerInput.Tick passed) {
    tick = passed;
    hasTicks = true;
    List<Activity> overdue = new ArrayList<>();
    for (Activity call : passed.running()) {
      if (step.nowMs - call.timedSinceMs() >= step.settings.callTimeoutMs()) {
        step.effects.add(new WorkerEffect.TimeOut(call));
      } else if (step.nowMs - call.sinceMs() >= step.settings.leaseMs()) {
        overdue.add(
            new Activity(call.task(), call.key(), call.position(), call.sinceMs(), Settings.NEVER));
      }
    }
    setHung(overdue);
    resume(false);
    if (isClosing
        && lease.isRunning()
        && step.nowMs - lease.startedMs() >= CLOSING_WRITE_MS
        && (holding == null || !holding.tenure.isCalling())) {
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
    holding().ifPresent(held -> held.tenure.lanes.forEach(lane -> lane.tick(isForced)));
    // A projection's lease is briefly taken by each rebuild or retry.
    boolean isUrgent =
        holding == null
            ? step.settings.isTransactional()
            : !holding.tenure.backlogs.all().isEmpty();
    isPollDue |= isForced || step.nowMs - polledMs >= step.settings.pollMs(isUrgent);
  }

  // ---- starting tasks

  private void driveStandby() {
    if (isClosing) {
      if (lease.task() instanceof Task.Observe) {
        lease.cancel();
      }
      if (!lease.isRunning()) {
        lease.start(new Task.Release());
      }
    } else if (lease.isReady() && isPollDue) {
      poll(new Task.Observe());
    }
  }

  private void poll(Task task) {
    isPollDue = false;
    polledMs = step.nowMs;
    lease.start(task);
  }

  private void driveHolder(Holding held) {
    Tenure tenure = held.tenure;
    if (draining == null) {
      tenure.drive(held.renewals.isValid(), tick.abandoned());
      if (tenure.successor != null) {
        drain(tenure.successor);
      }
    }
    if (draining != null
        && (finishDraining(held, draining) || draining == null || draining.successor == null)) {
      return;
    }
    if (!lease.isReady()) {
      return;
    }
    boolean isBusy = tenure.isBusy() || !tick.running().isEmpty() || !tick.abandoned().isEmpty();
    if (lease.task() instanceof Task.Save || held.renewals.isDue(isBusy, hung)) {
      lease.start(held.renewals.begin(hung, null));
    } else if (isPollDue && tenure.isLoaded()) {
      poll(new Task.Poll(!tenure.backlogs.all().isEmpty()));
    }
  }

  /**
   * Starts no more calls. Once the checkpoint must not be saved, a later reason cannot undo that.
   */
  private void drain(@Nullable String successor) {
    if (holding != null && (draining == null || successor == null)) {
      draining =
          new Draining(
              successor,
              draining == null ? step.nowMs + step.settings.closeTimeoutMs() : draining.untilMs);
    }
  }

  /** Returns false while calls are still running. */
  private boolean finishDraining(Holding held, Draining end) {
    if (held.tenure.isCalling()) {
      if (step.nowMs < end.untilMs) {
        return false;
      }
      step.effects.add(new Notice.Interrupted());
    }
    held.tenure.lanes.forEach(Lane::cancel);
    if (lease.isRunning()) {
      return true;
    }
    if (end.successor == null) {
      endTenure(held);
    } else {
      lease.start(held.renewals.begin(List.of(), end.successor));
    }
    return true;
  }

  private void endTenure(Holding held) {
    held.tenure.lanes.forEach(Lane::cancel);
    if (held.tenure.events > 0) {
      held.tenure.report();
    }
    setHung(List.of());
    step.effects.add(new Notice.Ended());
    lastAside = isClosing ? held.tenure.aside() : List.of();
    holding = null;
    draining = null;
    isPollDue = true;
    lease.pause(fatal == null ? 0 : Settings.NEVER);
  }

  private void close(boolean isGraceful) {
    isClosing = true;
    if (isGraceful) {
      drain("");
    } else {
      lease.cancel();
      holding().ifPresent(this::endTenure);
      isClosed = true;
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
    Holding held = holding;
    if (result instanceof Result.Failed failed) {
      failed(lane, failed);
    } else if (held == null) {
      standbyDone(lane.finish(), result);
    } else {
      lane.recovered();
      holderDone(held, lane, lane.finish(), result);
    }
    if (held != null && task instanceof Task.Save save && save.successor() != null) {
      endTenure(held);
      isClosed = isClosing && result instanceof Result.Failed;
    }
    isClosed |= task instanceof Task.Release;
  }

  private @Nullable Lane laneOf(long id) {
    if (holding != null) {
      for (Lane lane : holding.tenure.lanes) {
        if (lane.runs(id)) {
          return lane;
        }
      }
    }
    return lease.runs(id) ? lease : null;
  }

  private void failed(Lane lane, Result.Failed failed) {
    isPollDue |= lane.equals(lease);
    switch (failed.recovery()) {
      case REPEAT -> lane.failed(failed.cause());
      case RESIGN -> {
        lane.failed(failed.cause());
        fatal = failed.cause();
        drain("");
      }
      case STOP -> {
        lane.finish();
        fatal = failed.cause();
        isClosing = true;
        drain(null);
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
    } else if (task instanceof Task.Claim && !isClosing) {
      var tenure = new Tenure(step);
      holding = new Holding(tenure, new Renewals(step, tenure, lease.startedMs()));
      standby.claimed();
    }
    lease.recovered();
    hasJoined = true;
  }

  private void holderDone(Holding held, Lane lane, Task task, Result result) {
    if (result instanceof Result.Rejected) {
      drain(null);
    } else if (lane.equals(lease)) {
      if (result instanceof Result.Polled(var requests)) {
        requests.forEach(held.tenure.backlogs::request);
        // Until the requests are recorded as read, a standby regards them as waiting work.
        held.tenure.version += requests.size();
      } else if (task instanceof Task.Save save) {
        held.renewals.succeeded(save, lease.startedMs());
      }
      if (hasTicks && (held.tenure.isBusy() || held.tenure.events > 0)) {
        held.tenure.report();
      }
    } else {
      held.tenure.done(lane, task, result);
      if (result instanceof Result.Loaded) {
        held.renewals.loaded();
      } else if (draining == null) {
        fatal = null;
      }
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
        && holding().filter(held -> held.renewals.isValid() || !isInDoubt).isPresent();
  }

  /** Returns whether this instance has a tenure that is not ending. */
  public boolean isWorking() {
    return holding != null && draining == null;
  }

  public boolean isClosed() {
    return isClosed;
  }

  /** Returns why the worker has stopped, or currently cannot use the log or the database. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(fatal)
        .or(() ->
            Stream.concat(
                    holding().stream().flatMap(held -> held.tenure.lanes.stream()),
                    Stream.of(lease))
                .map(Lane::failure)
                .filter(Objects::nonNull)
                .findFirst());
  }

  /** Returns the calls that have run for longer than the lease. */
  public List<Activity> hung() {
    return hung;
  }

  /** Returns the keys that are set aside now. */
  public List<Checkpoint.Aside> aside() {
    return holding().map(held -> held.tenure.aside()).orElse(lastAside);
  }

  /** Returns the keys that are set aside according to the last checkpoint. */
  public List<Checkpoint.Aside> savedAside() {
    return holding().map(held -> held.renewals.saved()).map(Checkpoint::aside).orElse(List.of());
  }

  /** Returns whether a key's backlog is being delivered, or can be as soon as it is its turn. */
  public boolean isRetrying(String key) {
    return isWorking()
        && !tick.abandoned().contains(key)
        && holding()
            .map(held -> held.tenure.backlogs.get(key))
            .filter(backlog -> backlog.turnMs() != Settings.NEVER)
            .isPresent();
  }

  /**
   * Returns the position before which all events are handled, or -1 without a loaded checkpoint.
   */
  public long handledBefore() {
    return holding == null ? -1 : holding.tenure.handledBefore();
  }

  /** Returns a number that increases with each change that the current tenure must save. */
  public long version() {
    return holding == null ? 0 : holding.tenure.version;
  }

  public boolean isSaved(long version) {
    return holding == null
        || holding.renewals.isSaved()
        || holding.renewals.savedVersion() >= version;
  }

  public boolean isBusy() {
    return holding != null && holding.tenure.isBusy();
  }

  /** Returns the position before which no instance will repeat an event, or -1 if it is unknown. */
  public long savedBefore() {
    return isSaved(version())
        ? handledBefore()
        : holding().map(held -> held.renewals.saved()).map(Checkpoint::handledBefore).orElse(-1L);
  }

  /** Returns a number that increases when the worker advances in the log or delivers a deadline. */
  public long advances() {
    return step.advances;
  }

  /** Returns how many pages of new events have been read, including empty pages. */
  public long pages() {
    return step.pages;
  }
}
