package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The work of one period as the lease holder. It is discarded when the lease is lost. */
final class Tenure {
  final Timers timers = new Timers();
  final Backlogs backlogs;
  final Holds holds;
  final List<Lane> lanes = new ArrayList<>();

  /** Increases with each change that must be saved. */
  private long version;

  /** No call starts until this version is saved. Invariant: {@code requiredVersion <= version}. */
  private long requiredVersion;

  /** The number of events since the last report. */
  int events;

  private final Step step;
  private final OpenCalls calls = new OpenCalls();
  private final Lane loader;
  private final Retrier retrier;
  private final List<Cursor> cursors = new ArrayList<>();

  /**
   * The stored skips beyond the loaded checkpoint, whose inputs are delivered again after a crash.
   */
  private final List<WorkerInput.Retry> skipsAhead = new ArrayList<>();

  private Optional<LeaseAction.HandOver> handOver = Optional.empty();
  private boolean hasLease;
  private boolean wantsCall;
  private boolean wasPaused;

  Tenure(Step step) {
    this.step = step;
    backlogs = new Backlogs(step, this::markUnsaved);
    loader = newLane(this::loadDone);
    retrier = new Retrier(step, this);
    holds = new Holds(this);
  }

  /** Adds a lane. Draining, timeouts and renewals cover any number of lanes. */
  Lane newLane(BiConsumer<Task, Result> owner) {
    var lane =
        new Lane(
            step,
            calls,
            (task, result) -> {
              updateObstacle(task, result);
              owner.accept(task, result);
            });
    lanes.add(lane);
    return lane;
  }

  /** Even a result that the retrier discards shows whether the key has unfinished commands. */
  private void updateObstacle(Task task, Result result) {
    Backlogs.Backlog backlog =
        task instanceof Task.Call call ? backlogs.get(call.item().key()) : null;
    if (backlog == null || backlog.isUnrouted()) {
      return;
    }
    if (result instanceof Result.Called) {
      backlog.obstacle = new Obstacle.None();
    } else if (backlog.obstacle instanceof Obstacle.None) {
      backlog.obstacle = new Obstacle.FailedCall();
    }
  }

  /** Records a change that the next checkpoint must save. */
  void markUnsaved() {
    version++;
  }

  /** Records a change that must be saved before the next call. */
  void requireSave() {
    markUnsaved();
    requiredVersion = version;
  }

  long requiredVersion() {
    return requiredVersion;
  }

  long version() {
    return version;
  }

  @Nullable Lane laneOf(long task) {
    for (Lane lane : lanes) {
      if (lane.runs(task)) {
        return lane;
      }
    }
    return null;
  }

  /** Returns the handover that must end this tenure, if another instance has a newer definition. */
  Optional<LeaseAction.HandOver> handOver() {
    return handOver;
  }

  void handOverTo(String successor) {
    handOver = Optional.of(new LeaseAction.HandOver(successor));
  }

  boolean isLoaded() {
    return !cursors.isEmpty();
  }

  /**
   * Starts the tasks that can start. {@code abandoned} has the keys that must not be called yet.
   */
  void drive(boolean isLeaseValid, Set<String> abandoned) {
    hasLease = isLeaseValid;
    wantsCall = false;
    if (!isLoaded()) {
      if (loader.isReady()) {
        loader.start(new Task.Load());
      }
      return;
    }
    reportPause();
    holds.drive(abandoned);
    if (holds.isProbing()) {
      return;
    }
    // A free slot goes to the side with fewer calls, so neither retries nor new events starve.
    if (cursors.getFirst() instanceof CallCursor cursor
        && 2 * cursor.window().unfinishedCalls() < calls.size()) {
      cursor.drive();
    }
    retrier.drive(abandoned);
    for (Cursor cursor : cursors) {
      cursor.drive();
      cursor.check();
    }
  }

  private void reportPause() {
    boolean isPaused = backlogs.isFull();
    if (isPaused && !wasPaused) {
      step.effects.add(new Notice.Paused());
    }
    wasPaused = isPaused;
  }

  private boolean isCatchingUp() {
    return isLoaded() && cursors.getFirst().isCatchingUp();
  }

  /**
   * Earlier events may precede a backlog. They cannot be delivered while there is no room to fail.
   */
  boolean mayRetry() {
    return !isCatchingUp() || backlogs.isFull();
  }

  /** See {@link WorkerCore#isRetrying}. */
  boolean isRetrying(String key) {
    Backlogs.Backlog backlog = backlogs.get(key);
    if (backlog == null || backlog.isReleased()) {
      return !mayRetry(); // The cursor delivers the inputs that have waited.
    }
    return backlog.turnMs() != Settings.NEVER;
  }

  /** Returns whether a lane may call. A call that an outage has interrupted keeps its slot. */
  boolean mayCall(Lane lane) {
    return lane.hasUnfinishedCall() ? hasLease : mayBeginCall();
  }

  boolean mayBeginCall() {
    // With a single slot, a handler's slow retry would delay all other streams (rule 4).
    boolean hasRetrySlot =
        step.concurrency == 1 && step.settings.mode() == Settings.Mode.OVERLAPPING;
    return hasLease && (hasRetrySlot || calls.size() < step.concurrency);
  }

  /**
   * Turns the queued events into backlogs, so that the last checkpoint passes the finished calls.
   */
  void recordQueued() {
    if (isLoaded() && cursors.getFirst() instanceof CallCursor cursor) {
      cursor.window().suspend();
    }
  }

  /** Ends the cursor's wait, whose timeout may be from before a jump of the wall clock. */
  void endWait() {
    if (step.settings.hasDeadlines()
        && isLoaded()
        && cursors.getFirst().lane.task() instanceof Task.Await) {
      cursors.getFirst().lane.cancel();
    }
  }

  /** See {@link WorkerCore#hasFinished}. */
  boolean hasFinished(long pages, long dueUs) {
    return isLoaded()
        && cursors.getFirst() instanceof CallCursor cursor
        && step.pages - cursor.unfinishedPages() >= pages
        && holds.nextTimerUs() > dueUs;
  }

  /** Records that a call is ready, so that a lapsed lease is renewed. */
  void needsLease() {
    wantsCall = true;
  }

  /** Returns whether the lease is needed now. */
  boolean isBusy() {
    return !isLoaded() || wantsCall || retrier.isBusy() || holds.isProbing() || isCalling();
  }

  boolean isCalling() {
    for (Lane lane : lanes) {
      if (lane.isRunning() && (lane.hasUnfinishedCall() || lane.equals(loader))) {
        return true;
      }
    }
    return false;
  }

  private void loadDone(Task task, Result result) {
    if (result instanceof Result.Loaded loaded) {
      restore(loaded);
    }
  }

  private void restore(Result.Loaded loaded) {
    for (Coverage coverage : loaded.partitions()) {
      cursors.add(
          step.settings.isTransactional()
              ? new TransactionCursor(step, this, cursors.size(), coverage)
              : new CallCursor(step, this, coverage, loaded.unfinished()));
    }
    loaded
        .backlogs()
        .forEach(stored -> backlogs.restore(stored, cursors.getFirst().coverage().position()));
    loaded.timers().stream().collect(Collectors.groupingBy(Item::key)).forEach(timers::replace);
    holds.restore();
    loaded.requests().forEach(backlogs::request);
    long position = cursors.getFirst().coverage().position();
    loaded.requests().stream()
        .filter(request -> request.skip() && request.position() >= position)
        .forEach(skipsAhead::add);
    if (step.settings.mode() == Settings.Mode.SERIAL
        && cursors.getFirst().coverage().isReplaying()) {
      requireSave(); // The replay may include waiting events; see CallCursor.rewind.
    } else if (loaded.isChanged()) {
      markUnsaved();
    }
    if (!loaded.dropped().isEmpty()) {
      step.effects.add(new Notice.PassingOver(loaded.dropped()));
    }
  }

  /** Records a call's result. If it has failed, a new backlog has the given range. */
  void called(Task.Call call, Result.OfCall result, long from, long last) {
    String key = call.item().key();
    if (result instanceof Result.Called called) {
      Backlogs.Backlog backlog = backlogs.get(key);
      if (backlog == null) {
        timers.replace(key, called.timers());
      } else {
        backlog.timers = called.timers();
      }
      markUnsaved();
    } else if (result instanceof Result.Threw threw) {
      if (call.item().payload() instanceof Payload.Unreadable) {
        long passed = cursors.getFirst().coverage().position() - 1;
        holds.hold(call.item(), Math.max(last, passed), threw);
      } else {
        timers.replace(key, List.of());
        Backlogs.Backlog backlog = backlogs.open(key, from, last);
        backlogs.failed(backlog, call.attempt(), threw);
        repeatSkip(backlog);
      }
    }
  }

  private void repeatSkip(Backlogs.Backlog backlog) {
    boolean wasSkipped =
        skipsAhead.removeIf(skip ->
            skip.key().equals(backlog.key)
                && skip.input().equals(backlog.input)
                && (skip.position() == backlog.from || !skip.input().isEmpty()));
    if (wasSkipped) {
      backlogs.request(new WorkerInput.Retry(backlog.key, backlog.from, backlog.input, true));
    }
  }

  /** Returns a key and its deadlines to the cursor. */
  void endBacklog(Backlogs.Backlog backlog) {
    backlogs.remove(backlog);
    timers.replace(backlog.key, backlog.timers);
  }

  /** Returns the position before which all partitions have passed every event, or -1. */
  long position() {
    return cursors.stream().mapToLong(cursor -> cursor.finished().readFrom()).min().orElse(-1);
  }

  long handledBefore() {
    return backlogs.all().stream().mapToLong(backlog -> backlog.from).reduce(position(), Math::min);
  }

  List<StoredBacklog> storedBacklogs() {
    return backlogs.all().stream().map(Backlogs.Backlog::stored).toList();
  }

  long dueUs() {
    boolean hasEarlierInputs =
        isLoaded()
            && cursors.getFirst() instanceof CallCursor cursor
            && (cursor.isRecovering() || cursor.finished().isReplaying());
    return hasEarlierInputs || isCatchingUp() || handOver.isPresent()
        ? 0
        : backlogs.all().stream()
            .mapToLong(backlog -> backlog.dueUs)
            .reduce(holds.nextTimerUs(), Math::min);
  }

  @Nullable Checkpoint checkpoint() {
    if (!isLoaded() || !(cursors.getFirst() instanceof CallCursor cursor)) {
      return null;
    }
    Coverage finished = cursor.finished();
    long position = finished.position();
    long settled = cursor.isRecovering() ? 0 : calls.settledBefore(position);
    return new Checkpoint(
        finished,
        storedBacklogs(),
        holds.waiting(),
        timers.oldestPosition(position),
        settled,
        dueUs(),
        timers.overdue(step.wallUs));
  }

  /** Returns the basis of the lag. The tenure must be loaded. */
  Remaining remaining(long wallUs) {
    Coverage slowest =
        cursors.stream()
            .map(Cursor::finished)
            .min(Comparator.comparingLong(Coverage::readFrom))
            .orElseThrow();
    return Remaining.of(slowest, storedBacklogs(), holds.waiting())
        .withDeadlines(timers.countDue(wallUs), timers.earliestUs());
  }

  void report() {
    if (isLoaded()) {
      long position = position();
      long behind = cursors.stream().mapToLong(Cursor::end).reduce(position, Math::max) - position;
      boolean isCaughtUp = behind == 0 && cursors.stream().allMatch(Cursor::isUpToDate);
      int resuming =
          (int) backlogs.all().stream().filter(backlog -> backlog.reason == null).count();
      step.effects.add(
          new Notice.Progressed(
              events,
              position,
              behind,
              isCaughtUp,
              backlogs.all().size() - resuming,
              remaining(step.wallUs)));
      events = 0;
    }
  }
}
