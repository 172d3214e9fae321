package dev.trimaran.client.session;

import dev.trimaran.client.kv.Store;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The threads of a client's jobs, candidates and observers. This class is thread-safe. */
public final class Workers implements AutoCloseable {
  private final Duration timeout;
  private final Set<Worker> started = ConcurrentHashMap.newKeySet();
  private boolean isClosed;

  /** Creates an empty set, whose workers get the given time to stop. */
  public Workers(Duration timeout) {
    this.timeout = timeout;
  }

  /** Repeats a step on a new thread until the worker is closed. The name appears in logs. */
  public synchronized Worker start(String name, Worker.Step step) {
    if (isClosed) {
      throw Store.closed();
    }
    started.removeIf(worker -> !worker.thread.isAlive());
    var worker = new Worker(name, step, timeout);
    started.add(worker);
    worker.thread.start();
    return worker;
  }

  /** Describes each worker that cannot proceed for a reason other than an outage. */
  public List<String> problems() {
    return started.stream().flatMap(worker -> worker.problem().stream()).sorted().toList();
  }

  /**
   * Waits for threads other than the caller's. A shutdown often begins with an interrupt, so that
   * is deferred.
   */
  static void join(Iterable<Thread> threads, Duration timeout) {
    long start = System.nanoTime();
    boolean wasInterrupted = Thread.interrupted();
    try {
      for (Thread thread : threads) {
        if (!thread.equals(Thread.currentThread())) {
          thread.join(timeout.minusNanos(System.nanoTime() - start));
        }
      }
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    started.forEach(Worker::stop);
    join(started.stream().map(worker -> worker.thread).toList(), timeout);
  }
}
