package dev.trimaran.client.api;

import java.time.Instant;

/**
 * This instance's participation in a job that starts at most once for each period in the cluster.
 *
 * <p>An instance whose clock is ahead claims future periods, which blocks the job on the other
 * instances. If the claim is more than 10 seconds ahead, they report the job in {@code
 * trimaran.health()}, and log how to reset it.
 */
public interface Job extends AutoCloseable {
  /** The work of a job. */
  @FunctionalInterface
  interface Task {
    /**
     * Does the work of one period. An exception is logged, and the period is not repeated.
     *
     * @param period the planned time, which can serve as an idempotency key
     * @param lock the job's lock, for fencing. The thread is interrupted if it is lost
     */
    void run(Instant period, LockHandle lock) throws Exception;
  }

  /**
   * Unblocks the job after a wrong clock has claimed a period in the future. Periods that the wrong
   * clock started early will start again.
   *
   * @return false if the job was not blocked, in which case nothing has changed
   */
  boolean reset();

  /**
   * Stops the job on this instance. Unless the task itself calls this, interrupts a running task
   * and waits for it, up to the client's timeout.
   */
  @Override
  void close();
}
