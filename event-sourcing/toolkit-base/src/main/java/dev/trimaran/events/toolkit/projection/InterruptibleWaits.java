package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Runs the blocking operations of projection worker threads, so that {@link #close} can interrupt a
 * thread while it is waiting. A worker must not be interrupted at any other time, because H2 closes
 * its database file if a thread is interrupted while using it.
 */
final class InterruptibleWaits {

  private final Set<Thread> waiting = new HashSet<>();
  private boolean closed;

  Page read(HistoryReader reader, long from) throws InterruptedException {
    enter();
    try {
      return reader.read(from);
    } finally {
      leave();
    }
  }

  void sleep(Duration pause) throws InterruptedException {
    enter();
    try {
      Thread.sleep(pause);
    } finally {
      leave();
    }
  }

  private synchronized void enter() throws InterruptedException {
    if (closed) {
      throw new InterruptedException("the projection was closed");
    }
    waiting.add(Thread.currentThread());
  }

  private synchronized void leave() {
    waiting.remove(Thread.currentThread());
    if (closed) {
      // Clear an interrupt that arrived after the wait ended. The next enter() will throw.
      var _ = Thread.interrupted();
    }
  }

  synchronized void close() {
    closed = true;
    waiting.forEach(Thread::interrupt);
  }
}
