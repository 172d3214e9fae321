package dev.trimaran.events.core.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.List;
import java.util.Set;

/**
 * A subscription to a stream. It reads the stream page by page and waits at the end for more. It
 * also waits for a stream that does not exist yet or is soft-deleted. A subscription that begins
 * beyond the end is not caught up until the stream has reached its revision, because it skips the
 * events up to there.
 */
public final class StreamSubscription {

  private final Set<PlantedBug> bugs;
  private long next;
  private boolean live;

  /**
   * @param after the revision before the first event to send; -1 begins with the first event
   */
  public StreamSubscription(long after) {
    this(after, Set.of());
  }

  /** With planted bugs, for tests. */
  public StreamSubscription(long after, Set<PlantedBug> bugs) {
    Checks.argument(after >= -1, "the start revision must be -1 or greater");
    this.next = after + 1;
    this.bugs = Set.copyOf(bugs);
  }

  /** The revision to read from. */
  public long next() {
    return next;
  }

  /**
   * Takes a page that was read from {@link #next} on.
   *
   * @param events of the page, in order; truncated ones are missing
   * @param nextRevision where the next page begins
   * @param end whether the page reached the end of the stream
   * @param last revision of the stream, -1 when there is none
   */
  public void page(
      List<RecordedEvent> events,
      long nextRevision,
      boolean end,
      long last,
      SubscriptionSink sink) {
    boolean truncated = !events.isEmpty() && events.getFirst().revision() > next;
    if (truncated && bugs.contains(PlantedBug.TRUNCATED_AWAITED)) {
      return;
    }
    if (live && last - next > AllSubscription.BEHIND) {
      live = false;
      sink.fellBehind(next - 1);
    }
    for (RecordedEvent event : events) {
      Checks.that(event.revision() >= next, "events must arrive in order", event.revision(), next);
      sink.event(event);
      next = event.revision() + 1;
    }
    next = Math.max(next, nextRevision);
    if (end && !live && next - 1 <= last) {
      live = true;
      sink.caughtUp(next - 1);
    }
  }
}
