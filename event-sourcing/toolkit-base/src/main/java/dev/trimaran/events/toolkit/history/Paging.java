package dev.trimaran.events.toolkit.history;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.Direction;

/**
 * Selects one page of a history.
 *
 * @param size the maximum number of stored events, from 1 to {@value #MAX_SIZE}
 * @param from the revision in a stream, or the position in a query, at which the page starts
 */
public record Paging(Direction direction, int size, long from) {

  /** The maximum size of a page. */
  public static final int MAX_SIZE = 4_000;

  public Paging {
    Checks.argument(
        size >= 1 && size <= MAX_SIZE,
        "a page's size must be between 1 and " + MAX_SIZE + ", but is " + size);
    Checks.argument(from >= 0, "a page cannot start at the negative revision or position " + from);
  }

  /** Returns the first page, with the oldest event first. */
  public static Paging forward(int size) {
    return new Paging(Direction.FORWARDS, size, 0);
  }

  /** Returns the first page, with the newest event first. */
  public static Paging backward(int size) {
    return new Paging(Direction.BACKWARDS, size, Long.MAX_VALUE);
  }

  /** Returns the page that starts at a {@link HistoryPage#next}. */
  public Paging from(long start) {
    return new Paging(direction, size, start);
  }
}
