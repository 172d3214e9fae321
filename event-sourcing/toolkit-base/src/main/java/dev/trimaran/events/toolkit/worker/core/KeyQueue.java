package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.worker.core.Backlogs.Backlog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * The admitted inputs of one key, which are called in order. Each call can set and cancel
 * deadlines, so an event is compared with its key's deadlines only when its turn comes.
 */
final class KeyQueue {
  final String key;
  final Lane lane;
  private final Step step;
  private final Tenure tenure;

  /** Invariant: all inputs after the first are events. */
  private final Deque<Admitted> inputs = new ArrayDeque<>(2);

  /** Whether the first input's call has begun. The call may since have been interrupted. */
  private boolean hasBegun;

  /** Whether the queued events must become a backlog instead of being called. */
  private boolean isSuspended;

  KeyQueue(Step step, Tenure tenure, String key, Lane lane) {
    this.step = step;
    this.tenure = tenure;
    this.key = key;
    this.lane = lane;
  }

  void add(Admitted input) {
    inputs.add(input);
  }

  boolean isEmpty() {
    return inputs.isEmpty();
  }

  Admitted first() {
    return inputs.element();
  }

  /** Returns the lowest position of a matching event, or {@link Long#MAX_VALUE}. */
  long firstPosition(Predicate<Item> matches) {
    return inputs.stream()
        .filter(input -> input.kind() == Admitted.Kind.EVENT && matches.test(input.item()))
        .mapToLong(Admitted::from)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  void rewind(long position) {
    for (int i = inputs.size(); i > 0; i--) {
      inputs.add(inputs.remove().rewind(position));
    }
  }

  /** Starts the next call, or repeats a call that an outage has interrupted. */
  void drive() {
    if (!lane.isReady()) {
      return;
    }
    tenure.needsLease();
    if (!tenure.mayCall(lane)) {
      return;
    }
    if (!hasBegun && first().kind() == Admitted.Kind.EVENT) {
      selectInput();
    }
    if (!isEmpty()) {
      hasBegun = true;
      lane.start(new Task.Call(first().item(), 1));
    }
  }

  /** Puts a due deadline first (rule 1), and removes the events that must wait (rule 10). */
  private void selectInput() {
    boolean isWaiting = false;
    while (!isEmpty()) {
      Item event = first().item();
      Backlog stream = tenure.backlogs.of(event);
      Item timer = tenure.timers.earliest(key);
      if (stream != null) {
        tenure.backlogs.defer(stream, event);
      } else if (timer == null || (timer.timeUs() > event.timeUs() && !isWaiting)) {
        return;
      } else if (tenure.holds.isHeld(timer)) {
        isWaiting = true;
        tenure.holds.addWaiting(event);
      } else {
        inputs.addFirst(first().precededBy(timer));
        return;
      }
      inputs.remove();
      tenure.markUnsaved();
    }
  }

  void called(Task.Call call, Result.OfCall result) {
    Admitted input = inputs.remove();
    hasBegun = false;
    boolean isEvent = input.kind() == Admitted.Kind.EVENT;
    boolean hasFailed = result instanceof Result.Threw;
    if (isEvent && hasFailed) {
      openBacklog(input);
    }
    tenure.called(call, result, input.from(), input.last());
    step.advances++;
    if (isEvent && (!hasFailed || step.settings.countsFirstAttempts())) {
      tenure.events++;
    }
    if (hasFailed || isSuspended) {
      moveToBacklog();
    }
  }

  /** Moves the queued events to a backlog as soon as the current call has returned. */
  void suspend() {
    isSuspended = true;
    if (!hasBegun) {
      moveToBacklog();
    }
  }

  private void moveToBacklog() {
    for (Admitted event : inputs) {
      Backlog backlog = tenure.backlogs.of(event.item());
      if (backlog == null) {
        Backlog opened = openBacklog(event);
        opened.obstacle = new Obstacle.None();
        tenure.backlogs.moveTo(opened, event.from());
        tenure.timers.replace(key, List.of()); // The retrier's first call returns the deadlines.
      } else {
        tenure.backlogs.defer(backlog, event.item());
      }
    }
    inputs.clear();
    tenure.markUnsaved();
  }

  private Backlog openBacklog(Admitted event) {
    // If the event was missed, the stream's other events before the checkpoint are handled.
    long from = step.settings.ignoresDuplicates() ? event.from() : event.coverage().position();
    Backlog backlog = tenure.backlogs.open(key, from, event.last());
    tenure.backlogs.defer(backlog, event.item());
    return backlog;
  }

  void check() {
    Checks.that(!isEmpty(), "a key leaves the window with its last input");
    Checks.that(
        hasBegun || first().kind() == Admitted.Kind.EVENT, "only an event waits in the window");
  }
}
