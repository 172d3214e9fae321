package dev.trimaran.spring.job;

import dev.trimaran.client.api.LockHandle;
import java.time.Instant;

/** One run of a {@link OncePerCluster} method. */
public final class JobRun {
  private static final ScopedValue<JobRun> CURRENT = ScopedValue.newInstance();

  private final Instant period;
  private final LockHandle lock;

  JobRun(Instant period, LockHandle lock) {
    this.period = period;
    this.lock = lock;
  }

  /**
   * Returns the run on this thread.
   *
   * @throws IllegalStateException if the scheduler is not running a job on this thread
   */
  public static JobRun current() {
    if (!CURRENT.isBound()) {
      throw new IllegalStateException(
          "no job is running on this thread: call JobRun.current() in a scheduled run of a"
              + " @OncePerCluster method, and pass the result to other threads");
    }
    return CURRENT.get();
  }

  /** Returns the planned time, which can serve as an idempotency key. */
  public Instant period() {
    return period;
  }

  /** Returns the job's lock, for fencing. It is released when the method returns. */
  public LockHandle lock() {
    return lock;
  }

  void execute(Runnable task) {
    ScopedValue.where(CURRENT, this).run(task);
  }
}
