package dev.trimaran.base;

/**
 * A moving average of a task's execution time, used to decide whether the task may run inline on a
 * shared thread. A task counts as quick if it averages less than one millisecond.
 *
 * @hidden for Trimaran's own modules
 */
public final class Quickness {

  private static final long QUICK_NANOS = 1_000_000;

  /**
   * The maximum value of a single sample. Longer samples are capped, so that one pause of the whole
   * machine does not make a task look slow.
   */
  private static final long MAX_SAMPLE_NANOS = 4 * QUICK_NANOS;

  private volatile long averageNanos;

  /** Records one execution time. Must not be called concurrently. */
  public void took(long nanos) {
    averageNanos += (Math.min(nanos, MAX_SAMPLE_NANOS) - averageNanos) / 8;
  }

  /** Returns whether the average execution time is below one millisecond. */
  public boolean isQuick() {
    return averageNanos < QUICK_NANOS;
  }
}
