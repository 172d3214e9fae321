package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the turns of one lane. A <em>turn</em> is one page of one backlog, or ends at a failure. */
final class RetryTurn {
  private final Lane lane;
  private final Step step;
  private final Tenure tenure;
  private final Deque<Item> items = new ArrayDeque<>();
  private Backlogs.@Nullable Backlog current;

  /**
   * The start of the backlog according to this turn. A missed event can move the real start back.
   */
  private long from;

  private long next;
  private long bytes;

  /** The value of {@link Backlogs#releases} before the page was read. */
  private long releases;

  RetryTurn(Step step, Tenure tenure) {
    this.lane = tenure.newLane(this::done);
    this.step = step;
    this.tenure = tenure;
  }

  boolean isBusy() {
    return current != null;
  }

  boolean isFetching() {
    return lane.task() instanceof Task.FetchBacklog;
  }

  boolean isCalling() {
    return lane.hasUnfinishedCall();
  }

  /** Returns the size of the current page. */
  long bytes() {
    return bytes;
  }

  void drive() {
    while (current != null && lane.isReady()) {
      Backlogs.Backlog backlog = current;
      Item item = items.peek();
      if (lane.task() instanceof Task.FetchBacklog failed) {
        lane.start(failed);
      } else if (lane.task() instanceof Task.Call failed) {
        call(failed);
        return;
      } else if (item == null || isOutdated(backlog) || !tenure.mayRetry()) {
        endTurn(backlog);
      } else if (waitsWithStream(item) || item.position() < backlog.prefix.from(item.type())) {
        items.remove();
        advance(backlog);
      } else {
        Item timer = timerBefore(backlog, item);
        if (timer == null || !tenure.holds.holdsInBacklog(timer)) {
          call(new Task.Call(timer == null ? item : timer, backlog.attempts + 1));
          return;
        }
        endTurn(backlog);
        tenure.holds.takeOver(backlog, item);
      }
    }
  }

  private static @Nullable Item timerBefore(Backlogs.Backlog backlog, Item item) {
    return backlog.timers.stream()
        .filter(timer -> timer.timeUs() <= item.timeUs())
        .min(Timers.ORDER)
        .orElse(null);
  }

  private void call(Task.Call call) {
    tenure.needsLease();
    if (tenure.mayCall(lane)) {
      lane.start(call);
    }
  }

  /** An event of a process can belong to the backlog of the process and to that of its stream. */
  private boolean waitsWithStream(Item item) {
    Backlogs.Backlog stream = tenure.backlogs.get(item.streamKey());
    return stream != null && stream.isUnrouted() && stream.from <= item.position();
  }

  /** A page may omit the events that waited with their stream when it was read. */
  private boolean isOutdated(Backlogs.Backlog backlog) {
    return backlog.from != from || releases != tenure.backlogs.releases();
  }

  void begin(Backlogs.Backlog backlog) {
    current = backlog;
    from = backlog.from;
    releases = tenure.backlogs.releases();
    lane.start(
        new Task.FetchBacklog(
            backlog.stored(),
            backlog.last,
            backlog.skips,
            backlog.previous,
            tenure.storedBacklogs()));
    if (backlog.isRequested) {
      backlog.attempts = 0;
    }
    backlog.isRequested = false;
    tenure.backlogs.schedule(backlog, 0);
  }

  private void endTurn(Backlogs.Backlog backlog) {
    current = null;
    items.clear();
    bytes = 0;
    if (backlog.reason == null && backlog.from > backlog.last) {
      tenure.endBacklog(backlog);
    }
  }

  private void done(Task task, Result result) {
    Backlogs.Backlog backlog = Objects.requireNonNull(current);
    if (task instanceof Task.FetchBacklog fetch && result instanceof Result.Fetched page) {
      items.addAll(page.items());
      bytes = page.bytes();
      next = Math.max(from, Math.min(page.next(), fetch.last() + 1));
      if (items.isEmpty() || items.element().position() > from) {
        advance(backlog);
      }
    } else if (task instanceof Task.Call call && result instanceof Result.OfCall outcome) {
      if (backlog.from != from) {
        return; // The next turn repeats this call after the missed event.
      }
      boolean isOwn = call.item().key().equals(backlog.key);
      if (!isOwn && waitsWithStream(call.item())) {
        return; // Another turn has made the stream stuck, perhaps at an earlier event.
      }
      if (!isOwn && result instanceof Result.Threw unreadable && tenure.holds.isFull()) {
        // No further stream can be stuck, so the process stays stuck in its place.
        tenure.backlogs.failed(backlog, call.attempt(), unreadable);
        endTurn(backlog);
        return;
      }
      tenure.called(call, outcome, from, backlog.last);
      if (isOwn && result instanceof Result.Threw) {
        endTurn(backlog);
      } else if (call.item().equals(items.peek())) {
        backlog.previous = items.remove().payload();
        if (!step.settings.countsFirstAttempts()) {
          tenure.events++;
        }
        advance(backlog);
        if (items.isEmpty()) {
          endTurn(backlog);
        }
      }
    }
  }

  private void advance(Backlogs.Backlog backlog) {
    if (!isOutdated(backlog)) {
      from = items.isEmpty() ? next : items.element().position();
      tenure.backlogs.moveTo(backlog, from);
    }
  }
}
