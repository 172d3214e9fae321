package dev.trimaran.events.toolkit.worker.core;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Admits the events and deadlines of a handler or a process manager to the {@link Window}, which
 * calls them. The event of a key that has a backlog joins that backlog instead.
 */
final class CallCursor extends Cursor {

  /** The wall clock can jump, so a wait for a deadline is short. */
  private static final long TIMER_WAIT_MS = 250;

  /** A running call can set a deadline, which does not end a wait that has already begun. */
  private static final long CALL_WAIT_MS = 100;

  /** Each step of a process ends a wait, so reads are spaced out while no call can start anyway. */
  private static final long BUSY_READ_INTERVAL_MS = 50;

  private final Window window;
  private long admissions;
  private ReadAhead readBeforePage = ReadAhead.NONE;
  private ReadAhead read = ReadAhead.NONE;

  /** Until the first read, the items are the previous holder's unfinished calls. */
  private boolean hasRead;

  /** All events recorded before this time are in the current page or an earlier page. */
  private long horizonUs = Long.MIN_VALUE;

  /** The processes whose events the current replay delivers, or null for all keys. */
  private @Nullable Set<String> replayedKeys;

  CallCursor(Step step, Tenure tenure, Coverage coverage, List<Item> unfinished) {
    super(step, tenure, 0, coverage, unfinished);
    window = new Window(step, tenure, this::windowEmptied);
  }

  /** Returns whether unfinished calls of the previous holder remain. */
  boolean isRecovering() {
    return (!hasRead && hasItems()) || window.count(Admitted.Kind.RESUME) > 0;
  }

  /**
   * Returns whether the recovery precedes any read. A resumed process may have waiting events,
   * which an event in its queue would overtake.
   */
  private boolean awaitsRecovery() {
    return !hasRead && (hasItems() || (tenure.holds.waiting() != null && !window.isEmpty()));
  }

  @Override
  boolean isCatchingUp() {
    return awaitsRecovery() || tenure.holds.hasReleased() || super.isCatchingUp();
  }

  @Override
  Coverage finished() {
    Admitted oldest = window.oldest();
    return oldest == null ? coverage() : oldest.coverage();
  }

  @Override
  boolean hasAdmitted() {
    return !window.isEmpty();
  }

  /**
   * Returns the number of pages from the oldest unfinished input's page through the current page.
   */
  long unfinishedPages() {
    Admitted oldest = window.oldest();
    return oldest == null ? 1 : read.pages() - oldest.read().pages();
  }

  Window window() {
    return window;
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
    if (tenure.handOver().isPresent()) {
      return;
    }
    if (needsRewind()) {
      // The released events may precede the queued events, and the deadlines between them.
      window.suspend();
      if (lane.isReady()) {
        rewind();
      }
    }
    window.drive();
    if (!needsRewind()) {
      boolean needsInput = admitAll();
      // Admitting the last unfinished call ends the recovery, and the rewind must precede any read.
      if (!needsRewind() && mayRead() && (needsInput || isReadAheadDue())) {
        readOn();
      }
    }
    window.check();
  }

  private boolean needsRewind() {
    return tenure.holds.needsRewind() && !awaitsRecovery();
  }

  /** Admits inputs, and returns whether it has stopped because none remains. */
  private boolean admitAll() {
    while (!window.isFull() && tenure.handOver().isEmpty()) {
      Item timer = nextTimer();
      if (timer == null && !hasItems()) {
        return true;
      }
      boolean hasAdvanced = timer == null ? takeItem() : admit(timer, Admitted.Kind.DEADLINE);
      if (!hasAdvanced) {
        break;
      }
    }
    return false;
  }

  /**
   * Returns a deadline whose earlier events are all admitted. Overdue deadlines leave half of the
   * window to new events. With a concurrency of 1, the window is empty here, so deadlines come
   * first.
   */
  private @Nullable Item nextTimer() {
    Item timer =
        tenure.holds.dueTimer(hasItems() ? firstItem().timeUs() : horizonUs, window::contains);
    boolean yields =
        timer != null
            && hasItems()
            && window.count(Admitted.Kind.DEADLINE) > window.count(Admitted.Kind.EVENT);
    return yields ? null : timer;
  }

  /** Passes the first item of the page, or returns false if the cursor must stay before it. */
  private boolean takeItem() {
    Item item = firstItem();
    Backlogs.Backlog backlog = tenure.backlogs.of(item);
    if (item.payload() instanceof Payload.Peer peer) {
      meet(peer, item.position());
    } else if (backlog != null) {
      tenure.backlogs.defer(backlog, item);
    } else if (item.payload() instanceof Payload.Unreadable(var failure)) {
      return hold(item, failure);
    } else if (hasRead && !window.contains(item.key()) && tenure.holds.mustWait(item)) {
      tenure.holds.addWaiting(item);
    } else {
      return admit(item, hasRead ? Admitted.Kind.EVENT : Admitted.Kind.RESUME);
    }
    pass(1);
    return true;
  }

  /** An unreadable event fails without a call, so that no later deadline can start meanwhile. */
  private boolean hold(Item event, Result.Threw failure) {
    tenure.needsLease();
    // The stream's backlog moves to this event, and nothing else records its admitted events.
    boolean followsAdmitted =
        tenure.holds.isReleased(event)
            && window.firstPosition(each -> each.streamKey().equals(event.streamKey()))
                < event.position();
    if (followsAdmitted || !window.mayAddKey()) {
      return false;
    }
    tenure.called(new Task.Call(event, 1), failure, event.position(), event.position());
    step.advances++;
    tenure.events++;
    pass(1);
    return true;
  }

  private boolean admit(Item item, Admitted.Kind kind) {
    tenure.needsLease();
    if (!window.contains(item.key()) && !window.mayAddKey()) {
      return false;
    }
    long from = hasItems() ? firstItem().position() : next();
    Waiting waiting = tenure.holds.waiting();
    if (kind == Admitted.Kind.RESUME && waiting != null) {
      // If the call fails, the process loses the deadlines that identify it as waiting.
      from = Math.min(from, waiting.from());
    }
    admissions++;
    window.add(new Admitted(item, kind, admissions, from, coverage(), readBeforePage));
    if (kind != Admitted.Kind.DEADLINE) {
      advance(1);
    }
    return true;
  }

  private boolean mayRead() {
    if (hasItems() || !lane.isReady() || awaitsRecovery() || tenure.handOver().isPresent()) {
      return false;
    }
    Admitted oldest = window.oldest();
    return oldest == null || !read.isTooFarFrom(oldest.read());
  }

  private boolean isReadAheadDue() {
    return step.concurrency > 1
        && !window.isEmpty()
        && step.nowMs - lane.startedMs() >= BUSY_READ_INTERVAL_MS;
  }

  /** Makes up for the report of a page whose calls were still running when the cursor left it. */
  private void windowEmptied() {
    if (hasRead && lane.isRunning()) {
      tenure.report();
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
      window.rewind(waiting.from());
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
    if (tenure.holds.hasReleased()) {
      tenure.holds.advance(Math.min(next(), window.firstPosition(tenure.holds::isReleased)));
    }
    if (next() < firstUndelivered()) {
      seek(firstUndelivered());
    }
    if (!coverage().isReplaying()) {
      replayedKeys = null;
    }
    finishPage(waitMs());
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
    long maxMs = window.isEmpty() || !step.settings.hasDeadlines() ? IDLE_WAIT_MS : CALL_WAIT_MS;
    Item timer = tenure.holds.dueTimer(Settings.NEVER, window::contains);
    return timer == null
        ? maxMs
        : Math.clamp(
            timer.timeUs() / 1_000 - step.wallUs / 1_000 + 1, 0, Math.min(maxMs, TIMER_WAIT_MS));
  }

  @Override
  void done(Task task, Result result) {
    if (result instanceof Result.Fetched page) {
      // The time after the read would be too late: an event may have been recorded in between.
      horizonUs = page.next() >= page.end() ? page.beganUs() : Long.MIN_VALUE;
      hasRead = true;
      readBeforePage = read;
      read = read.plus(page);
      accept(page);
    }
  }
}
