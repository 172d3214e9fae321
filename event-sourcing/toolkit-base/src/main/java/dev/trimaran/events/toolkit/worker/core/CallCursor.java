package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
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

  CallCursor(Step step, Tenure tenure, Coverage coverage, List<Item> unfinished) {
    super(step, tenure, 0, coverage, unfinished);
  }

  /** Returns whether unfinished calls of the previous holder remain. */
  boolean isRecovering() {
    return !hasRead && hasItems();
  }

  @Override
  boolean isCatchingUp() {
    return isRecovering() || super.isCatchingUp();
  }

  @Override
  void drive() {
    while (lane.isReady() && tenure.handOver().isEmpty()) {
      Item timer = dueTimer();
      if (timer != null) {
        call(timer);
        return;
      }
      if (!hasItems()) {
        finishPage(waitMs());
        return;
      }
      Item item = firstItem();
      Backlogs.Backlog backlog = tenure.backlogs.of(item);
      if (item.payload() instanceof Payload.Peer peer) {
        meet(peer, item.position());
      } else if (backlog != null) {
        tenure.backlogs.defer(backlog, item.position());
      } else {
        call(item);
        return;
      }
      pass(1);
    }
  }

  /** Returns the deadline that precedes the next event, if there is one. */
  private @Nullable Item dueTimer() {
    if (coverage().isReplaying()) {
      return null; // A missed event may cancel the deadline.
    }
    return tenure.timers.due(hasItems() ? firstItem().timeUs() : horizonUs);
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
      if (peer.isRecent()) {
        tenure.handOverTo(peer.id());
      }
      step.effects.add(new Notice.PassingOver(added));
    }
  }

  private long waitMs() {
    long dueUs = tenure.timers.earliestUs();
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

  private void called(Task.Call call, Result.OfCall result) {
    boolean isTimer = !hasItems() || !firstItem().equals(call.item());
    boolean isEvent = hasRead && !isTimer;
    long from = coverage().readFrom();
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
