package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.subscription.Backoff;
import java.lang.System.Logger.Level;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A thread that repeats one task of a handler, with backoff after a failure. It is a platform
 * thread: a mail or database client that pins virtual threads must not keep leases from being
 * renewed.
 */
final class HandlerLoop {

  /** One iteration. An {@link InterruptedException} ends the loop. */
  interface Task {
    void run() throws InterruptedException;
  }

  static final System.Logger LOG = System.getLogger(HandlerWorker.class.getName());

  private final HandlerDefinition definition;
  private final Thread thread;
  private volatile boolean canceled;
  private volatile @Nullable Throwable failure;

  HandlerLoop(HandlerDefinition definition, String role, Task task) {
    this.definition = definition;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .inheritInheritableThreadLocals(false)
            .name("handler " + definition.name() + " " + role)
            .unstarted(() -> run(task));
  }

  void start() {
    thread.start();
  }

  private void run(Task task) {
    try {
      for (int failures = 0; !canceled; ) {
        try {
          task.run();
          failures = 0;
          failure = null;
        } catch (RuntimeException | Error e) {
          if (canceled) {
            return;
          }
          failure = e;
          if (Integer.bitCount(++failures) == 1) {
            LOG.log(
                Level.WARNING,
                "handler " + definition.name() + " cannot use the event log and will try again",
                e);
          }
          definition.report(listener -> listener.failed(definition.name(), e));
          // A longer delay would let the lease expire although the log is available again.
          Thread.sleep(
              Collections.min(
                  List.of(Backoff.FOREVER.pause(failures), definition.lease().dividedBy(4))));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the failure of the last iteration. */
  Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  boolean isCurrentThread() {
    return thread.equals(Thread.currentThread());
  }

  /**
   * Interrupts the thread and waits for it, but only briefly, because a call may ignore the
   * interrupt.
   */
  void cancel() {
    canceled = true;
    thread.interrupt();
    try {
      thread.join(2_000);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
