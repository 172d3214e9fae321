package dev.trimaran.events.toolkit.audit;

import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a step of an audit on a virtual thread. The thread exits when the work is done, a step
 * fails, the task is closed, or the audit's store has become garbage without being closed.
 */
final class AuditTask {
  private static final System.Logger LOG = System.getLogger(TagAudit.LOGGER);

  /** A step can wait for a connection that the closing thread holds. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

  private final Duration pause;
  private final Predicate<TagAudit> step;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile @Nullable Thread thread;

  /**
   * Creates a task without a thread.
   *
   * @param pause the time before each step. Without a pause, a started task always runs one step
   * @param step returns whether work remains, and must not capture the audit
   */
  AuditTask(Duration pause, Predicate<TagAudit> step) {
    this.pause = pause;
    this.step = step;
  }

  /** Starts the task, unless it is running or closed. */
  synchronized void start(TagAudit audit) {
    if (closed.getCount() > 0 && !isRunning()) {
      var reference = new WeakReference<>(audit);
      thread =
          Thread.ofVirtual()
              .name("trimaran-tag-audit")
              .inheritInheritableThreadLocals(false)
              .start(() -> run(reference));
    }
  }

  boolean isRunning() {
    Thread started = thread;
    return started != null && started.isAlive();
  }

  private void run(WeakReference<TagAudit> audit) {
    try {
      boolean hasWork;
      do {
        if (pause.isPositive() && closed.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          return;
        }
        hasWork = runStep(audit);
      } while (hasWork && closed.getCount() > 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.log(
          Level.DEBUG, "the audit of tags has failed, and continues after the next decision", e);
    }
  }

  private boolean runStep(WeakReference<TagAudit> reference) {
    TagAudit audit = reference.get();
    return audit != null && step.test(audit);
  }

  void close() {
    synchronized (this) {
      closed.countDown();
    }
    Thread started = thread;
    if (started != null) {
      try {
        started.join(CLOSE_TIMEOUT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      started.interrupt();
    }
  }
}
