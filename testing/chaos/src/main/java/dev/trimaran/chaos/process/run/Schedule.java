package dev.trimaran.chaos.process.run;

import java.io.IOException;
import java.time.Duration;

/** A sequence of faults and membership changes. It ends with all faults healed. */
@FunctionalInterface
public interface Schedule {

  /** Enough repetitions for one fault of each kind. */
  int MAX_GUARANTEED_REPETITIONS = 5;

  void run(Nemesis nemesis) throws IOException, InterruptedException;

  /**
   * Returns a schedule that runs this schedule at least once, and then again until {@code duration}
   * has elapsed. One slow recovery can use up that time, so the schedule also continues until it
   * has run half as often as {@code every} allows, or {@link #MAX_GUARANTEED_REPETITIONS} times.
   *
   * @param every the minimum time between the starts of two repetitions
   */
  default Schedule repeatedFor(Duration duration, Duration every) {
    return nemesis -> {
      long end = System.nanoTime() + duration.toNanos();
      long remaining = Math.min(duration.dividedBy(every) / 2, MAX_GUARANTEED_REPETITIONS);
      do {
        long next = System.nanoTime() + every.toNanos();
        run(nemesis);
        Nemesis.sleepUntil(next);
      } while (--remaining > 0 || System.nanoTime() - end < 0);
    };
  }

  /** Returns a schedule that runs this schedule and then {@code next}. */
  default Schedule then(Schedule next) {
    return nemesis -> {
      run(nemesis);
      next.run(nemesis);
    };
  }
}
