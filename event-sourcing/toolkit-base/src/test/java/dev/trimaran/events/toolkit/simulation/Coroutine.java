package dev.trimaran.events.toolkit.simulation;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A thread that runs only while its caller waits, so that the seed alone determines the
 * interleaving.
 */
final class Coroutine {
  private static final long MAX_TURN_SECONDS = 60;

  private final Semaphore resumed = new Semaphore(0);
  private final Semaphore suspended = new Semaphore(0);
  private final Thread thread;
  private boolean isDone;

  Coroutine(Runnable code) {
    thread =
        Thread.ofVirtual()
            .unstarted(() -> {
              try {
                code.run();
              } finally {
                isDone = true;
                suspended.release();
              }
            });
  }

  /** Runs the code until it ends or suspends itself. */
  void resume() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    } else {
      resumed.release();
    }
    try {
      boolean hasReturned = suspended.tryAcquire(MAX_TURN_SECONDS, TimeUnit.SECONDS);
      if (!hasReturned) {
        throw new InternalError(
            "a job is blocked, perhaps by a lock that another job holds during a request: "
                + List.of(thread.getStackTrace()));
      }
    } catch (InterruptedException e) {
      throw new InternalError("the simulation was interrupted", e);
    }
  }

  /**
   * Returns control to the caller of {@link #resume}. An interrupt stays pending, as in a blocking
   * request.
   */
  void suspend() {
    suspended.release();
    resumed.acquireUninterruptibly();
  }

  boolean isDone() {
    return isDone;
  }
}
