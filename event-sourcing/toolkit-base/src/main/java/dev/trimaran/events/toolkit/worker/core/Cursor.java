package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.base.Checks;
import java.util.List;

/** Reads the new events of one partition, a page at a time. A subclass delivers them. */
abstract sealed class Cursor permits CallCursor, TransactionCursor {

  static final long IDLE_WAIT_MS = 1_000;

  /** How long after a read the lag may ignore the events that have been recorded since. */
  private static final long RECENT_READ_MS = 100;

  final Lane lane;
  final Step step;
  final Tenure tenure;
  final int partition;
  private Coverage coverage;

  /** The current page. Invariant: {@code 0 <= index <= items.size()}. */
  private List<Item> items;

  private int index;
  private long next;
  private long end;
  private long readMs = Long.MIN_VALUE;

  /** Whether a page has been read, and has not been reported as finished. */
  private boolean hasPage;

  /** Whether the current page begins before the events that the coverage lacks. */
  private boolean isRereading;

  private boolean isIdle;
  private boolean hasWaited;

  Cursor(Step step, Tenure tenure, int partition, Coverage coverage, List<Item> firstItems) {
    this.step = step;
    this.tenure = tenure;
    this.partition = partition;
    this.coverage = coverage;
    this.items = firstItems;
    this.next = coverage.readFrom();
    this.lane = tenure.newLane(this::done);
  }

  /** Starts the next task, if one can start. */
  abstract void drive();

  abstract void done(Task task, Result result);

  /** Returns whether inputs from before the checkpoint's position remain. */
  boolean isCatchingUp() {
    return coverage.isReplaying();
  }

  /** Returns whether an item of a page that is read again has yet to be delivered. */
  boolean isPending(Item item) {
    return coverage.isPending(item);
  }

  /** Returns the coverage that a checkpoint may store. */
  Coverage finished() {
    return coverage;
  }

  /** Returns whether the cursor has passed inputs that are running or queued. */
  boolean hasAdmitted() {
    return false;
  }

  /** Returns the events that the cursor has passed, whose calls may not have returned yet. */
  final Coverage coverage() {
    return coverage;
  }

  /** Returns the position that follows the current page. */
  final long next() {
    return next;
  }

  /** Returns the end of the log, as of the last read. */
  final long end() {
    return end;
  }

  /** Returns whether the last read found nothing new. */
  final boolean isIdle() {
    return isIdle;
  }

  /** Returns whether the last read is recent, and its events are handled. */
  final boolean isUpToDate() {
    return !hasItems() && readMs > step.nowMs - RECENT_READ_MS;
  }

  final boolean hasItems() {
    return index < items.size();
  }

  final Item firstItem() {
    return items.get(index);
  }

  final List<Item> remainingItems() {
    return items.subList(index, items.size());
  }

  final void recordMissed(List<String> types, long from) {
    coverage = coverage.missing(types, from);
  }

  /** Records that all followed events from a position on may have to be delivered again. */
  final void rewindCoverage(long from) {
    coverage = coverage.rewind(from);
  }

  /** Discards the current page, so that the next page begins at the given position. */
  final void seek(long position) {
    items = List.of();
    index = 0;
    next = position;
    hasPage = false;
  }

  /** Reads the next page. At the end of the log, first waits for an event for the given time. */
  final void finishPage(long waitMs) {
    boolean waits = hasPage && next >= end;
    leavePage(waits);
    lane.start(waits ? new Task.Await(next, waitMs) : fetch());
  }

  /** Reports the current page as finished. */
  final void leavePage(boolean waits) {
    if (hasPage) {
      hasPage = false;
      if ((!isIdle || hasWaited) && !hasAdmitted()) {
        tenure.report();
      }
      hasWaited = waits;
    }
    items = List.of();
    index = 0;
  }

  /** Only released streams have pending events before the events that the coverage lacks. */
  private Task fetch() {
    return next < coverage.readFrom() && tenure.holds.hasReleased()
        ? new Task.FetchReleased(next, coverage.readFrom(), tenure.storedBacklogs())
        : new Task.Fetch(partition, next);
  }

  final void accept(Result.Fetched page) {
    items = page.items();
    isRereading = next < coverage.readFrom();
    if (next < coverage.position()) {
      items = items.stream().filter(this::isPending).toList();
      tenure.markUnsaved();
    } else if (page.events() > 0 && items.isEmpty()) {
      // A new position alone is no reason to save, or each checkpoint would cause the next one.
      tenure.markUnsaved();
    }
    isIdle = page.next() == next;
    if (!isIdle) {
      step.advances++;
    }
    step.pages++;
    next = page.next();
    end = page.end();
    readMs = step.nowMs;
    hasPage = true;
    pass(0);
  }

  /** Moves the checkpoint past the first items, which are handled or in a backlog. */
  final void pass(int count) {
    if (count > 0) {
      tenure.markUnsaved();
    }
    advance(count);
  }

  /** Moves past the first items without asking for a checkpoint. */
  final void advance(int count) {
    index += count;
    coverage = coverage.advance(hasItems() ? firstItem().position() : next);
  }

  final void check() {
    Checks.that(index <= items.size(), "a cursor stays within its page", index, items.size());
    Checks.that(
        !hasItems() || isRereading || coverage.readFrom() <= firstItem().position(),
        "a checkpoint never passes an undelivered event");
  }
}
