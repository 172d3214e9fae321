package dev.trimaran.client.job;

import dev.trimaran.client.api.Schedule;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.time.Instant;

/** Decides which period of a schedule is due. It reads no clock, and is not thread-safe. */
final class Timetable {
  private final Schedule schedule;

  /** The period to wait for or to claim, or {@link Instant#MAX} if the schedule has ended. */
  private Instant planned;

  Timetable(Schedule schedule, Instant now) {
    this.schedule = schedule;
    this.planned = next(now);
    if (planned.equals(Instant.MAX)) {
      throw TrimaranException.usage(
          "the schedule has no planned time after " + now, "check its dates");
    }
    if (!next(now.plus(Duration.between(now, planned).dividedBy(2))).equals(planned)) {
      throw TrimaranException.usage(
          "the schedule's times depend on when it is asked, as with a fixed delay,"
              + " so instances cannot agree on periods",
          "use a fixed period or a cron expression");
    }
  }

  /** Returns the next period to claim, which is due unless it is after {@code now}. */
  Instant upcoming(Instant now) {
    // Planning again while waiting follows a clock that was set back.
    if (now.isBefore(planned) || hasEnded(planned, now)) {
      planned = next(now);
    }
    return planned;
  }

  boolean hasEnded(Instant period, Instant now) {
    return !now.isBefore(next(period));
  }

  /** Moves past the due period, and skips the periods that began while it was handled. */
  void advance(Instant now) {
    planned = next(now);
  }

  /**
   * Returns the first planned time after the given time, or {@link Instant#MAX} if there is none.
   */
  Instant next(Instant after) {
    Instant next = schedule.next(after).orElse(Instant.MAX);
    if (!next.isAfter(after)) {
      throw TrimaranException.usage(
          "the schedule returned " + next + " as the next time after " + after,
          "return a later time, or empty");
    }
    return next;
  }
}
