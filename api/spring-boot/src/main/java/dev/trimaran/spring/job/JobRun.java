package dev.trimaran.spring.job;

import dev.trimaran.client.api.LockHandle;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One run of a {@link OncePerCluster} method. */
public final class JobRun {
  private static final ThreadLocal<@Nullable JobRun> CURRENT = new ThreadLocal<>();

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
    JobRun run = CURRENT.get();
    if (run == null) {
      throw new IllegalStateException(
          "no job is running on this thread: call JobRun.current() in a scheduled run of a"
              + " @OncePerCluster method, and pass the result to other threads");
    }
    return run;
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
    CURRENT.set(this);
    try {
      task.run();
    } finally {
      CURRENT.remove();
    }
  }
}
