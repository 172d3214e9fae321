package dev.trimaran.events.core.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.PlantedBug;
import dev.trimaran.events.core.model.RecordedEvent;
import java.util.List;
import java.util.Set;

/**
 * A subscription to one stream. It reads the stream page by page and waits at the end for new
 * events. It also waits if the stream does not exist yet or is soft-deleted.
 *
 * <p>A subscriber may ask to start after a revision that the stream has not reached yet. It then
 * receives only events after that revision, and is not reported as caught up until the stream
 * reaches that revision.
 */
public final class StreamSubscription {

  private final Set<PlantedBug> bugs;
  private long next;
  private boolean live;

  /**
   * Creates a subscription.
   *
   * @param after the revision after which to start, or -1 to start at the first event
   */
  public StreamSubscription(long after) {
    this(after, Set.of());
  }

  /** Creates a subscription with deliberate bugs, which the tests must detect. */
  public StreamSubscription(long after, Set<PlantedBug> bugs) {
    Checks.argument(after >= -1, "the start revision must be -1 or greater");
    this.next = after + 1;
    this.bugs = Set.copyOf(bugs);
  }

  /** Returns the revision from which to read the next page. */
  public long next() {
    return next;
  }

  /**
   * Processes a page that was read starting at {@link #next}.
   *
   * @param events the events in the page, in order, without truncated events
   * @param nextRevision the revision at which the next page starts
   * @param end whether the page reached the end of the stream
   * @param last the stream's last revision, or -1 if there is none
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
    if (live && last - next > AllSubscription.MAX_LIVE_LAG) {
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
