package dev.trimaran.chaos.process.run;

import java.io.IOException;
import java.time.Duration;

/** A sequence of faults and membership changes. It ends with all faults healed. */
@FunctionalInterface
public interface Schedule {

  void run(Nemesis nemesis) throws IOException, InterruptedException;

  /**
   * Returns a schedule that runs this schedule at least once, and then again until {@code duration}
   * has elapsed.
   *
   * @param every the minimum time between the starts of two repetitions
   */
  default Schedule repeatedFor(Duration duration, Duration every) {
    return nemesis -> {
      long end = System.nanoTime() + duration.toNanos();
      do {
        long next = System.nanoTime() + every.toNanos();
        run(nemesis);
        Nemesis.sleepUntil(next);
      } while (System.nanoTime() - end < 0);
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
