package dev.trimaran.spring.job;

import static java.util.Objects.requireNonNull;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Job;
import dev.trimaran.spring.lifecycle.KeepAlive;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.ReflectionUtils;

/**
 * Starts the jobs after all beans exist, and lets their runs finish before any bean is destroyed.
 * It is restartable, because Spring's test framework pauses cached application contexts.
 */
final class RunningJobs implements SmartLifecycle, ScheduledTaskHolder, SchedulingConfigurer {
  private record Definition(JobTiming timing, ScheduledTask task) {}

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

  private static final Logger LOG = LoggerFactory.getLogger(RunningJobs.class);
  private static final Executor THREADS =
      task -> Thread.ofVirtual().name("trimaran-job-stop").start(task);

  private final ObjectProvider<Trimaran> client;
  private final Map<String, Definition> definitions = new LinkedHashMap<>();
  private final Map<String, Started> started = new HashMap<>();
  private final CompletableFuture<ScheduledTaskRegistrar> registrar = new CompletableFuture<>();
  private final KeepAlive keepAlive = new KeepAlive();
  private boolean running;

  /** The client is found late, because the bean that defines it may itself have a job. */
  RunningJobs(ObjectProvider<Trimaran> client) {
    this.client = client;
  }

  synchronized void add(String name, JobTiming timing, Runnable task) {
    Definition definition = new Definition(timing, JobListing.of(timing, task, () -> cancel(name)));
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
            new JobRun(period, lock).execute(definition.task().getTask().getRunnable());
          } catch (RuntimeException | Error e) {
            report(name, e);
          } finally {
            busy.unlock();
          }
        };
    started.put(
        name,
        new Started(
            client.getObject().schedule(name, definition.timing().startingAt(Instant.now()), task),
            busy));
    keepAlive.hold();
  }

  /**
   * Throws a failure again in a task of the application's scheduler, which is the only way to reach
   * that scheduler's error handler.
   */
  private void report(String name, Throwable failure) {
    Runnable failing = () -> ReflectionUtils.rethrowRuntimeException(failure);
    if (!isRunning()) {
      failing.run(); // The scheduler is stopping too, so the client logs the failure.
    }
    var _ =
        registrar
            .thenAccept(
                tasks -> requireNonNull(tasks.getScheduler()).schedule(failing, Instant.now()))
            .whenComplete((result, rejected) -> {
              if (rejected != null) {
                LOG.error("The job {} failed", name, failure);
              }
            });
  }

  @Override
  public void configureTasks(ScheduledTaskRegistrar tasks) {
    registrar.complete(tasks);
  }

  @Override
  public synchronized Set<ScheduledTask> getScheduledTasks() {
    return definitions.values().stream().map(Definition::task).collect(Collectors.toSet());
  }

  private synchronized void cancel(String name) {
    definitions.remove(name);
    Started job = started.get(name);
    if (job != null) {
      THREADS.execute(job::closeWhenIdle);
    }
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
    var _ = stopAll().whenComplete((result, failure) -> callback.run());
  }

  private synchronized CompletableFuture<Void> stopAll() {
    running = false;
    CompletableFuture<?>[] stops =
        started.values().stream()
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
