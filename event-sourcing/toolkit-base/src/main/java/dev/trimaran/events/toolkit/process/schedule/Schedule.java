package dev.trimaran.events.toolkit.process.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The planned times of a job, which are called its <em>periods</em>. */
public sealed interface Schedule permits FixedRate, CronSchedule {

  /** Returns the first period strictly after a time, or empty if there is none. */
  Optional<Instant> next(Instant after);

  /** Returns the stored form, which is also shown to operators. */
  String text();

  /** Reads the result of {@link #text}. */
  static Schedule parse(String text) {
    int last = text.lastIndexOf(' ');
    return text.startsWith(FixedRate.PREFIX)
        ? new FixedRate(Duration.parse(text.substring(last + 1)))
        : new CronSchedule(text.substring(0, last), ZoneId.of(text.substring(last + 1)));
  }

  /**
   * Returns the last period after one time and up to another. It searches backward in doubling
   * steps, because a long downtime can span millions of periods.
   */
  default Optional<Instant> latest(Instant after, Instant until) {
    Instant from = until;
    Instant latest = null;
    for (long seconds = 1; latest == null && from.isAfter(after); seconds *= 2) {
      from = Collections.max(List.of(after, until.minusSeconds(seconds)));
      for (Optional<Instant> period = next(from);
          period.isPresent() && !period.get().isAfter(until);
          period = next(period.get())) {
        latest = period.get();
      }
    }
    return Optional.ofNullable(latest);
  }
}
