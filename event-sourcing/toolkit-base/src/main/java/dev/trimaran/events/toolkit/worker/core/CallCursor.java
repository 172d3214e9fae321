package dev.trimaran.events.toolkit.worker.core;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the events of a handler or a process manager in separate calls, in time order with the
 * deadlines. The event of a key that has a backlog joins that backlog instead.
 */
final class CallCursor extends Cursor {

  /** The wall clock can jump, so a wait for a deadline is short. */
  private static final long TIMER_WAIT_MS = 250;

  /** Until the first read, the items are the previous holder's unfinished calls. */
  private boolean hasRead;

  /** All events recorded before this time are in the current page or an earlier page. */
  private long horizonUs = Long.MIN_VALUE;

  /** The processes whose events the current replay delivers, or null for all keys. */
  private @Nullable Set<String> replayedKeys;

  CallCursor(Step step, Tenure tenure, Coverage coverage, List<Item> unfinished) {
    super(step, tenure, 0, coverage, unfinished);
  }

  /** Returns whether unfinished calls of the previous holder remain. */
  boolean isRecovering() {
    return !hasRead && hasItems();
  }

  @Override
  boolean isCatchingUp() {
    return isRecovering() || tenure.holds.hasReleased() || super.isCatchingUp();
  }

  @Override
  boolean isPending(Item item) {
    boolean isReplayed =
        replayedKeys == null
            || replayedKeys.contains(item.key())
            || item.payload() instanceof Payload.Unreadable;
    return item.position() >= coverage().position()
        || tenure.holds.isReleased(item)
        || (isReplayed && super.isPending(item));
  }

  @Override
  void drive() {
    while (lane.isReady() && tenure.handOver().isEmpty()) {
      if (lane.task() instanceof Task.Call interrupted) {
        call(interrupted.item());
        return;
      }
      if (tenure.holds.needsRewind() && !isRecovering()) {
        rewind();
      }
      Item timer = tenure.holds.dueTimer(hasItems() ? firstItem().timeUs() : horizonUs);
      if (timer != null) {
        call(timer);
        return;
      }
      if (!hasItems()) {
        readOn();
        return;
      }
      Item item = firstItem();
      Backlogs.Backlog backlog = tenure.backlogs.of(item);
      if (item.payload() instanceof Payload.Peer peer) {
        meet(peer, item.position());
      } else if (backlog != null) {
        tenure.backlogs.defer(backlog, item);
      } else if (hasRead && tenure.holds.mustWait(item)) {
        tenure.holds.addWaiting(item);
      } else {
        call(item);
        return;
      }
      pass(1);
    }
  }

  /** Returns to the first event that has waited for an unreadable event. */
  private void rewind() {
    Waiting waiting = tenure.holds.waiting();
    if (waiting != null) {
      if (!coverage().isReplaying()) {
        replayedKeys = new HashSet<>();
      }
      if (replayedKeys != null) {
        replayedKeys.addAll(tenure.timers.dueKeys(waiting.untilUs()));
      }
      rewindCoverage(waiting.from());
      // The stored checkpoint identifies the waiting processes by deadlines that calls will remove.
      tenure.requireSave();
    }
    tenure.holds.rewound();
    horizonUs = Long.MIN_VALUE;
    seek(firstUndelivered());
  }

  private long firstUndelivered() {
    return Math.min(coverage().readFrom(), tenure.holds.releasedFrom());
  }

  private void readOn() {
    tenure.holds.advance(next());
    if (next() < firstUndelivered()) {
      seek(firstUndelivered());
    }
    if (!coverage().isReplaying()) {
      replayedKeys = null;
    }
    finishPage(waitMs());
  }

  private void call(Item item) {
    tenure.needsLease();
    if (tenure.mayCall(lane) && !tenure.backlogs.isFull()) {
      lane.start(new Task.Call(item, 1));
    }
  }

  /**
   * An announcement precedes the events that its instance writes, so a handover here misses none.
   */
  private void meet(Payload.Peer peer, long position) {
    List<String> added =
        peer.types().stream().filter(type -> !coverage().types().contains(type)).toList();
    if (!added.isEmpty()) {
      recordMissed(added, position);
      step.effects.add(new Notice.PassingOver(added));
    }
    boolean isNewer = !added.isEmpty() || peer.versions().exceeds(step.settings.versions());
    if (isNewer && peer.isRecent()) {
      tenure.handOverTo(peer.id());
    }
  }

  private long waitMs() {
    long dueUs = tenure.holds.nextTimerUs();
    return dueUs == Settings.NEVER
        ? IDLE_WAIT_MS
        : Math.clamp(dueUs / 1_000 - step.wallUs / 1_000 + 1, 0, TIMER_WAIT_MS);
  }

  @Override
  void done(Task task, Result result) {
    if (result instanceof Result.Fetched page) {
      // The time after the read would be too late: an event may have been recorded in between.
      horizonUs = page.next() >= page.end() ? page.beganUs() : Long.MIN_VALUE;
      hasRead = true;
      accept(page);
    } else if (task instanceof Task.Call call && result instanceof Result.OfCall outcome) {
      called(call, outcome);
    }
  }

  /** Prepares the backlog of a failed key that has inputs before the checkpoint's position. */
  private void openEarlierBacklog(Item failed) {
    long position = coverage().position();
    Waiting waiting = tenure.holds.waiting();
    if (isRecovering() && waiting != null) {
      // The process loses the deadlines that identify it as waiting.
      tenure.backlogs.open(failed.key(), waiting.from(), position - 1);
    } else if (failed.position() < position && !step.settings.ignoresDuplicates()) {
      // The event was missed, but the stream's other events before the position are handled.
      tenure.backlogs.defer(
          tenure.backlogs.open(failed.key(), position, failed.position()), failed);
    }
  }

  private void called(Task.Call call, Result.OfCall result) {
    boolean isTimer = !hasItems() || !firstItem().equals(call.item());
    boolean isEvent = hasRead && !isTimer;
    long from = hasItems() ? firstItem().position() : next();
    if (result instanceof Result.Threw) {
      openEarlierBacklog(call.item());
    }
    // Unless an event has failed, a new backlog starts as an empty range.
    tenure.called(call, result, from, isEvent ? from : from - 1);
    step.advances++;
    if (isEvent && (result instanceof Result.Called || step.settings.countsFirstAttempts())) {
      tenure.events++;
    }
    if (!isTimer) {
      pass(1);
    }
  }
}
