package dev.trimaran.events.core.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.List;
import java.util.Set;

/**
 * A subscription to {@code $all}. It reads the log page by page and waits at the end for new
 * events. Historical and live events follow the same code path, so no event is lost or duplicated
 * when the subscriber catches up.
 *
 * <p>A subscription with a filter also sends a progress marker, called a checkpoint, after every
 * {@code interval} events that it reads, whether or not they match. A checkpoint contains a
 * position and guarantees that the subscriber has received all matching events up to that position.
 */
public final class AllSubscription {

  /**
   * The number of events by which a subscriber that has caught up may lag before it is reported as
   * having fallen behind.
   */
  public static final int MAX_LIVE_LAG = 4_096;

  /** The maximum number of events that {@link PlantedBug#HANDOVER_WITH_GAP} skips. */
  private static final int MAX_SKIPPED = 10;

  private final EventFilter filter;
  private final boolean filtered;
  private final long interval;
  private final Set<PlantedBug> bugs;

  /**
   * The position of the next event to read. Invariant: {@code checkpoint < next}, so a checkpoint
   * never covers an event that has yet to be sent.
   */
  private long next;

  private long checkpoint;
  private boolean live;

  /**
   * Creates a subscription.
   *
   * @param after the position after which to start, or -1 to start at the beginning of the log
   * @param interval the number of events between checkpoints
   */
  public AllSubscription(long after, EventFilter filter, long interval) {
    this(after, filter, interval, Set.of());
  }

  /** Creates a subscription with deliberate bugs, which the tests must detect. */
  public AllSubscription(long after, EventFilter filter, long interval, Set<PlantedBug> bugs) {
    Checks.argument(after >= -1, "the start position must be -1 or greater");
    Checks.argument(interval > 0, "the checkpoint interval must be at least one event");
    this.filter = filter;
    this.filtered = !(filter instanceof EventFilter.All);
    this.interval = interval;
    this.next = after + 1;
    this.checkpoint = after;
    this.bugs = Set.copyOf(bugs);
  }

  /** Returns the position from which to read the next page. */
  public long next() {
    return next;
  }

  /**
   * Returns a selector for the next page. Besides the matching events, {@link #page} needs each
   * event before which a checkpoint is due.
   */
  public EventSelector selector() {
    EventSelector matching = filter.selector();
    if (matching == EventSelector.ALL) {
      return matching;
    }
    return new EventSelector() {
      private long planned = checkpoint;

      @Override
      public boolean selects(long position, String stream, String type) {
        if (position - 1 - planned < interval) {
          return matching.selects(position, stream, type);
        }
        planned = position - 1;
        return true;
      }
    };
  }

  /**
   * Processes a page that was read starting at {@link #next}.
   *
   * @param events the events in the page, in order, except those that have been removed from disk
   *     or that {@link #selector} has rejected
   * @param end the end position of the page, exclusive
   * @param logEnd the position that the next event in the log will be assigned
   */
  public void page(List<RecordedEvent> events, long end, long logEnd, SubscriptionSink sink) {
    Checks.that(
        end >= next && end <= logEnd, "a page must start at the requested position", next, end);
    if (live && logEnd - next > MAX_LIVE_LAG) {
      live = false;
      sink.fellBehind(next - 1);
    }
    EventFilter pageFilter = filter.forOnePage();
    for (RecordedEvent event : events) {
      Checks.that(event.position() >= next, "events must arrive in order", event.position(), next);
      checkpointBefore(event.position(), sink);
      if (pageFilter.matches(event)) {
        sink.event(event);
      }
      next = event.position() + 1;
    }
    checkpointBefore(end, sink);
    boolean skips =
        bugs.contains(PlantedBug.HANDOVER_WITH_GAP) && !live && logEnd - end < MAX_SKIPPED;
    next = skips ? logEnd : end;
    if (next == logEnd && !live) {
      live = true;
      if (filtered && checkpoint < next - 1) {
        sendCheckpoint(next - 1, sink);
      }
      sink.caughtUp(next - 1);
    }
  }

  /** Sends a checkpoint for the position just before {@code position}, if a checkpoint is due. */
  private void checkpointBefore(long position, SubscriptionSink sink) {
    if (filtered && position - 1 - checkpoint >= interval) {
      sendCheckpoint(position - 1, sink);
    }
  }

  private void sendCheckpoint(long position, SubscriptionSink sink) {
    checkpoint = position;
    sink.checkpoint(position);
  }
}
