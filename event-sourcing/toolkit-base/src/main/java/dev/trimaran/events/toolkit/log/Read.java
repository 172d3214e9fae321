package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;

/**
 * A request for a page of events.
 *
 * @param from revision or position, inclusive in both directions; backwards from {@code
 *     Long.MAX_VALUE} begins at the end
 * @param maxEvents the most events, 1 to {@link #MAX_EVENTS}; a store may return fewer
 * @param latest whether the read must see everything that any client was acknowledged before; else
 *     it may be as old as the state of the node that answers
 */
public record Read(
    Selection selection, long from, Direction direction, int maxEvents, boolean latest) {

  /** The most events of a page. */
  public static final int MAX_EVENTS = 4096;

  public Read {
    Checks.argument(from >= 0, "the revision or position to read from must not be negative");
    Checks.argument(
        maxEvents > 0 && maxEvents <= MAX_EVENTS, "maxEvents must be between 1 and " + MAX_EVENTS);
  }

  /** A stream from its first event on. */
  public static Read stream(String name) {
    return new Read(new Selection.Stream(name), 0, Direction.FORWARDS, MAX_EVENTS, false);
  }

  /** All events that match, from the first on. */
  public static Read matching(EventQuery query) {
    return new Read(new Selection.Matching(query), 0, Direction.FORWARDS, MAX_EVENTS, false);
  }

  /** The same read from a revision or position on, inclusive. */
  public Read from(long place) {
    return new Read(selection, place, direction, maxEvents, latest);
  }

  /** The same read from the end towards the beginning. */
  public Read backwards() {
    return new Read(selection, Long.MAX_VALUE, Direction.BACKWARDS, maxEvents, latest);
  }

  public Read atMost(int events) {
    return new Read(selection, from, direction, events, latest);
  }

  /** The same read with {@link #latest}. */
  public Read upToDate() {
    return new Read(selection, from, direction, maxEvents, true);
  }
}
