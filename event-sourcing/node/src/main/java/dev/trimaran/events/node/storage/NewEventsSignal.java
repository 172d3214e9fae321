package dev.trimaran.events.node.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets readers that have reached the end of the log wait for new events. Waiting readers are woken
 * once for each batch of events, and no wakeup is lost.
 */
final class NewEventsSignal {

  private static final Duration MAX_WAIT = Duration.ofDays(365);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition newEvents = lock.newCondition();
  private long next;
  private boolean stopped;

  void signal(long newNext) {
    lock.lock();
    try {
      next = newNext;
      newEvents.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void stop() {
    lock.lock();
    try {
      stopped = true;
      newEvents.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the event at {@code position} exists. Returns false if the wait times out. */
  boolean awaitBeyond(long position, Duration timeout) throws IOException, InterruptedException {
    long remaining = timeout.compareTo(MAX_WAIT) > 0 ? MAX_WAIT.toNanos() : timeout.toNanos();
    lock.lockInterruptibly();
    try {
      while (next <= position) {
        if (stopped) {
          throw new IOException("the node has stopped");
        }
        if (remaining <= 0) {
          return false;
        }
        remaining = newEvents.awaitNanos(remaining);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }
}
