package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The work of one period as the lease holder. It is discarded when the lease is lost. */
final class Tenure {
  final Timers timers = new Timers();
  final Backlogs backlogs;
  final List<Lane> lanes = new ArrayList<>();

  /** Increases with each change that must be saved. */
  long version;

  /** The number of events since the last report. */
  int events;

  private final Step step;
  private final Lane loader;
  private final Retrier retrier;
  private final List<Cursor> cursors = new ArrayList<>();
  private Optional<LeaseAction.HandOver> handOver = Optional.empty();
  private long settledBefore;
  private boolean hasLease;
  private boolean wantsCall;

  Tenure(Step step) {
    this.step = step;
    backlogs = new Backlogs(step);
    loader = new Lane(step);
    retrier = new Retrier(step, this);
    lanes.add(loader);
    lanes.add(retrier.lane);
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
    // Missed events may precede a backlog. They cannot be delivered while there is no room to fail.
    if (!isCatchingUp() || backlogs.isFull() || retrier.isBusy()) {
      retrier.drive(abandoned);
    }
    for (Cursor cursor : cursors) {
      cursor.drive();
      cursor.check();
    }
  }

  private boolean isCatchingUp() {
    return cursors.getFirst().isRecovering() || cursors.getFirst().coverage().isReplaying();
  }

  /**
   * In serial mode, a call that the log has interrupted comes first, or it would count as settled.
   */
  boolean mayCall(Lane lane) {
    wantsCall = true;
    Lane other = lane.equals(retrier.lane) ? cursors.getFirst().lane : retrier.lane;
    return hasLease && !(step.settings.mode() == Settings.Mode.SERIAL && other.hasUnfinishedCall());
  }

  /** Returns whether the lease is needed now. */
  boolean isBusy() {
    return !isLoaded() || wantsCall || retrier.isBusy() || isCalling();
  }

  boolean isCalling() {
    for (Lane lane : lanes) {
      if (lane.isRunning() && (lane.hasUnfinishedCall() || lane.equals(loader))) {
        return true;
      }
    }
    return false;
  }

  void done(Lane lane, Task task, Result result) {
    if (result instanceof Result.Loaded loaded) {
      restore(loaded);
    } else if (lane.equals(retrier.lane)) {
      retrier.done(task, result);
    } else {
      for (Cursor cursor : cursors) {
        if (cursor.lane.equals(lane)) {
          cursor.done(task, result);
        }
      }
    }
  }

  private void restore(Result.Loaded loaded) {
    for (Coverage coverage : loaded.partitions()) {
      var cursor = new Cursor(step, this, cursors.size(), coverage, loaded.unfinished());
      cursors.add(cursor);
      lanes.add(cursor.lane);
    }
    loaded
        .aside()
        .forEach(aside -> backlogs.restore(aside, cursors.getFirst().coverage().position()));
    loaded.timers().stream().collect(Collectors.groupingBy(Item::key)).forEach(timers::replace);
    version += loaded.isChanged() ? 1 : 0;
    if (!loaded.dropped().isEmpty()) {
      step.effects.add(new Notice.PassingOver(loaded.dropped()));
    }
  }

  /** Records a call's result. If it has failed, a new backlog has the given range. */
  void called(Task.Call call, Result result, long from, long last) {
    String key = call.item().key();
    if (result instanceof Result.Called called) {
      Backlogs.Backlog backlog = backlogs.get(key);
      if (backlog == null) {
        timers.replace(key, called.timers());
      } else {
        backlog.timers = called.timers();
      }
      settledBefore = Math.max(settledBefore, called.settledBefore());
      version++;
    } else if (result instanceof Result.Threw threw) {
      timers.replace(key, List.of());
      version += backlogs.failed(key, from, last, call.attempt(), threw) ? 1 : 0;
    }
  }

  /** Returns the position before which all partitions have passed every event, or -1. */
  long position() {
    return cursors.stream().mapToLong(cursor -> cursor.coverage().readFrom()).min().orElse(-1);
  }

  long handledBefore() {
    return backlogs.all().stream().mapToLong(backlog -> backlog.from).reduce(position(), Math::min);
  }

  List<Checkpoint.Aside> aside() {
    return backlogs.all().stream().map(Backlogs.Backlog::aside).toList();
  }

  long dueUs() {
    return isCatchingUp() || handOver.isPresent()
        ? 0
        : backlogs.all().stream()
            .mapToLong(backlog -> backlog.dueUs)
            .reduce(timers.earliestUs(), Math::min);
  }

  @Nullable Checkpoint checkpoint() {
    if (!isLoaded() || step.settings.isTransactional()) {
      return null;
    }
    Cursor cursor = cursors.getFirst();
    long position = cursor.coverage().position();
    long settled = cursor.isRecovering() ? 0 : Math.max(position, settledBefore);
    return new Checkpoint(
        cursor.coverage(), aside(), timers.oldestPosition(position), settled, dueUs());
  }

  void report() {
    if (isLoaded()) {
      long position = position();
      long behind = cursors.stream().mapToLong(Cursor::end).reduce(position, Math::max) - position;
      boolean isCaughtUp = behind == 0 && cursors.stream().noneMatch(Cursor::hasItems);
      int resuming =
          (int) backlogs.all().stream().filter(backlog -> backlog.reason == null).count();
      step.effects.add(
          new Notice.Progressed(
              events, position, behind, isCaughtUp, backlogs.all().size() - resuming, resuming));
      events = 0;
    }
  }
}
