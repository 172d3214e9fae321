package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.List;

/** Reads the new events of one partition, and delivers them in time order with the deadlines. */
final class Cursor {
  private static final long IDLE_WAIT_MS = 1_000;

  /** The wall clock can jump, so a wait for a deadline is short. */
  private static final long TIMER_WAIT_MS = 250;

  /** How many positions without an event a transactional worker passes before it commits anyway. */
  private static final long MAX_UNCOMMITTED = 1_000;

  final Lane lane;
  private final Step step;
  private final Tenure tenure;
  private final int partition;
  private Coverage coverage;

  /** The current page. Invariant: {@code 0 <= index <= items.size()}. */
  private List<Item> items;

  private int index;
  private long next;
  private long end;

  /** Whether {@link #items} are the previous holder's unfinished calls. */
  private boolean isRecovering = true;

  /** Whether a page has been read, and has not been reported as finished. */
  private boolean hasPage;

  /** Whether the last read found nothing new. */
  private boolean isIdle;

  /** All events recorded before this time are in the current page or an earlier page. */
  private long horizonUs = Long.MIN_VALUE;

  private boolean hasWaited;
  private long committed;

  Cursor(Step step, Tenure tenure, int partition, Coverage coverage, List<Item> unfinished) {
    this.lane = new Lane(step);
    this.step = step;
    this.tenure = tenure;
    this.partition = partition;
    this.coverage = coverage;
    this.items = unfinished;
    this.next = coverage.readFrom();
    this.committed = next;
  }

  Coverage coverage() {
    return coverage;
  }

  long end() {
    return end;
  }

  boolean hasItems() {
    return index < items.size();
  }

  boolean isRecovering() {
    return isRecovering && hasItems();
  }

  void drive() {
    while (lane.isReady() && tenure.handOver().isEmpty()) {
      Item item = hasItems() ? items.get(index) : null;
      // A missed event may cancel a deadline.
      Item timer =
          coverage.isReplaying()
              ? null
              : tenure.timers.due(item == null ? horizonUs : item.timeUs());
      if (timer != null) {
        call(timer);
        return;
      } else if (item == null) {
        finishPage();
      } else if (step.settings.isTransactional()) {
        lane.start(new Task.Commit(partition, items.subList(index, items.size()), next));
      } else if (item.payload() instanceof Payload.Peer peer) {
        meet(peer, item.position());
      } else if (tenure.backlogs.defer(item.streamKey(), item.position())
          || tenure.backlogs.defer(item.key(), item.position())) {
        pass(1);
      } else {
        call(item);
        return;
      }
    }
  }

  private void call(Item item) {
    if (tenure.mayCall(lane) && !tenure.backlogs.isFull()) {
      lane.start(new Task.Call(item, 1));
    }
  }

  /**
   * An announcement precedes the events that its instance writes, so a handover here misses none.
   */
  private void meet(Payload.Peer peer, long position) {
    List<String> added =
        peer.types().stream().filter(type -> !coverage.types().contains(type)).toList();
    if (!added.isEmpty()) {
      coverage = coverage.missing(added, position);
      if (peer.isRecent()) {
        tenure.handOverTo(peer.id());
      }
      step.effects.add(new Notice.PassingOver(added));
    }
    pass(1);
  }

  private void finishPage() {
    boolean waits = hasPage && next >= end;
    if (step.settings.isTransactional() && next - committed >= (isIdle ? 1 : MAX_UNCOMMITTED)) {
      lane.start(new Task.Commit(partition, List.of(), next));
      return;
    }
    if (hasPage) {
      hasPage = false;
      if (!isIdle || hasWaited) {
        tenure.report();
      }
      hasWaited = waits;
    }
    items = List.of();
    index = 0;
    lane.start(waits ? new Task.Await(next, waitMs()) : new Task.Fetch(partition, next));
  }

  private long waitMs() {
    long dueUs = tenure.timers.earliestUs();
    return dueUs == Settings.NEVER
        ? IDLE_WAIT_MS
        : Math.clamp(dueUs / 1_000 - step.wallUs / 1_000 + 1, 0, TIMER_WAIT_MS);
  }

  void done(Task task, Result result) {
    if (result instanceof Result.Fetched page) {
      accept(page);
    } else if (result instanceof Result.Committed(int count)) {
      tenure.events += count;
      pass(count);
      committed = coverage.readFrom();
    } else if (task instanceof Task.Call call) {
      boolean isTimer = !hasItems() || !items.get(index).equals(call.item());
      long from = coverage.readFrom();
      tenure.called(call, result, from, isTimer || isRecovering ? from - 1 : from);
      step.advances++;
      if (!isTimer) {
        // A handler counts successful calls, and a process manager counts all that it has read.
        boolean counts =
            result instanceof Result.Called || step.settings.mode() == Settings.Mode.SERIAL;
        tenure.events += counts && !isRecovering ? 1 : 0;
        pass(1);
      }
    }
  }

  private void accept(Result.Fetched page) {
    items =
        coverage.isReplaying()
            ? page.items().stream()
                .filter(item -> coverage.isPending(item.type(), item.position()))
                .toList()
            : page.items();
    isIdle = page.next() == next;
    step.advances += isIdle ? 0 : 1;
    step.pages++;
    next = page.next();
    end = page.end();
    // The time after the read would be too late: an event may have been recorded in between.
    horizonUs = next >= end ? page.beganUs() : Long.MIN_VALUE;
    hasPage = true;
    isRecovering = false;
    // A new position alone is no reason to save, or each checkpoint would cause the next one.
    tenure.version += (page.events() > 0 && items.isEmpty()) || coverage.isReplaying() ? 1 : 0;
    pass(0);
  }

  private void pass(int count) {
    index += count;
    tenure.version += count;
    coverage = coverage.advance(hasItems() ? items.get(index).position() : next);
  }

  void check() {
    Checks.that(index <= items.size(), "a cursor stays within its page", index, items.size());
    Checks.that(
        !hasItems() || coverage.readFrom() <= items.get(index).position(),
        "a checkpoint never passes an undelivered event");
  }
}
