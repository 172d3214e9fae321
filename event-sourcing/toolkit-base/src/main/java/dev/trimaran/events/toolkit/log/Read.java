package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.Checks;

/**
 * A request for one page of events.
 *
 * @param from the revision or position to start at, inclusive in both directions; a backward read
 *     from {@code Long.MAX_VALUE} starts at the end
 * @param maxEvents the maximum number of events to return, from 1 to {@link #MAX_EVENTS}; the store
 *     may return fewer
 * @param latest whether the read must see every write that has been acknowledged to any client; if
 *     false, a lagging node may omit recent writes of other clients
 */
public record Read(
    Selection selection, long from, Direction direction, int maxEvents, boolean latest) {

  /** The maximum number of events in a page. */
  public static final int MAX_EVENTS = 4096;

  public Read {
    Checks.argument(from >= 0, "the revision or position to read from must not be negative");
    Checks.argument(
        maxEvents > 0 && maxEvents <= MAX_EVENTS, "maxEvents must be between 1 and " + MAX_EVENTS);
  }

  /** Returns a request that reads a stream from its first event. */
  public static Read stream(String name) {
    return new Read(new Selection.Stream(name), 0, Direction.FORWARDS, MAX_EVENTS, false);
  }

  /** Returns a request that reads all matching events from the start of the log. */
  public static Read matching(EventQuery query) {
    return new Read(new Selection.Matching(query), 0, Direction.FORWARDS, MAX_EVENTS, false);
  }

  /** Returns a copy of this request that starts at the given revision or position, inclusive. */
  public Read from(long start) {
    return new Read(selection, start, direction, maxEvents, latest);
  }

  /** Returns a copy of this request that reads backward from the end. */
  public Read backwards() {
    return new Read(selection, Long.MAX_VALUE, Direction.BACKWARDS, maxEvents, latest);
  }

  /** Returns a copy of this request with the given maximum page size. */
  public Read atMost(int events) {
    return new Read(selection, from, direction, events, latest);
  }

  /**
   * Returns a copy of this request with {@link #latest} set, so that it sees all acknowledged
   * writes.
   */
  public Read upToDate() {
    return new Read(selection, from, direction, maxEvents, true);
  }
}
