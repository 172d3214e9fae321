package dev.trimaran.client.api;

import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The planned times of a job. Each planned time starts a period, which lasts until the next. All
 * instances must compute the same times, so a fixed delay such as {@code after.plus(delay)} is not
 * a schedule.
 *
 * <p>If instances have different schedules, as during a deployment, the schedule of the last run
 * applies until its period ends or its instance stops the job.
 */
@FunctionalInterface
public interface Schedule {
  /** Returns the first planned time strictly after the given time, or empty if there is none. */
  Optional<Instant> next(Instant after);

  /**
   * Returns the multiples of a period since 1970-01-01T00:00Z.
   *
   * @param period whole milliseconds, from 1 millisecond to 366 days
   */
  static Schedule every(Duration period) {
    if (!period.isPositive()
        || period.compareTo(Duration.ofDays(366)) > 0
        || period.toNanosPart() % 1_000_000 != 0) {
      throw TrimaranException.usage(
          "the period " + period + " is not supported",
          "use whole milliseconds, from 1 millisecond to 366 days");
    }
    long periodMs = period.toMillis();
    return after ->
        Optional.of(
            Instant.ofEpochMilli((Math.floorDiv(after.toEpochMilli(), periodMs) + 1) * periodMs));
  }
}
