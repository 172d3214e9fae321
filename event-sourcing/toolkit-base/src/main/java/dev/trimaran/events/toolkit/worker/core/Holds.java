package dev.trimaran.events.toolkit.worker.core;

import dev.trimaran.events.toolkit.worker.core.Backlogs.Backlog;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps deadlines behind the events that a process manager cannot read or route (rule 10). The
 * stream of such an event has a backlog with two states:
 *
 * <pre>
 *            readable or skipped (2)               reread (3)
 *   stuck (1) ----------------------&gt; released ----------------&gt; no backlog
 *      ^                                 |
 *      +--- another unreadable event ----+
 * </pre>
 *
 * <ol>
 *   <li>Deadlines that fall due after the event are <em>held</em>. An event that follows a held
 *       deadline of its process is {@link Waiting}.
 *   <li>A retry only <em>probes</em> the event. All due probes precede any delivery, so that one
 *       pass over the log serves all streams.
 *   <li>The cursor rewinds, and delivers the released streams, the waiting events and the deadlines
 *       in time order. A process ignores an input for which it has a step.
 * </ol>
 */
final class Holds {
  private final Lane lane;
  private final Tenure tenure;

  /** Invariant: the earliest hold of a stuck stream. It rises only together with a rewind. */
  private long afterUs = Settings.NEVER;

  /** Invariant: the first position of a released stream's backlog. */
  private long releasedFrom = Long.MAX_VALUE;

  private @Nullable Waiting waiting;
  private boolean needsRewind;

  Holds(Tenure tenure) {
    this.lane = tenure.newLane(this::probed);
    this.tenure = tenure;
  }

  /** Continues from a checkpoint whose backlogs have been restored. */
  void restore() {
    summarize();
    needsRewind = hasReleased();
  }

  private Stream<Backlog> streams() {
    return tenure.backlogs.all().stream().filter(Backlog::isUnrouted);
  }

  private static long earliestHoldUs(Stream<Backlog> streams) {
    return streams
        .mapToLong(each -> each.stored().holdsAfterUs())
        .reduce(Settings.NEVER, Math::min);
  }

  private void summarize() {
    afterUs = earliestHoldUs(streams().filter(each -> !each.isReleased()));
    releasedFrom =
        streams()
            .filter(Backlog::isReleased)
            .mapToLong(each -> each.from)
            .reduce(Long.MAX_VALUE, Math::min);
  }

  // ---- holding

  /** Makes the stream of an unreadable event stuck. The cursor has passed {@code last}. */
  void hold(Item event, long last, Result.Threw failure) {
    Backlog stream = tenure.backlogs.open(event.key(), event.position(), last);
    long timeUs = event.timeUs();
    if (stream.reason != null) {
      timeUs = Math.min(timeUs, stream.stored().holdsAfterUs());
    }
    stream.obstacle = new Obstacle.UnreadableEvent(timeUs);
    tenure.backlogs.moveTo(stream, event.position());
    tenure.backlogs.failed(stream, 1, failure);
    summarize();
  }

  boolean isFull() {
    return streams().count() >= Settings.MAX_STUCK;
  }

  /**
   * Returns the earliest deadline that is due by the given time and not held, omitting busy keys.
   */
  @Nullable Item dueTimer(long timeUs, Predicate<String> isBusy) {
    return tenure.timers.due(Math.min(timeUs, afterUs), isBusy);
  }

  boolean isHeld(Item timer) {
    return timer.timeUs() > afterUs;
  }

  /** Returns when the next deadline can fire, or {@link Settings#NEVER}. */
  long nextTimerUs() {
    Item timer = dueTimer(Settings.NEVER, key -> false);
    return timer == null ? Settings.NEVER : timer.timeUs();
  }

  /** The retrier can be ahead of the cursor, so a released stream still holds its deadlines. */
  boolean holdsInBacklog(Item timer) {
    return timer.timeUs() > earliestHoldUs(streams());
  }

  /** Returns whether an event follows a held deadline of its process. */
  boolean mustWait(Item event) {
    if (afterUs == Settings.NEVER) {
      return false;
    }
    // The log's clock can go back, and the event must not overtake a waiting event then.
    long timeUs = waiting == null ? event.timeUs() : waiting.with(event).untilUs();
    Item timer = tenure.timers.earliest(event.key());
    return timer != null && isHeld(timer) && timer.timeUs() <= timeUs;
  }

  void addWaiting(Item event) {
    waiting = waiting == null ? new Waiting(event.position(), event.timeUs()) : waiting.with(event);
    tenure.markUnsaved();
  }

  /** Replaces a process's backlog, whose next event follows a held deadline. */
  void takeOver(Backlog process, Item event) {
    tenure.endBacklog(process);
    addWaiting(event);
    if (hasReleased()) {
      needsRewind = true;
    }
  }

  @Nullable Waiting waiting() {
    return waiting;
  }

  // ---- probing

  boolean isProbing() {
    return lane.task() != null;
  }

  void drive(Set<String> blocked) {
    if (!lane.isReady()) {
      return;
    }
    if (lane.task() instanceof Task.FetchBacklog failed) {
      lane.start(failed);
      return;
    }
    Backlog stream = tenure.backlogs.due(each -> each.isUnrouted() && !blocked.contains(each.key));
    if (stream != null) {
      stream.isRequested = false;
      tenure.backlogs.schedule(stream, 0);
      lane.start(
          new Task.FetchBacklog(stream.stored(), stream.from, stream.skips, null, List.of()));
    }
  }

  private void probed(Task task, Result result) {
    if (task instanceof Task.FetchBacklog probe && result instanceof Result.Fetched page) {
      Backlog stream = Objects.requireNonNull(tenure.backlogs.get(probe.backlog().key()));
      if (stream.from != probe.last()) {
        return; // An earlier event has become stuck meanwhile.
      }
      List<Item> items = page.items();
      if (!items.isEmpty()
          && items.getFirst().payload() instanceof Payload.Unreadable(var failure)) {
        tenure.backlogs.failed(stream, 1, failure);
      } else {
        tenure.backlogs.moveTo(stream, probe.skip() ? stream.from + 1 : stream.from);
        summarize();
        needsRewind = true;
      }
    }
  }

  // ---- rereading

  boolean needsRewind() {
    return needsRewind;
  }

  /** Records that the cursor is responsible for the waiting events again. */
  void rewound() {
    needsRewind = false;
    waiting = null;
  }

  boolean hasReleased() {
    return releasedFrom != Long.MAX_VALUE;
  }

  long releasedFrom() {
    return releasedFrom;
  }

  boolean isReleased(Item event) {
    Backlog stream = tenure.backlogs.get(event.streamKey());
    return stream != null && stream.isReleased() && stream.from <= event.position();
  }

  /** Records that the cursor has passed the released events before a position. */
  void advance(long next) {
    if (releasedFrom > next) {
      return;
    }
    for (Backlog stream : streams().filter(Backlog::isReleased).toList()) {
      tenure.backlogs.moveTo(stream, Math.max(stream.from, next));
      if (next > stream.last) {
        tenure.backlogs.remove(stream);
      }
    }
    summarize();
  }
}
