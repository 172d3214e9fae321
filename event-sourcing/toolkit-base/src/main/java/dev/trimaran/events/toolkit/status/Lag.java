package dev.trimaran.events.toolkit.status;

import java.time.Duration;

/**
 * How far a projection, a process manager or an event handler is behind.
 *
 * @param events the number of events of the followed types from the worker's checkpoint on. Earlier
 *     events of stuck streams or processes are not included. A stream or process that is catching
 *     up after a retry counts as one event, and so do all events behind held deadlines together
 * @param overdueDeadlines the number of deadlines that are due and have not been handled, except
 *     the deadlines of stuck processes. It can be briefly too low when many fall due at once
 * @param age how long the oldest input has waited: an event since it was recorded, or a deadline
 *     since it was due. The failed input of a stuck stream or process is included. The age is zero
 *     if no input waits
 * @param estimated whether a number is an estimate, for example because over 10,000 events wait
 */
public record Lag(long events, long overdueDeadlines, Duration age, boolean estimated) {

  /** The lag of a worker for which no input waits. */
  public static final Lag NONE = new Lag(0, 0, Duration.ZERO, false);

  /** Returns the sum of the events and the overdue deadlines. */
  public long inputs() {
    return events + overdueDeadlines;
  }
}
