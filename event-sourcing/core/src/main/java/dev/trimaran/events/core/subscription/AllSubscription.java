package dev.trimaran.events.core.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.filter.EventFilter;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.List;
import java.util.Set;

/**
 * A subscription to {@code $all}. It reads the log page by page and waits at the end for more.
 * History and live events take the same path, so none is lost or sent twice between them.
 *
 * <p>A filtered subscription also sends a checkpoint after every {@code interval} events that it
 * has read, matching or not. The subscriber has received all matching events up to it.
 */
public final class AllSubscription {

  /** A live subscriber that is more than so many events behind reads history again. */
  public static final int BEHIND = 4_096;

  /** Events that a subscriber misses at most with {@link PlantedBug#HANDOVER_WITH_GAP}. */
  private static final int SKIPPED = 10;

  private final EventFilter filter;
  private final boolean filtered;
  private final long interval;
  private final Set<PlantedBug> bugs;

  /** {@code checkpoint < next}: a checkpoint is never beyond an event that is still to be sent. */
  private long next;

  private long checkpoint;
  private boolean live;

  /**
   * @param after the position before the first event to send; -1 begins with the first event of the
   *     log
   * @param interval events between two checkpoints
   */
  public AllSubscription(long after, EventFilter filter, long interval) {
    this(after, filter, interval, Set.of());
  }

  /** With planted bugs, for tests. */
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

  /** The position to read from. */
  public long next() {
    return next;
  }

  /**
   * Takes a page that was read from {@link #next} on.
   *
   * @param events of the page, in order; scavenged ones are missing
   * @param end the position after the last one that the page covers
   * @param log the position that the next event of the log will get
   */
  public void page(List<RecordedEvent> events, long end, long log, SubscriptionSink sink) {
    Checks.that(
        end >= next && end <= log, "a page must start at the requested position", next, end);
    if (live && log - next > BEHIND) {
      live = false;
      sink.fellBehind(next - 1);
    }
    for (RecordedEvent event : events) {
      Checks.that(event.position() >= next, "events must arrive in order", event.position(), next);
      checkpointBefore(event.position(), sink);
      if (filter.takes(event)) {
        sink.event(event);
      }
      next = event.position() + 1;
    }
    checkpointBefore(end, sink);
    boolean skips = bugs.contains(PlantedBug.HANDOVER_WITH_GAP) && !live && log - end < SKIPPED;
    next = skips ? log : end;
    if (next == log && !live) {
      live = true;
      if (filtered && checkpoint < next - 1) {
        sendCheckpoint(next - 1, sink);
      }
      sink.caughtUp(next - 1);
    }
  }

  /** Sends a checkpoint if one is due, before the event at {@code position}. */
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
