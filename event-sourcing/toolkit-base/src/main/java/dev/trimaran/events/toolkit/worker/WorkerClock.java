package dev.trimaran.events.toolkit.worker;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The two clocks of a worker.
 *
 * @param monotonicMs the clock for leases, delays and timeouts
 * @param wall the clock for deadlines
 */
public record WorkerClock(LongSupplier monotonicMs, InstantSource wall) {
  private static final long START_NANOS = System.nanoTime();
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long MAX_SECONDS = Long.MAX_VALUE / MICROS_PER_SECOND - 1;

  public static final WorkerClock SYSTEM =
      new WorkerClock(() -> (System.nanoTime() - START_NANOS) / 1_000_000, InstantSource.system());

  /** A clock whose jumps must not expire a lease or time out a running call. */
  public record ForDeadlines(InstantSource clock) implements InstantSource {
    @Override
    public Instant instant() {
      return clock.instant();
    }
  }

  /**
   * Returns clocks that follow an application's clock, which may stand still or jump in a test.
   *
   * @param hasThreads whether real time counts too, so that a worker in the background keeps
   *     polling
   */
  public static WorkerClock following(InstantSource wall, BooleanSupplier hasThreads) {
    if (wall.equals(InstantSource.system())) {
      return SYSTEM;
    }
    if (wall instanceof ForDeadlines) {
      return new WorkerClock(SYSTEM.monotonicMs, wall);
    }
    long firstMs = micros(wall.instant()) / 1_000;
    var elapsed =
        new LongSupplier() {
          private long realMs = SYSTEM.nowMs();
          private long elapsedMs;

          @Override
          public synchronized long getAsLong() {
            long passedMs = SYSTEM.nowMs() - realMs;
            realMs += passedMs;
            elapsedMs =
                Math.max(
                    elapsedMs + (hasThreads.getAsBoolean() ? passedMs : 0),
                    micros(wall.instant()) / 1_000 - firstMs);
            return elapsedMs;
          }
        };
    return new WorkerClock(elapsed, wall);
  }

  public long nowMs() {
    return monotonicMs.getAsLong();
  }

  long wallUs() {
    return micros(wall.instant());
  }

  /** Converts a time for the core. Times that are over 290,000 years away become equal. */
  public static long micros(Instant time) {
    return Math.clamp(time.getEpochSecond(), -MAX_SECONDS, MAX_SECONDS) * MICROS_PER_SECOND
        + time.getNano() / 1_000;
  }
}
