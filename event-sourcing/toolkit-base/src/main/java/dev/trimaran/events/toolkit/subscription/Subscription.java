package dev.trimaran.events.toolkit.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.time.Duration;
import java.util.List;

/**
 * A catch-up subscription: a cursor over all past and future events that match a query, starting at
 * a given position. It returns each event once and in order. Historical and live events are read in
 * the same way, so no event can be lost in a switch from one to the other.
 *
 * <pre>{@code
 * var subscription = new Subscription(log, query, checkpoint);
 * while (true) {
 *   Page page = subscription.next(Duration.ofSeconds(1));
 *   page.events().forEach(this::handle);
 *   checkpoint = page.next();                             // advances even if nothing matched
 * }
 * }</pre>
 *
 * <p>A subscription is not thread-safe. It does not need to be closed: simply stop calling it, or
 * interrupt the thread.
 */
public final class Subscription {

  private final EventLog log;
  private final Backoff backoff;
  private final HeldEvents held;
  private Read read;
  private HistoryReader reader;
  private long resetNumber = EventStoreResets.count();

  /**
   * Creates a subscription that retries indefinitely while the store is unavailable.
   *
   * @param from the first position to read: 0 for all events, or {@link Page#next} of the last page
   *     that was processed
   */
  public Subscription(EventLog log, EventQuery query, long from) {
    this(log, Read.matching(query).from(from), Backoff.FOREVER);
  }

  /**
   * Creates a subscription with a custom page size or retry policy.
   *
   * @param first the first read, which must be a forward read of a query
   * @param backoff the retry policy to use while the store is unavailable
   */
  public Subscription(EventLog log, Read first, Backoff backoff) {
    Checks.argument(
        first.selection() instanceof Selection.Matching && first.direction() == Direction.FORWARDS,
        "a subscription must read a query forwards; to follow a single stream, read it by"
            + " revision");
    this.log = log;
    this.read = first;
    this.reader = new HistoryReader(log, first, null);
    this.backoff = backoff;
    this.held = new HeldEvents(log, first, Subscription::nowMs);
  }

  /**
   * Waits until the log has new events, and returns those that match the query. The page is empty
   * if none of the new events match, or if the timeout elapses.
   *
   * @return a page whose {@code next} is the checkpoint to save after processing its events. After
   *     a timeout, {@code next} is unchanged
   * @throws EventLogException if the store rejects the read, has lost events that this subscription
   *     has passed, or is still unavailable after all retries; the cursor is then unchanged
   */
  public Page next(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    for (int failures = 0; ; ) {
      long remaining;
      try {
        Page page = reader.read(read.from());
        if (rewindAfterReset()) {
          continue;
        }
        remaining = deadline - System.nanoTime();
        if (page.next() > read.from() || remaining <= 0) {
          read = read.from(page.next());
          held.add(page.events(), nowMs());
          return page;
        }
        failures = 0;
        log.awaitBeyond(read.from() - 1, Duration.ofNanos(remaining));
      } catch (LostHistoryException e) {
        if (!rewindAfterReset()) {
          throw new EventLogException(
              EventLogException.Kind.INVALID,
              "this subscription "
                  + e.getMessage()
                  + ": the log has lost events in a failover or a restore, so discard the data"
                  + " derived from them, and subscribe again from an earlier position");
        }
      } catch (EventLogException e) {
        if (e.kind() != EventLogException.Kind.UNAVAILABLE || !backoff.again(++failures)) {
          throw e;
        }
        remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
          return new Page(List.of(), read.from(), false, Page.NONE);
        }
        Thread.sleep(Duration.ofNanos(Math.min(remaining, backoff.pause(failures).toNanos())));
      }
    }
  }

  /**
   * Returns an event of a page as the log has it now, that is, without data if its subject was
   * {@linkplain EventLog#forget erased} more than a second ago. If handling a page takes longer
   * than that, call this method just before handling each event. It reads the log only for events
   * with a subject, and then checks the following events too.
   *
   * @param event an event that {@link #next} has returned
   * @throws EventLogException if the store rejects the read, or is still unavailable after all
   *     retries
   */
  public RecordedEvent refresh(RecordedEvent event) throws InterruptedException {
    for (int failures = 1; ; failures++) {
      try {
        return held.current(event);
      } catch (EventLogException e) {
        if (e.kind() != EventLogException.Kind.UNAVAILABLE || !backoff.again(failures)) {
          throw e;
        }
        Thread.sleep(backoff.pause(failures));
      }
    }
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  /** Moves back to the end of the kept events if a test cluster has reset the store. */
  private boolean rewindAfterReset() {
    var reset = EventStoreResets.latest(log::endpoints);
    if (reset.number() <= resetNumber) {
      return false;
    }
    resetNumber = reset.number();
    read = read.from(Math.min(read.from(), reset.awaitEvents()));
    reader = new HistoryReader(log, read, null);
    return true;
  }

  /** Returns the first position that has not been returned yet. */
  public long position() {
    return read.from();
  }
}
