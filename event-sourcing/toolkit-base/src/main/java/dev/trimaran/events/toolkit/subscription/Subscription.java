package dev.trimaran.events.toolkit.subscription;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.log.Timeouts;
import java.time.Duration;
import java.util.List;

/**
 * A cursor over all events that match a query, from a position on and without end. It returns each
 * event once and in order, old ones and new ones. Both are read in the same way, so no event can be
 * lost between them.
 *
 * <pre>{@code
 * var subscription = new Subscription(log, query, checkpoint);
 * while (true) {
 *   Page page = subscription.next(Duration.ofSeconds(1));
 *   page.events().forEach(this::handle);
 *   checkpoint = page.next();                             // also moves on where nothing matches
 * }
 * }</pre>
 *
 * <p>For one thread. It needs no closing: the thread stops calling it, or is interrupted.
 */
public final class Subscription {

  private final EventLog log;
  private final Backoff backoff;
  private Read read;

  /**
   * Creates a subscription that retries without end while the store is unavailable.
   *
   * @param from the first position to read: 0 for all events, else {@link Page#next} of the last
   *     page that was handled
   */
  public Subscription(EventLog log, EventQuery query, long from) {
    this(log, Read.matching(query).from(from), Backoff.FOREVER);
  }

  /**
   * @param first the first read, which is forwards and has a query
   * @param backoff for retries while the store is unavailable
   */
  public Subscription(EventLog log, Read first, Backoff backoff) {
    Checks.argument(
        first.selection() instanceof Selection.Matching && first.direction() == Direction.FORWARDS,
        "a subscription must read a query forwards; to follow a single stream, read it by"
            + " revision");
    this.log = log;
    this.read = first;
    this.backoff = backoff;
  }

  /**
   * Waits until the log has new events, and returns those that match, possibly none.
   *
   * @return a page whose {@code next} is the checkpoint once its events are handled. After a
   *     timeout it has not moved
   * @throws EventLogException when the store refuses the read, or stays unavailable after all
   *     retries; the cursor has not moved
   */
  public Page next(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    for (int failed = 0; ; ) {
      long left;
      try {
        Page page = advance(log.read(read));
        left = deadline - System.nanoTime();
        if (page.next() > read.from() || left <= 0) {
          read = read.from(page.next());
          return page;
        }
        failed = 0;
        log.awaitBeyond(read.from() - 1, Duration.ofNanos(left));
      } catch (EventLogException e) {
        if (e.kind() != EventLogException.Kind.UNAVAILABLE || !backoff.again(++failed)) {
          throw e;
        }
        left = deadline - System.nanoTime();
        if (left <= 0) {
          return new Page(List.of(), read.from(), false, Page.NONE);
        }
        Thread.sleep(Duration.ofNanos(Math.min(left, backoff.pause(failed).toNanos())));
      }
    }
  }

  /**
   * Moves the cursor as far as possible. At the end everything up to {@code last} has been read. A
   * node that lags behind the checkpoint must not move the cursor back.
   */
  private Page advance(Page page) {
    long next = Math.max(page.next(), page.end() ? page.last() + 1 : 0);
    return new Page(page.events(), Math.max(read.from(), next), page.end(), page.last());
  }

  /** The first position that was not returned yet. */
  public long position() {
    return read.from();
  }
}
