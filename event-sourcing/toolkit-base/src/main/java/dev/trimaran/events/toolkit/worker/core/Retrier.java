package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Delivers the backlogs. A <em>turn</em> is one page of one backlog, or ends at a failure. */
final class Retrier {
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

  Retrier(Step step, Tenure tenure) {
    this.lane = tenure.newLane(this::done);
    this.step = step;
    this.tenure = tenure;
  }

  boolean isBusy() {
    return current != null;
  }

  void drive(Set<String> blocked) {
    while (lane.isReady()) {
      Backlogs.Backlog backlog = current;
      Item item = items.peek();
      if (backlog == null) {
        beginTurn(tenure.backlogs.due(blocked));
        return;
      } else if (lane.task() instanceof Task.FetchBacklog failed) {
        lane.start(failed);
      } else if (lane.task() instanceof Task.Call failed) {
        call(failed);
        return;
      } else if (item == null || backlog.from != from) {
        endTurn(backlog);
      } else if (waitsElsewhere(backlog, item)) {
        Backlogs.Backlog own = Objects.requireNonNull(tenure.backlogs.get(item.key()));
        if (!own.equals(backlog)) {
          tenure.backlogs.defer(own, item.position());
        }
        items.remove();
        advance(backlog);
      } else {
        Item first =
            backlog.timers.stream()
                .filter(timer -> timer.timeUs() <= item.timeUs())
                .min(Timers.ORDER)
                .orElse(item);
        call(new Task.Call(first, backlog.attempts + 1));
        return;
      }
    }
  }

  private void call(Task.Call call) {
    tenure.needsLease();
    if (tenure.mayCall(lane)) {
      lane.start(call);
    }
  }

  /** An event of a process can belong to the backlog of the process and to that of its stream. */
  private boolean waitsElsewhere(Backlogs.Backlog backlog, Item item) {
    if (!item.key().equals(backlog.key)) {
      return tenure.backlogs.get(item.key()) != null;
    }
    Backlogs.Backlog stream = tenure.backlogs.get(item.streamKey());
    return stream != null && !stream.key.equals(backlog.key) && stream.from <= item.position();
  }

  private void beginTurn(Backlogs.@Nullable Backlog backlog) {
    if (backlog != null) {
      current = backlog;
      from = backlog.from;
      lane.start(
          new Task.FetchBacklog(backlog.stored(), backlog.last, backlog.skips, backlog.previous));
      if (backlog.isRequested) {
        backlog.attempts = 0;
      }
      backlog.isRequested = false;
      tenure.backlogs.schedule(backlog, 0);
    }
  }

  private void endTurn(Backlogs.Backlog backlog) {
    current = null;
    items.clear();
    if (backlog.reason == null && backlog.from > backlog.last) {
      tenure.backlogs.remove(backlog);
      tenure.timers.replace(backlog.key, backlog.timers);
    }
  }

  private void done(Task task, Result result) {
    Backlogs.Backlog backlog = Objects.requireNonNull(current);
    if (task instanceof Task.FetchBacklog fetch && result instanceof Result.Fetched page) {
      items.addAll(page.items());
      next = Math.max(from, Math.min(page.next(), fetch.last() + 1));
      if (items.isEmpty() || items.element().position() > from) {
        advance(backlog);
      }
    } else if (task instanceof Task.Call call && result instanceof Result.OfCall outcome) {
      if (backlog.from != from) {
        return; // The next turn repeats this call after the missed event.
      }
      tenure.called(call, outcome, from, from);
      if (result instanceof Result.Threw && call.item().key().equals(backlog.key)) {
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
    if (backlog.from == from) {
      from = items.isEmpty() ? next : items.element().position();
      tenure.backlogs.moveTo(backlog, from);
    }
  }
}
