package dev.trimaran.spring.job;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Job;
import dev.trimaran.spring.lifecycle.KeepAlive;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the jobs after all beans exist, and lets their runs finish before any bean is destroyed.
 * It is restartable, because Spring's test framework pauses cached application contexts.
 */
final class RunningJobs implements SmartLifecycle {
  private record Definition(JobTiming timing, Runnable task) {}

  /**
   * A started job. {@code busy} is held during a run. It is fair, so that frequent runs cannot
   * delay a stop.
   */
  private record Started(Job job, Lock busy) {
    void closeWhenIdle() {
      busy.lock();
      try {
        job.close();
      } finally {
        busy.unlock();
      }
    }
  }

  private static final Executor THREADS =
      task -> Thread.ofVirtual().name("trimaran-job-stop").start(task);

  private final ObjectProvider<Trimaran> client;
  private final Map<String, Definition> definitions = new LinkedHashMap<>();
  private final List<Started> started = new ArrayList<>();
  private final KeepAlive keepAlive = new KeepAlive();
  private boolean running;

  /** The client is found late, because the bean that defines it may itself have a job. */
  RunningJobs(ObjectProvider<Trimaran> client) {
    this.client = client;
  }

  synchronized void add(String name, JobTiming timing, Runnable task) {
    Definition definition = new Definition(timing, task);
    Definition other = definitions.putIfAbsent(name, definition);
    if (other != null) {
      throw new IllegalArgumentException(
          "the name '"
              + name
              + "' is also used by "
              + other.task()
              + "; give each job its own name");
    }
    if (running) {
      schedule(name, definition);
    }
  }

  private void schedule(String name, Definition definition) {
    Lock busy = new ReentrantLock(true);
    Job.Task task =
        (period, lock) -> {
          busy.lockInterruptibly();
          try {
            new JobRun(period, lock).execute(definition.task());
          } finally {
            busy.unlock();
          }
        };
    started.add(
        new Started(
            client.getObject().schedule(name, definition.timing().startingAt(Instant.now()), task),
            busy));
    keepAlive.hold();
  }

  @Override
  public synchronized void start() {
    if (!running) {
      running = true;
      definitions.forEach(this::schedule);
    }
  }

  @Override
  public void stop() {
    stopAll().join();
  }

  /** Spring limits this wait. Closing the client then interrupts the remaining runs. */
  @Override
  public void stop(Runnable callback) {
    var unused = stopAll().whenComplete((result, failure) -> callback.run());
  }

  private synchronized CompletableFuture<Void> stopAll() {
    running = false;
    CompletableFuture<?>[] stops =
        started.stream()
            .map(job -> CompletableFuture.runAsync(job::closeWhenIdle, THREADS))
            .toArray(CompletableFuture<?>[]::new);
    started.clear();
    keepAlive.release();
    return CompletableFuture.allOf(stops);
  }

  @Override
  public synchronized boolean isRunning() {
    return running;
  }
}
